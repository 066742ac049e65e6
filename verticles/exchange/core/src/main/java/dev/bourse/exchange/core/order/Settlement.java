package dev.bourse.exchange.core.order;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.Credit;
import dev.bourse.exchange.core.money.Fees;
import dev.bourse.exchange.core.money.FirmRisk;
import dev.bourse.exchange.core.money.KeyRisk;
import dev.bourse.exchange.core.money.OrderMoney;
import dev.bourse.exchange.core.output.MarginOutputs;
import dev.bourse.exchange.core.output.MarketOutputs;
import dev.bourse.exchange.core.output.OptionOutputs;
import dev.bourse.exchange.core.output.OrderOutputs;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.ExitPositions;
import dev.bourse.exchange.core.table.Expiries;
import dev.bourse.exchange.core.table.Holdings;
import dev.bourse.exchange.core.table.IncomingOrder;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.MarketIndex;
import dev.bourse.exchange.core.table.Markets;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.core.table.PhaseTimers;
import dev.bourse.exchange.matching.Budget;
import dev.bourse.exchange.matching.MatchListener;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.matching.OrderView;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.RejectReason;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.risk.AccountLimits;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.market.snapshot.Snapshot;
import org.agrona.collections.Long2LongHashMap;

/**
 * Receives the events of the books, moves money and shares accordingly, and writes the outputs. The core changes a book
 * through {@link #book}. The {@code user} value in a book is the number of the order in {@link OrderRecords}. Not
 * thread-safe.
 */
public final class Settlement implements MatchListener {
    private final OutputNumbering numbering;
    private final Accounts accounts;
    private final Balances balances;
    private final AccountLimits accountLimits;
    private final Exposures exposures;
    private final Holdings holdings;
    private final Instruments instruments;
    private final MarketIndex index;
    private final Markets markets;
    private final PhaseTimers phaseTimers;
    private final OrderStore store;
    private final OrderRecords orders;
    private final Expiries expiries;
    private final ExitPositions exitPositions;
    private final ContingentOrders contingent;
    private final Fees fees;
    private final OrderMoney money;
    private final KeyRisk keyRisk;
    private final Credit credit;
    private final MarginOutputs marginOutputs;
    private final FirmRisk firmRisk;
    private final TermChanges termChanges;

    private final OrderOutputs outputs;
    private final MarketOutputs marketOutputs;
    private final OptionOutputs optionOutputs;
    private final IncomingOrder incoming = new IncomingOrder();

    /** By account: the lowest price for its sells in an auction, so that one call of a book values it only once. */
    private final Long2LongHashMap lowestPrices = new Long2LongHashMap(-1);

    private long matches;
    private long auctionPrice;
    private long auctionQuantity;

    public Settlement(
            CoreTables tables,
            Fees fees,
            OrderMoney money,
            KeyRisk keyRisk,
            Credit credit,
            MarginOutputs marginOutputs,
            FirmRisk firmRisk,
            TermChanges termChanges) {
        this.numbering = tables.numbering;
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.accountLimits = tables.accountLimits;
        this.exposures = tables.exposures;
        this.holdings = tables.holdings;
        this.instruments = tables.instruments;
        this.index = tables.index;
        this.markets = tables.markets;
        this.phaseTimers = tables.phaseTimers;
        this.store = tables.store;
        this.orders = tables.orders;
        this.expiries = tables.expiries;
        this.exitPositions = tables.exitPositions;
        this.contingent = tables.contingent;
        this.fees = fees;
        this.money = money;
        this.keyRisk = keyRisk;
        this.credit = credit;
        this.marginOutputs = marginOutputs;
        this.firmRisk = firmRisk;
        this.termChanges = termChanges;
        outputs = new OrderOutputs(numbering, orders);
        marketOutputs = new MarketOutputs(numbering);
        optionOutputs = new OptionOutputs(numbering);
    }

    /** Returns the description of the order or change that the book gets next. */
    public IncomingOrder incoming() {
        return incoming;
    }

    /**
     * Returns an instrument's book, ready for a change that may trade: resets cached valuations, and records the market
     * price for the index.
     */
    public OrderBook book(CoreInstrument instrument) {
        if (!lowestPrices.isEmpty()) {
            lowestPrices.clear();
        }
        if (instrument.indexMember != null) {
            instrument.indexMember.beforeTrades(instrument.book.guard().market());
        }
        return instrument.book;
    }

    /** Cancels the open order with this number. */
    public void cancel(CoreInstrument instrument, int order, CancelReason reason) {
        instrument.book.cancel(orders.orderId(order), orders.accountId(order), reason);
    }

    /** Returns the id of the last match, or 0. */
    public long lastMatch() {
        return matches;
    }

    /** Makes the earlier trades of an instrument final, after its prices or quantities were converted. */
    public void finalizeTrades(CoreInstrument instrument) {
        instrument.trades.convert(matches, instrument.book.lastPrice());
    }

    /** Stops an order's earlier fees from funding rebates, because one of its trades was amended. */
    public void forgetFees(long orderId) {
        int order = orders.find(orderId);
        if (order >= 0) {
            orders.setNetFees(order, 0);
        }
    }

    /** Skips this many match ids. */
    public void skipIds(long skipped) {
        matches += skipped;
    }

    /** Saves or loads the counter of matches. */
    public void transfer(Snapshot snapshot) {
        matches = snapshot.number("matches", matches);
    }

    @Override
    public int dataVersion() {
        return numbering.version.number();
    }

    @Override
    public void accepted(OrderView order) {
        CoreInstrument instrument = instrument(order);
        OrderIntent intent = incoming.intent();
        int number = record(instrument, intent);
        assert number == order.user() && orders.orderId(number) == order.orderId()
                : "book and core know an order by the same number";
        money.open(number, incoming.held(), intent.quantity);
        keyRisk.accepted(number);
        outputs.accepted(intent, incoming.clientOrderId(), order.orderId(), incoming.held());
        if (intent.hasOptions) {
            contingent.accepted(instrument, number, intent);
            optionOutputs.optionsSet(order.orderId(), intent.options, contingent.isReportedSuspended(number));
        }
        changedPosition(instrument, number);
    }

    /** Does nothing, because the command that called the book reports the rejection. */
    @Override
    public void rejected(long orderId, long accountId, RejectReason reason) {}

    @Override
    public void matched(OrderView taker, OrderView maker, long price, long quantity) {
        CoreInstrument instrument = instrument(taker);
        assert taker.side() != maker.side() : "a trade has a buyer and a seller";
        matches++;
        instrument.trades.add(matches, price);
        long value = money.valueOfFill(instrument, (taker.side() == Side.BUY ? taker : maker).user(), price, quantity);
        long takerFee = fees.charge(instrument, taker.user(), value, quantity, Liquidity.TAKER, 0);
        long makerFee = fees.charge(
                instrument,
                maker.user(),
                value,
                quantity,
                Liquidity.MAKER,
                fees.maxRebate(instrument, taker.user(), takerFee));
        assert takerFee >= 0 && -makerFee <= takerFee + orders.netFees(taker.user())
                : "the taker's order pays for its rebates";
        fees.paid(taker.user(), takerFee + Math.min(0, makerFee));
        fees.paid(maker.user(), Math.max(0, makerFee));
        trade(instrument, taker, price, quantity, value, takerFee, Liquidity.TAKER);
        trade(instrument, maker, price, quantity, value, makerFee, Liquidity.MAKER);
        sampleMarkPrice(instrument, price);
    }

    @Override
    public void auctionMatched(OrderView buy, OrderView sell, long price, long quantity) {
        CoreInstrument instrument = instrument(buy);
        matches++;
        auctionPrice = price;
        auctionQuantity += quantity;
        instrument.trades.add(matches, price);
        long value = money.valueOfFill(instrument, buy.user(), price, quantity);
        long buyFee = fees.charge(instrument, buy.user(), value, quantity, Liquidity.AUCTION, 0);
        long sellFee = fees.charge(instrument, sell.user(), value, quantity, Liquidity.AUCTION, 0);
        assert buyFee >= 0 && sellFee >= 0 : "an auction pays no rebates";
        fees.paid(buy.user(), buyFee);
        fees.paid(sell.user(), sellFee);
        trade(instrument, buy, price, quantity, value, buyFee, Liquidity.AUCTION);
        trade(instrument, sell, price, quantity, value, sellFee, Liquidity.AUCTION);
        sampleMarkPrice(instrument, price);
    }

    @Override
    public void rested(OrderView order, long displayed) {
        outputs.rested(order.user(), order.price(), displayed, order.remaining(), false);
        if (order.price() == 0) {
            reportFunding(instrument(order), order.user());
        }
    }

    /** Reports the highest price that an open order can pay, if it is a market buy. */
    public void reportFunding(CoreInstrument instrument, int order) {
        if (orders.price(order) == 0 && orders.isBuy(order) && !money.holdsNothing(order)) {
            numbering.send(numbering
                    .begin()
                    .marketBuyFunded()
                    .orderId(orders.orderId(order))
                    .highestPrice(money.highestPriceAtMarket(instrument, order, store.openInAll(order)))
                    .instrumentId(instrument.id));
        }
    }

    @Override
    public void stopped(OrderView order, long stopPrice) {}

    @Override
    public void triggered(OrderView order, long stopPrice) {
        if (orders.hasOptions(order.user())) {
            contingent.triggered(instrument(order), order.user());
        }
        outputs.triggered(order.user());
    }

    @Override
    public void replenished(OrderView order, long displayed) {
        outputs.rested(order.user(), order.price(), displayed, order.remaining(), true);
    }

    /** Does nothing, because the core replaces orders and never reduces them. */
    @Override
    public void reduced(OrderView order, long by) {}

    @Override
    public void replaced(OrderView order, boolean keptPriority) {
        replaced(instrument(order), order.user(), order.price(), order.remaining(), keptPriority);
    }

    private void replaced(CoreInstrument instrument, int number, long price, long remaining, boolean keptPriority) {
        termChanges.replaced(instrument, number);
        if (orders.hasOptions(number)) {
            contingent.replaced(instrument, number, remaining, incoming.stopPriceAfter());
        }
        money.change(instrument, number, price, incoming.remainingBefore(), remaining);
        keyRisk.replaced(number, remaining, incoming.isAutomatic());
        changedPosition(instrument, number);
        outputs.replaced(number, price, remaining, keptPriority, contingent.isReportedSuspended(number), incoming);
        if (keptPriority) {
            reportFunding(instrument, number);
        }
    }

    /** A buy can pay what it holds. A sell must leave an account that has borrowed some equity. */
    @Override
    public long affordable(OrderView order, long price) {
        CoreInstrument instrument = instrument(order);
        int number = order.user();
        if (orders.isBuy(number)) {
            long paid = money.affordable(instrument, number, order.remaining(), Math.min(price, Money.MAX));
            return instrument.book.grid().floor(paid) == 0
                    ? OrderBook.NO_PRICE
                    : instrument.book.grid().floor(paid);
        }
        int account = orders.account(number);
        if (!accounts.isBorrower(account)) {
            return price;
        }
        long lowest = instrument.book.phase() != Phase.CONTINUOUS
                ? lowestInAuction(instrument, account, number)
                : credit.worstPrice(
                        account, instrument, /* buy= */ false, number, order.remaining(), Math.max(1, price));
        return lowest == 0 ? OrderBook.NO_PRICE : lowest <= Math.max(1, price) ? price : lowest;
    }

    /** All sells of an account get the same price. */
    private long lowestInAuction(CoreInstrument instrument, int account, int sell) {
        if (!lowestPrices.containsKey(account)) {
            long lots = exposures.openSell(orders.exposure(sell));
            lowestPrices.put(account, credit.worstPrice(account, instrument, /* buy= */ false, sell, lots, 1));
        }
        return lowestPrices.get(account);
    }

    /** An exit that buys gets its money now, and no stop of an account with a loan may lose more than it has. */
    @Override
    public long fund(OrderView order) {
        CoreInstrument instrument = instrument(order);
        int number = order.user();
        int account = orders.account(number);
        boolean buy = orders.isBuy(number);
        long price = order.price();
        long lots = order.remaining();
        if (accounts.isBorrower(account)) {
            // The account is valued for each of its stops, so a cascade of them needs more slices.
            instrument.book.budget().spend(accounts.openOrders(account) / Budget.STEPS_PER_COST);
        }
        if (buy ? !contingent.isExit(number) : price == 0 || !accounts.isBorrower(account)) {
            return price;
        }
        long limit = price == 0
                ? holdForAnyPrice(instrument, number, lots)
                : credit.worstPrice(account, instrument, buy, number, lots, price);
        if (limit == 0) {
            return OrderBook.NO_PRICE;
        }
        if (buy || limit != price) {
            changeByCore(instrument, number, price == 0 ? 0 : limit, lots);
        }
        return price == 0 ? 0 : limit;
    }

    /** Holds what an exit without a limit can pay, up to twice the market price. Returns that price, or 0. */
    private long holdForAnyPrice(CoreInstrument instrument, int buy, long lots) {
        long far = instrument.book.grid().floor(2 * Math.min(instrument.marketPrice(), Money.MAX / 2));
        long highest = credit.worstPrice(orders.account(buy), instrument, /* buy= */ true, buy, lots, far);
        if (highest != 0) {
            money.fund(instrument, buy, highest, lots);
        }
        return highest;
    }

    @Override
    public void changedAutomatically(OrderView order) {
        CoreInstrument instrument = instrument(order);
        int number = order.user();
        if (order.price() == 0 && orders.isBuy(number) && contingent.isExit(number)) {
            holdForAnyPrice(instrument, number, order.remaining());
        }
        changeByCore(instrument, number, order.price(), order.remaining());
    }

    private void changeByCore(CoreInstrument instrument, int order, long price, long remaining) {
        incoming.replace(remaining, store.filled(order) + remaining, 0, /* byCore= */ true);
        replaced(instrument, order, price, remaining, /* keptPriority= */ false);
    }

    @Override
    public void cancelled(OrderView order, CancelReason reason) {
        CoreInstrument instrument = instrument(order);
        int number = order.user();
        long quantity = order.remaining();
        money.release(number, quantity);
        changedPosition(instrument, number);
        outputs.cancelled(number, quantity, store.filled(number), orders.price(number), reason);
        end(instrument, number);
    }

    @Override
    public void referenceMoved(int bookId, long from, long to) {
        CoreInstrument instrument = instruments.get(bookId);
        if (from == OrderBook.NO_PRICE) {
            instrument.trades.setReference(matches + 1, to);
        }
        marketOutputs.bandsSet(instrument, from == OrderBook.NO_PRICE ? 0 : from);
    }

    @Override
    public void phaseChanged(int bookId, Phase from, Phase to, boolean byPriceBand) {
        CoreInstrument instrument = instruments.get(bookId);
        if (from.collects() && !to.collects() && to != Phase.HALTED) {
            marketOutputs.uncrossed(instrument.id, auctionPrice, auctionQuantity);
        }
        if (auctionQuantity != 0) {
            instrument.trades.setReferenceToLast();
        }
        auctionPrice = 0;
        auctionQuantity = 0;
        markets.phaseChanged(instrument, to);
        phaseTimers.phaseChanged(instrument, to);
        if (instrument.hasTriggers()) {
            instrument.triggers().repeatLastTrade(instrument.book);
        }
        marketOutputs.phaseChanged(
                instrument.id, dev.bourse.exchange.protocol.Phase.get((short) to.code()), byPriceBand);
    }

    /**
     * Creates the record of the new order and returns its number. Also counts the order for its account and adds its
     * expiry time.
     */
    private int record(CoreInstrument instrument, OrderIntent order) {
        int account = incoming.account();
        int known = incoming.exposure();
        if (known == Exposures.NONE) {
            known = holdings.exposure(account, instrument);
        }
        exposures.addOrders(known, 1);
        if (!order.isOfBracket()) {
            accountLimits.countOrder(account, numbering.timestamp);
        }
        int flags = (order.buy ? OrderRecords.BUY : 0)
                | (order.hasOptions ? OrderRecords.OPTIONS : 0)
                | (order.timeInForce == TimeInForce.DAY ? OrderRecords.DAY : 0)
                | (order.timeInForce == TimeInForce.GTD ? OrderRecords.EXPIRES : 0);
        if (order.isStop() && order.timeInForce == TimeInForce.IOC) {
            flags |= OrderRecords.IOC_STOP;
        }
        flags |= OrderRecords.kindOf(order);
        if (order.funds != 0 && order.isMarketInAuction()) {
            flags |= OrderRecords.FUNDS;
        }
        if (order.buy && fees.paysInBase(account, instrument)) {
            flags |= OrderRecords.BASE_FEE;
        }
        if (order.timeInForce == TimeInForce.GTD) {
            expiries.add(order.expireTime, orders.nextOrderId());
        }
        int number = orders.add(
                order.accountId, account, instrument.id, incoming.clientOrderId(), known, order.price, flags);
        fees.accepted(number, account, instrument, order.waivesMinimum);
        return number;
    }

    private void trade(
            CoreInstrument instrument,
            OrderView view,
            long price,
            long lots,
            long value,
            long fee,
            Liquidity liquidity) {
        int order = view.user();
        long remaining = view.remaining();
        boolean buy = view.side() == Side.BUY;
        assert lots > 0 && (buy ? -fee : fee) <= value : "a trade has a quantity, and no fee turns its payment round";
        assert orders.price(order) == 0 || (buy ? price <= orders.price(order) : price >= orders.price(order))
                : "no order trades beyond its limit";
        long baseUnits = lots * instrument.lotBaseUnits;
        long baseFee = fees.chargeInBase(instrument, order, lots, liquidity);
        if (buy) {
            money.buy(instrument, order, lots, baseUnits - baseFee, value + fee, remaining);
        } else {
            money.sell(order, lots, baseUnits, value - fee);
        }
        balances.receive(instrument.feeBalance, fee);
        if (baseFee != 0) {
            balances.receive(balances.balance(accounts.find(Accounts.EXCHANGE), instrument.baseAssetId), baseFee);
        }
        keyRisk.traded(order, lots, value);
        if (instrument.indexMember != null) {
            index.traded(instrument.indexMember, price);
        }
        if (exposures.ofFirm(orders.exposure(order)) != Exposures.NONE) {
            firmRisk.traded(instrument, order, lots, value, fee, baseFee);
        }
        outputs.executed(matches, order, price, lots, remaining, value, fee, baseFee, buy, liquidity);
        changedPosition(instrument, order);
        if (instrument.hasTriggers()) {
            instrument.triggers().executed(price);
            if (orders.hasOptions(order)) {
                contingent.executed(
                        order, lots, baseFee == 0 ? lots : lotsGained(instrument, order, baseUnits - baseFee));
            }
        }
        if (remaining == 0) {
            end(instrument, order);
        }
    }

    /** Returns by how many whole lots the units that a buy has just received have raised the available balance. */
    private long lotsGained(CoreInstrument instrument, int buy, long units) {
        long available = balances.available(exposures.baseBalance(orders.exposure(buy)));
        long lot = instrument.lotBaseUnits;
        return Math.floorDiv(available, lot) - Math.floorDiv(available - units, lot);
    }

    private void changedPosition(CoreInstrument instrument, int order) {
        if (exitPositions.exist()) {
            exitPositions.changed(orders.account(order), instrument.baseAssetId);
            // The money can be a position too, if it is traded against another currency.
            exitPositions.changed(orders.account(order), instrument.quoteAssetId);
        }
    }

    /** In a prefunded market only operators set the mark price, so a borrower cannot revalue an old loan. */
    private void sampleMarkPrice(CoreInstrument instrument, long price) {
        if (credit.lends() && instrument.mark.traded(numbering.timestamp, matches, price)) {
            marginOutputs.marked(instrument, price);
        }
    }

    private void end(CoreInstrument instrument, int order) {
        assert orders.held(order) == 0 : "an order that has ended holds nothing";
        if (orders.hasFlag(order, OrderRecords.EXPIRES)) {
            expiries.ended();
        }
        if (orders.hasOptions(order)) {
            contingent.ended(instrument, order);
        }
        money.ended(order);
        keyRisk.ended(order);
        exposures.addOrders(orders.exposure(order), -1);
        orders.remove(order);
    }

    private CoreInstrument instrument(OrderView order) {
        return instruments.get(order.bookId());
    }
}
