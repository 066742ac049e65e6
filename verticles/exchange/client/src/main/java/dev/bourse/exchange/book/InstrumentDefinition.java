package dev.bourse.exchange.book;

import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.protocol.InstrumentAddedDecoder;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.TickHistory;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;

/**
 * An instrument, and the conversion of its ticks and lots to decimals.
 *
 * @param id the exchange's instrument id
 * @param symbol name of the instrument
 * @param base traded asset
 * @param quote asset in which prices are paid
 * @param lotBaseUnits smallest units of the base asset in one lot
 * @param tickQuoteUnits smallest units of the quote asset that one lot costs at a price of one tick, times the divisor
 * @param ticks the tick divisor, now and earlier
 * @param grid the allowed prices
 */
public record InstrumentDefinition(
        int id,
        String symbol,
        AssetDefinition base,
        AssetDefinition quote,
        long lotBaseUnits,
        long tickQuoteUnits,
        TickHistory ticks,
        TickTable grid) {
    private static final int VWAP_DIGITS = 6;

    /**
     * An asset.
     *
     * @param symbol name of the asset
     * @param decimals decimals of its smallest unit
     */
    public record AssetDefinition(String symbol, int decimals) {}

    /** An instrument that an output has added. */
    public static InstrumentDefinition of(InstrumentAddedDecoder event, AssetDefinition base, AssetDefinition quote) {
        return new InstrumentDefinition(
                event.instrumentId(),
                event.symbol(),
                base,
                quote,
                event.lotBaseUnits(),
                event.tickQuoteUnits(),
                TickHistory.of(event.tickDivisor()),
                TickTable.EVERY_TICK);
    }

    /** An instrument of the exchange's state. */
    public static InstrumentDefinition of(ExchangeInstrument state, AssetDefinition base, AssetDefinition quote) {
        return new InstrumentDefinition(
                state.id(),
                state.symbol(),
                base,
                quote,
                state.lotBaseUnits(),
                state.tickQuoteUnits(),
                state.ticks(),
                state.grid());
    }

    /** This instrument with other ticks. */
    public InstrumentDefinition withTicks(TickHistory history, TickTable table) {
        return new InstrumentDefinition(id, symbol, base, quote, lotBaseUnits, tickQuoteUnits, history, table);
    }

    /** This instrument after an output. */
    public InstrumentDefinition with(TicksSetDecoder event) {
        return withTicks(ticks.with(event), TickTable.read(event::starts, event::steps));
    }

    /** This instrument, to convert the prices of an earlier output. */
    public InstrumentDefinition at(long output) {
        return ticks.divisorAt(output) == ticks.divisor()
                ? this
                : withTicks(TickHistory.of(ticks.divisorAt(output)), TickTable.EVERY_TICK);
    }

    /** The steps that prices must have. */
    public TickSizes tickSizes() {
        return new TickSizes(tickSize(), grid);
    }

    /** The same instrument with other symbols for itself and for its base asset. */
    public InstrumentDefinition named(String newSymbol, String baseSymbol) {
        return new InstrumentDefinition(
                id,
                newSymbol,
                new AssetDefinition(baseSymbol, base.decimals()),
                quote,
                lotBaseUnits,
                tickQuoteUnits,
                ticks,
                grid);
    }

    /** The same instrument after a change of symbol, which may concern it, its base asset, both or neither. */
    public InstrumentDefinition after(CorporateAction change) {
        String next = change.terms().symbol();
        boolean ofBase = change.renamesAsset() && base.symbol().equals(change.formerSymbol());
        return named(change.instrument() == id ? next : symbol, ofBase ? next : base.symbol());
    }

    /** The size of one lot in units of the base asset. */
    public BigDecimal lotSize() {
        return plain(BigDecimal.valueOf(lotBaseUnits, base.decimals()));
    }

    /** The size of one tick: quote asset for one unit of the base asset, rounded to 34 digits if necessary. */
    public BigDecimal tickSize() {
        // Each published price needs it, and a division to 34 digits takes microseconds. Most quotients are short.
        if (lotBaseUnits <= Long.MAX_VALUE / ticks.divisor()) {
            long divisor = lotBaseUnits * ticks.divisor();
            int scale = quote.decimals() - base.decimals();
            for (long units = tickQuoteUnits; units <= Long.MAX_VALUE / 10; units *= 10, scale++) {
                if (units % divisor == 0) {
                    return plain(BigDecimal.valueOf(units / divisor, scale));
                }
            }
        }
        return plain(BigDecimal.valueOf(tickQuoteUnits, quote.decimals())
                .divide(lotSize().multiply(BigDecimal.valueOf(ticks.divisor())), MathContext.DECIMAL128));
    }

    /** Converts a price in ticks to a decimal. */
    public String price(long count) {
        return tickSize().multiply(BigDecimal.valueOf(count)).toPlainString();
    }

    /** Converts a quantity in lots to a decimal. */
    public String quantity(long lots) {
        return lotSize().multiply(BigDecimal.valueOf(lots)).toPlainString();
    }

    /** Converts ticks x lots to an amount of the quote asset, rounded half to even to its smallest unit. */
    public String amount(BigInteger ticksLots) {
        return new BigDecimal(ticksLots.multiply(BigInteger.valueOf(tickQuoteUnits)), quote.decimals())
                .divide(BigDecimal.valueOf(ticks.divisor()), java.math.RoundingMode.HALF_EVEN)
                .toPlainString();
    }

    /**
     * The volume-weighted average price, with 6 more digits than a price, rounded half to even.
     *
     * @param ticksLots turnover in ticks x lots
     * @param lots volume
     */
    public String average(BigInteger ticksLots, long lots) {
        BigDecimal tick = tickSize();
        int scale = tick.scale() + VWAP_DIGITS;
        return tick.multiply(new BigDecimal(ticksLots))
                .divide(BigDecimal.valueOf(lots), scale, java.math.RoundingMode.HALF_EVEN)
                .toPlainString();
    }

    static BigDecimal plain(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
    }
}
