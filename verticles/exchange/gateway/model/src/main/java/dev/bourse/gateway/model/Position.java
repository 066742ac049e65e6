package dev.bourse.gateway.model;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.market.position.FifoLots;
import dev.bourse.market.position.LotSource;
import dev.bourse.market.snapshot.Snapshot;
import java.math.BigInteger;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * What an account holds of an instrument, what it has traded, and its open orders. Cost and profit come from the same
 * {@link FifoLots} as the tax report. Quantities are in lots, values in quote units. Not thread-safe.
 *
 * <p>The positions in all instruments of an asset share their tax lots. Each has the open lots that came from its
 * instrument, so together they are the balance, and a trade in one can make another smaller.
 */
public final class Position {
    /** The closed tax lots that are kept for corrections. */
    static final int CLOSED_LOTS = 32;

    /** The day of a change that happened before the first trade. The day's profit then counts from that trade. */
    private static final long UNPRICED = -1;

    long bought;
    long sold;
    long openBuy;
    long openSell;
    BigInteger boughtValue = BigInteger.ZERO;
    BigInteger soldValue = BigInteger.ZERO;
    BigInteger fees = BigInteger.ZERO;

    private final Account account;
    private final ListedInstrument instrument;
    private final LotSource source;
    private final FifoLots taxLots;
    private BigInteger dividends = BigInteger.ZERO;
    /** The {@link MarkPrices#day} of the last change, so that the end of a day need not visit all accounts. */
    private long day = UNPRICED;
    /** The day's cash flow, minus the value at the start of the day. */
    private BigInteger dayFlow = BigInteger.ZERO;

    /**
     * The details of a paid transfer that its corrections need. A correction inherits them from the transfer that it
     * corrects.
     *
     * @param price the value of a lot then, times the tick divisor of that time
     */
    record Origin(FifoLots.Transfer transfer, long day, long price, int tickDivisor) {
        /** Used for money, and for a transfer of which the model knows only the result. */
        static final Origin NONE = new Origin(new FifoLots.Transfer(0, 0, 0, new LotSource(0, 0)), UNPRICED, 0, 1);
    }

    /**
     * Shares at the last price of this instrument. Those without a cost in its currency count with their value as their
     * cost, and so have no profit.
     *
     * @param units in smallest units of the asset
     * @param hasCost whether all of them have a cost in that currency
     */
    public record Shares(long units, BigInteger cost, BigInteger value, boolean hasCost) {}

    /** A position in another instrument of the asset, before a change. */
    private record Sibling(Position position, long units, BigInteger dayProfit) {}

    Position(Account account, ListedInstrument instrument, FifoLots taxLots) {
        this.account = account;
        this.instrument = instrument;
        this.taxLots = taxLots;
        source = new LotSource(instrument.id(), instrument.quote().id());
    }

    /** The held quantity in whole lots, which is negative for a short position. */
    public long lots() {
        return units() / instrument.baseUnits(1);
    }

    /** The shares that came from this instrument. Before the first trade, their value is their cost. */
    public Shares shares() {
        return shares(this::isOwn);
    }

    /** The shares from all instruments of the asset, cut to the whole lots that an order in this one can close. */
    public Shares combined() {
        Shares all = shares(any -> true);
        long whole = all.units - all.units % instrument.baseUnits(1);
        return whole == all.units
                ? all
                : new Shares(whole, part(all.cost, whole, all.units), part(all.value, whole, all.units), all.hasCost);
    }

    /** Value and profit of its {@link #shares}. */
    public Valuation valuation() {
        Shares own = shares();
        return new Valuation(own.cost, own.value, taxLots.gain(instrument.id()), dayProfit());
    }

    /** The part of the realised profit that dividends have brought. A short position pays them. */
    public BigInteger dividends() {
        return dividends;
    }

    public long bought() {
        return bought;
    }

    public long sold() {
        return sold;
    }

    public long openBuy() {
        return openBuy;
    }

    public long openSell() {
        return openSell;
    }

    public BigInteger boughtValue() {
        return boughtValue;
    }

    public BigInteger soldValue() {
        return soldValue;
    }

    public BigInteger fees() {
        return fees;
    }

    void open(boolean buy, long lots) {
        if (buy) {
            openBuy += lots;
        } else {
            openSell += lots;
        }
    }

    /** @param match the id of the match, or 0 for an allocation */
    void trade(boolean buy, long match, long time, Fill fill) {
        FifoLots.Terms terms = terms(buy, fill);
        change(BigInteger.valueOf(fill.money(buy)), () -> taxLots.trade(source, buy, match, time, terms));
        pay((money, from) -> money.trade(from, !buy, match, time, terms.payment()));
        count(buy, fill, 1);
    }

    /**
     * Amends a trade, as if it had always had these terms.
     *
     * @param today whether the trade is of the present trading day
     */
    void amend(boolean buy, long match, long time, boolean today, Fill before, Fill after) {
        long more = buy ? after.lots - before.lots : before.lots - after.lots;
        BigInteger flow = today
                ? BigInteger.valueOf(after.money(buy)).subtract(BigInteger.valueOf(before.money(buy)))
                : worth(instrument.baseUnits(-more) + after.baseFee - before.baseFee, instrument.prices.previousClose);
        FifoLots.Terms old = terms(buy, before);
        FifoLots.Terms terms = terms(buy, after);
        change(flow, () -> taxLots.amend(source, buy, match, time, old, terms));
        pay((money, from) -> money.amend(from, !buy, match, time, old.payment(), terms.payment()));
        count(buy, before, -1);
        count(buy, after, 1);
    }

    /** Adds shares whose history the model does not know. They are valued at the last price. */
    void found(long units) {
        BigInteger value = worth(units, instrument.prices.last);
        addToDay(value.negate());
        taxLots.begin(source, units, value);
    }

    /**
     * Adds a deposit, a withdrawal or a correction that was paid. None of them is a profit of the day.
     *
     * @param corrected {@link Origin#NONE} unless the transfer corrects a known one
     */
    Origin transferred(TransferChangedDecoder event, long units, Origin corrected) {
        MarkPrices prices = instrument.prices;
        boolean corrects = corrected.transfer.id() != 0;
        long priceThen = corrected.day == prices.day
                ? corrected.price * (instrument.tickDivisor() / corrected.tickDivisor)
                : prices.previousClose;
        List<Sibling> siblings = siblings();
        addToDay(worth(-units, corrects ? priceThen : prices.last));
        Origin origin = corrected;
        if (corrects) {
            taxLots.correct(corrected.transfer, event.timestamp(), units);
        } else {
            origin = new Origin(
                    taxLots.move(source, event.transferId(), event.timestamp(), units, event.cost()),
                    day,
                    prices.last,
                    instrument.tickDivisor());
        }
        changed(siblings, false);
        return origin;
    }

    /**
     * Adds a dividend, or cash for a fraction of a share. It offsets lower prices, so the day's profit is unchanged.
     */
    void received(long time, long amount, boolean dividend) {
        if (dividend) {
            taxLots.income(instrument.id(), amount);
            dividends = dividends.add(BigInteger.valueOf(amount));
        } else {
            taxLots.fractionPaid(instrument.id(), amount);
        }
        pay((money, from) -> money.payment(from, time, amount));
    }

    /** Converts the shares from all instruments in a split whose fraction is paid at the price of this one. */
    void splitShares(long newShares, long oldShares) {
        keepingDayProfits(() -> taxLots.split(source, newShares, oldShares, sale -> {}));
    }

    /** Removes the odd lot that a split has left. Its cash is {@link #received} next. */
    void cashOut(long units) {
        keepingDayProfits(() -> taxLots.cashOut(source, units));
    }

    /** Converts the traded quantities to new shares. */
    void splitTotals(long newShares, long oldShares) {
        bought = restated(bought, newShares, oldShares);
        sold = restated(sold, newShares, oldShares);
    }

    BigInteger dayProfit() {
        return flowOfToday().add(worth(units(), instrument.prices.last));
    }

    /** Keeps the day's profit when something other than trading has changed the quantity or the prices. */
    void keepDayProfit(BigInteger profit) {
        addToDay(BigInteger.ZERO);
        dayFlow = dayFlow.add(profit.subtract(dayProfit()));
    }

    /** The terms of a trade: its lots, its value without the fee, and the fee in quote and in base units. */
    record Fill(long lots, long value, long fee, long baseFee) {
        long money(boolean buy) {
            return (buy ? -value : value) - fee;
        }
    }

    private FifoLots.Terms terms(boolean buy, Fill fill) {
        return FifoLots.Terms.of(buy, instrument.baseUnits(fill.lots) - fill.baseFee, fill.value, fill.fee);
    }

    private void count(boolean buy, Fill fill, int sign) {
        if (buy) {
            bought += sign * fill.lots;
            boughtValue = boughtValue.add(BigInteger.valueOf(sign * fill.value));
        } else {
            sold += sign * fill.lots;
            soldValue = soldValue.add(BigInteger.valueOf(sign * fill.value));
        }
        fees = fees.add(BigInteger.valueOf(sign * fill.fee));
    }

    /** The value of smallest units at one of the {@link MarkPrices}, rounded towards zero. */
    private BigInteger worth(long units, long price) {
        BigInteger perLot = part(BigInteger.valueOf(price), units, instrument.baseUnits(1));
        return instrument.tickDivisor() == 1 ? perLot : perLot.divide(BigInteger.valueOf(instrument.tickDivisor()));
    }

    private static BigInteger part(BigInteger amount, long part, long whole) {
        return amount.multiply(BigInteger.valueOf(part)).divide(BigInteger.valueOf(whole));
    }

    private long units() {
        return isAlone() ? taxLots.quantity() : taxLots.quantity(this::isOwn);
    }

    private boolean isAlone() {
        return account.model.instrumentsOf(instrument.base()).size() == 1;
    }

    private boolean isOwn(LotSource lot) {
        return lot.instrument() == instrument.id();
    }

    private Shares shares(Predicate<LotSource> counted) {
        Predicate<LotSource> withCost = counted.and(source::sharesCurrencyWith);
        long last = instrument.prices.last;
        long units = taxLots.quantity(counted);
        long withoutCost = units - taxLots.quantity(withCost);
        BigInteger cost = taxLots.cost(withCost).add(worth(withoutCost, last));
        return new Shares(units, cost, last == 0 ? cost : worth(units, last), withoutCost == 0);
    }

    private List<Sibling> siblings() {
        return isAlone()
                ? List.of()
                : account.positionsIn(instrument.base()).stream()
                        .filter(other -> !other.equals(this))
                        .map(other -> new Sibling(other, other.units(), other.dayProfit()))
                        .toList();
    }

    /** Changes the tax lots by a trade or its amendment, which brings this money to the day. */
    private void change(BigInteger money, Runnable change) {
        List<Sibling> siblings = siblings();
        addToDay(money);
        change.run();
        changed(siblings, true);
    }

    /**
     * Shares that have left a sibling leave its day's profit as it is. A trade takes them over at the sibling's price,
     * if that is in the same currency. Otherwise they count at the price of this instrument.
     */
    private void changed(List<Sibling> siblings, boolean traded) {
        for (Sibling before : siblings) {
            Position other = before.position;
            other.keepDayProfit(before.dayProfit);
            boolean comparable = source.sharesCurrencyWith(other.source) && other.instrument.prices.last != 0;
            Position priced = traded && comparable ? other : this;
            dayFlow = dayFlow.add(priced.worth(other.units() - before.units, priced.instrument.prices.last));
        }
        settle();
    }

    private void keepingDayProfits(Runnable change) {
        List<Sibling> siblings = siblings();
        BigInteger profit = dayProfit();
        change.run();
        siblings.forEach(before -> before.position.keepDayProfit(before.dayProfit));
        keepDayProfit(profit);
    }

    /** If the quote asset is itself traded, its position must follow what is paid and received in it. */
    private void pay(BiConsumer<FifoLots, LotSource> payment) {
        account.model
                .firstInstrument(instrument.quote())
                .map(account::positionOf)
                .ifPresent(money -> {
                    money.keepingDayProfits(() -> payment.accept(money.taxLots, money.source.unpriced()));
                    money.settle();
                });
    }

    private void settle() {
        taxLots.settle(CLOSED_LOTS, sale -> {});
    }

    /** Call it before the quantity changes. */
    private void addToDay(BigInteger money) {
        dayFlow = flowOfToday().add(money);
        day = instrument.prices.last == 0 ? UNPRICED : instrument.prices.day;
    }

    private BigInteger flowOfToday() {
        MarkPrices prices = instrument.prices;
        return day == prices.day ? dayFlow : worth(-units(), prices.previousClose);
    }

    private static long restated(long lots, long newShares, long oldShares) {
        return BigInteger.valueOf(lots)
                .multiply(BigInteger.valueOf(newShares))
                .divide(BigInteger.valueOf(oldShares))
                .min(BigInteger.valueOf(Money.MAX))
                .longValue();
    }

    void transfer(Snapshot snapshot) {
        bought = snapshot.number("bought", bought);
        sold = snapshot.number("sold", sold);
        openBuy = snapshot.number("open buy", openBuy);
        openSell = snapshot.number("open sell", openSell);
        boughtValue = snapshot.value("bought value", boughtValue);
        soldValue = snapshot.value("sold value", soldValue);
        fees = snapshot.value("fees", fees);
        // Release 0.3.0 reads this flag, which it cleared in all positions at its version switch.
        snapshot.integer("has an average cost", 0, 0, 0);
        dividends = snapshot.value("dividends", dividends);
        day = snapshot.number("day of the position", day);
        dayFlow = snapshot.value("flow of the day", dayFlow);
    }
}
