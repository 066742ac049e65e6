package dev.bourse.gateway.model;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.market.position.FifoLots;
import dev.bourse.market.snapshot.Snapshot;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * What an account holds of an instrument, what it has traded, and its open orders. Cost and profit come from the same
 * {@link FifoLots} as the tax report. Quantities are in lots, values in quote units. Not thread-safe.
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

    private final ListedInstrument instrument;
    private final FifoLots taxLots = new FifoLots();
    private BigInteger dividends = BigInteger.ZERO;
    /** Stands in for the tax lots until the switch to version 3. */
    private @Nullable CostBasis average;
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
        static final Origin NONE = new Origin(new FifoLots.Transfer(0, 0, 0), UNPRICED, 0, 1);
    }

    Position(ListedInstrument instrument, int version) {
        this.instrument = instrument;
        average = version < 3 ? CostBasis.EMPTY : null;
    }

    /** The held quantity, which is negative for a short position. */
    public long lots() {
        return average == null ? lots(taxLots.quantity()) : average.lots();
    }

    /** Value and profit at the last price of the instrument. Before the first trade, the value is the cost. */
    public Valuation valuation() {
        MarkPrices prices = instrument.prices;
        if (average != null) {
            return average.valuation(prices);
        }
        BigInteger cost = taxLots.cost();
        return new Valuation(cost, prices.last == 0 ? cost : worth(lots(), prices.last), taxLots.gain(), dayProfit());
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
        if (average == null) {
            addToDay(BigInteger.valueOf(fill.money(buy)));
            taxLots.trade(buy, match, time, terms(buy, fill));
            settle();
        } else {
            BigInteger value = BigInteger.valueOf(buy ? fill.value : -fill.value);
            average = average.change(buy ? fill.lots : -fill.lots, value, fill.fee, instrument.prices);
        }
        count(buy, fill, 1);
    }

    /**
     * Amends a trade, as if it had always had these terms.
     *
     * @param today whether the trade is of the present trading day
     */
    void amend(boolean buy, long match, long time, boolean today, Fill before, Fill after) {
        long more = buy ? after.lots - before.lots : before.lots - after.lots;
        addToDay(
                today
                        ? BigInteger.valueOf(after.money(buy)).subtract(BigInteger.valueOf(before.money(buy)))
                        : worth(-more, instrument.prices.previousClose));
        taxLots.amend(buy, match, time, terms(buy, before), terms(buy, after));
        settle();
        count(buy, before, -1);
        count(buy, after, 1);
    }

    /** Adds shares whose history the model does not know. They are valued at the last price. */
    void found(long unitsBefore, long units) {
        if (average != null) {
            average = average.change(lots(units) - lots(unitsBefore), 0, instrument.prices);
        } else {
            BigInteger value = worth(lots(units), instrument.prices.last);
            addToDay(value.negate());
            taxLots.begin(units, value, BigInteger.ZERO);
        }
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
        long added = lots(taxLots.quantity() + units) - lots();
        addToDay(worth(-added, corrects ? priceThen : prices.last));
        Origin origin = corrected;
        if (corrects) {
            taxLots.correct(corrected.transfer, event.timestamp(), units);
        } else {
            origin = new Origin(
                    taxLots.move(event.transferId(), event.timestamp(), units, event.cost()),
                    day,
                    prices.last,
                    instrument.tickDivisor());
        }
        settle();
        return origin;
    }

    /**
     * Adds a dividend, or cash for a fraction of a share. It offsets lower prices, so the day's profit is unchanged.
     */
    void received(long amount, boolean dividend) {
        taxLots.income(amount);
        dividends = dividend ? dividends.add(BigInteger.valueOf(amount)) : dividends;
    }

    /** Converts the position to new shares after a split. */
    void split(long newShares, long oldShares) {
        taxLots.split(newShares, oldShares, sale -> {});
        bought = restated(bought, newShares, oldShares);
        sold = restated(sold, newShares, oldShares);
    }

    BigInteger dayProfit() {
        MarkPrices prices = instrument.prices;
        return flowOfToday().add(worth(lots(), prices.last));
    }

    /** Keeps the day's profit when something other than trading has changed the quantity or the prices. */
    void keepDayProfit(BigInteger profit) {
        addToDay(BigInteger.ZERO);
        dayFlow = dayFlow.add(profit.subtract(dayProfit()));
    }

    /** Turns the current holding into one tax lot, keeping its cost and its profits so far. */
    void beginTaxLots(long oddUnits) {
        Valuation before = valuation();
        long units = instrument.baseUnits(lots()) + oddUnits;
        average = null;
        taxLots.begin(units, before.cost(), before.realisedProfit());
        keepDayProfit(before.dayProfit());
    }

    /** The terms of a trade: its lots, its value without the fee, and the fee. */
    record Fill(long lots, long value, long fee) {
        long money(boolean buy) {
            return (buy ? -value : value) - fee;
        }
    }

    private FifoLots.Terms terms(boolean buy, Fill fill) {
        return FifoLots.Terms.of(buy, instrument.baseUnits(fill.lots), fill.value, fill.fee);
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

    /** The value of lots at one of the {@link MarkPrices}, rounded towards zero. */
    private BigInteger worth(long lots, long price) {
        BigInteger exact = BigInteger.valueOf(lots).multiply(BigInteger.valueOf(price));
        return instrument.tickDivisor() == 1 ? exact : exact.divide(BigInteger.valueOf(instrument.tickDivisor()));
    }

    private void settle() {
        taxLots.settle(CLOSED_LOTS, sale -> {});
    }

    private long lots(long units) {
        return units / instrument.baseUnits(1);
    }

    /** Call it before the quantity changes. */
    private void addToDay(BigInteger money) {
        dayFlow = flowOfToday().add(money);
        day = instrument.prices.last == 0 ? UNPRICED : instrument.prices.day;
    }

    private BigInteger flowOfToday() {
        MarkPrices prices = instrument.prices;
        return day == prices.day ? dayFlow : worth(-lots(), prices.previousClose);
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
        if (!snapshot.since(3) || snapshot.flag("has an average cost", average != null)) {
            average = snapshot.value("basis", CostBasis.class, average);
            return;
        }
        average = null;
        taxLots.transfer(snapshot);
        dividends = snapshot.value("dividends", dividends);
        day = snapshot.number("day of the position", day);
        dayFlow = snapshot.value("flow of the day", dayFlow);
    }
}
