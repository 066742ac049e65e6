package dev.bourse.backtest;

import dev.bourse.backtest.BacktestListing.Currency;
import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.margin.Portfolio;
import dev.bourse.exchange.margin.PricedInstrument;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.AdjustmentCause;
import dev.bourse.exchange.protocol.BalanceAdjustedDecoder;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.SimulatedExchange;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The strategy's margin account in the core, as an operator looks after it: with its cash, credit and fees, and with
 * the prices and corporate actions of a file.
 *
 * <p>Each new price makes the core review the account. So it hears of prices only before an order, and once they have
 * moved so far that the account may be below its maintenance margin.
 */
final class CoreAccount extends OutputObserver {
    /** The number of the account. */
    static final int ID = 1;

    private static final long LENDABLE_MONEY = Money.MAX / 8;
    private static final int MAX_OPEN_ORDERS = 1_000_000;

    private final SimulatedExchange exchange;
    private final CommandWriter writer;
    private final BacktestListing listing;
    private final Currency money;
    private final TradingAccount account;
    /** The prices in ticks that the core has not heard of yet. */
    private final Map<Holding, Long> untold = new LinkedHashMap<>();
    /** An instrument in each other currency, by the instrument of that currency's rate. */
    private final Map<Integer, Holding> foreign = new TreeMap<>();

    private FeeSchedule fees = FeeSchedule.FREE;
    private RejectReason rejection = RejectReason.NULL_VAL;
    private long deposits;
    /** The {@link TradingAccount#moved} up to which the margin is as {@link #isBelowMaintenance} has found it. */
    private double checkedUpTo;

    private boolean belowMaintenance;

    CoreAccount(SimulatedExchange exchange, BacktestListing listing, TradingAccount account) {
        this.exchange = exchange;
        this.writer = exchange.writer();
        this.listing = listing;
        this.money = listing.currencies().getFirst();
        this.account = account;
        exchange.observe(this);
        send(writer.openAccount(0, ID), "the account");
        send(writer.changeKyc(0, ID, Kyc.VERIFIED), "the account");
        send(writer.lengthOf(writer.setAccountLimits(0).accountId(ID).maxOpenOrders(MAX_OPEN_ORDERS)), "the account");
        send(writer.setCreditLimit(0, ID, BacktestListing.MONEY, Money.MAX - 1), "the credit");
        deposit(ID, BacktestListing.MONEY, money.units(account.cash()));
        listing.currencies().forEach(each -> deposit(Accounts.EXCHANGE, each.assetId(), LENDABLE_MONEY));
        for (int id = 1; id <= exchange.instruments().size(); id++) {
            Holding holding = account.holding(id);
            if (!holding.currency().equals(money)) {
                foreign.putIfAbsent(holding.currency().rateId(), holding);
            }
        }
    }

    /** Sets the fees of the orders that the core accepts from now on. */
    void charge(FeeSchedule schedule) {
        if (!schedule.equals(fees)) {
            fees = schedule;
            send(writer.setFeeSchedule(0, ID, schedule), "the fees");
        }
    }

    /**
     * Sees to it that the exchange can lend so many lots, or that another account has them. Shares come only when they
     * are needed, because an endless supply would overflow in splits and dividends.
     */
    void supply(int accountId, Holding holding, long lots) {
        int asset = holding.units().baseAssetId();
        long units = Math.multiplyExact(lots, holding.units().ofLot());
        long available = accountId == Accounts.EXCHANGE
                ? exchange.view().lendable(asset)
                : exchange.view().available(accountId, asset);
        if (available < units) {
            deposit(accountId, asset, Math.multiplyExact(units - available, 2));
        }
    }

    /** Ends the debt of a short position whose instrument has become worthless. */
    void forgive(Holding holding) {
        int asset = holding.units().baseAssetId();
        long owed = -exchange.view().available(ID, asset);
        if (owed > 0) {
            deposit(ID, asset, owed);
        }
    }

    /** Lets a split or a dividend take effect at the present prices. */
    void apply(Holding holding, CorporateAction.Terms action) {
        tellPrices();
        String what = "the " + OwnOrders.wireName(action.kind()) + " of "
                + holding.instrument().symbol();
        send(writer.scheduleAction(0, holding.id(), 0, action), what);
    }

    void delist(Holding holding) {
        untold.remove(holding);
        send(writer.delistInstrument(0, holding.id()), "the end of an instrument");
    }

    /** Takes note of a recorded price. Unlike a trade in a book, it is trusted to be the mark price. */
    void priced(Holding holding, long ticks) {
        untold.put(holding, ticks);
    }

    /** Gains come first, so that the core never sees only the losing half of a hedge. */
    void tellPrices() {
        untold.forEach((holding, ticks) -> {
            long move = ticks - exchange.view().priced(holding.id()).markPrice();
            if (Long.signum(move) == holding.position().signum()) {
                tell(holding.id(), ticks);
            }
        });
        foreign.forEach(
                (id, holding) -> tell(id, listing.ticks(holding.currency(), holding.converted(BigDecimal.ONE))));
        untold.forEach((holding, ticks) -> tell(holding.id(), ticks));
        untold.clear();
        finishWork();
    }

    /** Whether the core wants to liquidate the account at the present prices. */
    boolean isBelowMaintenance() {
        if (account.moved() > checkedUpTo) {
            tellPrices();
            long room = portfolio().equityAbove(Portfolio.Prices.MARK, Portfolio.Margin.MAINTENANCE);
            belowMaintenance = room < 0;
            // A move changes the equity, and by less the margin.
            checkedUpTo = account.moved() + Math.max(0, money.amount(room).doubleValue() / 2);
        }
        return belowMaintenance;
    }

    /** Makes the core review the account now, by repeating the price of one of its positions. */
    void review(Holding holding) {
        setPrice(holding.id(), exchange.view().priced(holding.id()).markPrice());
        finishWork();
    }

    Portfolio portfolio() {
        return exchange.view().portfolio(ID).orElseThrow();
    }

    /** Does what is due in the core, so that the outputs of the next command are only its own. */
    void finishWork() {
        exchange.runUntil(exchange.now());
    }

    private void tell(int instrumentId, long ticks) {
        PricedInstrument known = exchange.view().priced(instrumentId);
        if (ticks > 0 && (known.marketPrice() != ticks || known.markPrice() != ticks || known.closingMark() != ticks)) {
            setPrice(instrumentId, ticks);
        }
    }

    private void setPrice(int instrumentId, long ticks) {
        send(writer.setPriceBands(0, instrumentId, 0, 0, ticks), "a price");
    }

    private void deposit(int accountId, int assetId, long units) {
        send(writer.deposit(0, accountId, assetId, units, "backtest-" + ++deposits), "an amount of this size");
    }

    private void send(int length, String what) {
        rejection = RejectReason.NULL_VAL;
        exchange.send(length);
        if (rejection != RejectReason.NULL_VAL) {
            throw new IllegalArgumentException("the exchange rejected " + what + " at "
                    + Instant.ofEpochMilli(exchange.now() / 1_000) + ": " + OwnOrders.wireName(rejection));
        }
    }

    @Override
    public void onRejected(RejectedDecoder event) {
        rejection = event.reason();
    }

    @Override
    public void onBalanceAdjusted(BalanceAdjustedDecoder event) {
        if (event.accountId() == ID) {
            Holding holding = account.holding(event.instrumentId());
            AdjustmentCause cause = event.cause();
            long units = event.amount();
            int assetId = event.assetId();
            account.change(holding, () -> holding.adjust(cause, assetId, units));
        }
    }
}
