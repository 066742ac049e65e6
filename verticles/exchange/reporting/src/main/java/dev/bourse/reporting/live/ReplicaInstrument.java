package dev.bourse.reporting.live;

import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.snapshot.Snapshot;
import java.math.BigInteger;

/** An instrument with its trades, turnover and price range. Changed only by {@link Replica}. Used by one thread. */
final class ReplicaInstrument {
    final int id;
    String symbol;
    ReplicaAsset base;
    final ReplicaAsset quote;
    private final long lotBaseUnits;
    private final long tickQuoteUnits;
    private final PriceRange range = new PriceRange();
    private final WideSum turnover = new WideSum();
    private final WideSum turnoverOfDay = new WideSum();
    private final WideSum lots = new WideSum();
    private final WideSum lotsOfDay = new WideSum();
    private long trades;
    private long tradesOfDay;
    private long price;
    int tickDivisor = 1;

    ReplicaInstrument(
            int id, String symbol, ReplicaAsset base, ReplicaAsset quote, long lotBaseUnits, long tickQuoteUnits) {
        this.id = id;
        this.symbol = symbol;
        this.base = base;
        this.quote = quote;
        this.lotBaseUnits = lotBaseUnits;
        this.tickQuoteUnits = tickQuoteUnits;
    }

    void trade(long timeMicros, long ticks, long quantity, long value) {
        price = ticks;
        range.trade(timeMicros, ticks);
        turnover.add(value);
        turnoverOfDay.add(value);
        lots.add(quantity);
        lotsOfDay.add(quantity);
        trades++;
        tradesOfDay++;
    }

    void refine(int factor) {
        tickDivisor *= factor;
        price *= factor;
        range.refine(factor);
    }

    /** Converts the prices after a split or a dividend, so that neither counts as a risk. */
    void adjust(Adjustment adjustment, long marketPrice) {
        price = marketPrice;
        range.adjust(adjustment);
    }

    /** The price range keeps the trade, so the risk errs on the safe side. A replica may have begun after the trade. */
    void amend(TradeAmendedDecoder event) {
        price = event.lastPrice() == 0 ? price : event.lastPrice();
        trades -= amend(event, turnover, lots);
        if (event.sameDay() == Flag.YES) {
            tradesOfDay -= amend(event, turnoverOfDay, lotsOfDay);
        }
    }

    /**
     * Applies an amendment to the sums, unless they are too small to contain the trade. Returns 1 if that cancels a
     * trade, else 0.
     */
    private static int amend(TradeAmendedDecoder event, WideSum value, WideSum quantity) {
        if (value.compare(event.oldValue()) < 0 || quantity.compare(event.oldQuantity()) < 0) {
            return 0;
        }
        value.add(event.value() - event.oldValue());
        quantity.add(event.quantity() - event.oldQuantity());
        return event.quantity() == 0 ? 1 : 0;
    }

    /** Sets the price that is used until the first trade. */
    void reference(long ticks) {
        if (trades == 0) {
            price = ticks;
        }
    }

    /** The data needed to create an instrument. */
    record Listing(
            int id, String symbol, ReplicaAsset base, ReplicaAsset quote, long lotBaseUnits, long tickQuoteUnits) {
        ReplicaInstrument instrument() {
            return new ReplicaInstrument(id, symbol, base, quote, lotBaseUnits, tickQuoteUnits);
        }
    }

    Listing listing() {
        return new Listing(id, symbol, base, quote, lotBaseUnits, tickQuoteUnits);
    }

    void transfer(Snapshot snapshot) {
        price = snapshot.number("price", price);
        trades = snapshot.number("trades", trades);
        tradesOfDay = snapshot.number("trades of day", tradesOfDay);
        range.transfer(snapshot);
        turnover.transfer(snapshot);
        turnoverOfDay.transfer(snapshot);
        lots.transfer(snapshot);
        lotsOfDay.transfer(snapshot);
        tickDivisor = snapshot.integer("tick divisor", tickDivisor);
    }

    void endDay() {
        turnoverOfDay.clear();
        lotsOfDay.clear();
        tradesOfDay = 0;
    }

    long lotBaseUnits() {
        return lotBaseUnits;
    }

    /** The value of base units at the last price, in quote units, rounded down. */
    BigInteger worth(long baseUnits) {
        return BigInteger.valueOf(baseUnits)
                .multiply(BigInteger.valueOf(price))
                .multiply(BigInteger.valueOf(tickQuoteUnits))
                .divide(BigInteger.valueOf(lotBaseUnits).multiply(BigInteger.valueOf(tickDivisor)));
    }

    int shockBps(long nowMicros) {
        return range.shockBps(nowMicros, price);
    }

    TurnoverRow turnover(boolean day) {
        BigInteger base = (day ? lotsOfDay : lots).value().multiply(BigInteger.valueOf(lotBaseUnits));
        return new TurnoverRow(
                id,
                symbol,
                this.base,
                quote,
                (day ? turnoverOfDay : turnover).value(),
                base,
                day ? tradesOfDay : trades);
    }
}
