package dev.bourse.market.instrument;

import java.io.Serializable;
import java.math.BigDecimal;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An instrument as listed on the exchange. It is a value in a map of the cluster, so every member needs this class.
 *
 * @param id id of the instrument on the exchange
 * @param symbol symbol of the instrument
 * @param baseDecimals decimals of the base asset
 * @param quoteDecimals decimals of the quote asset
 * @param lotBaseUnits smallest units of the base asset in one lot
 * @param tickQuoteUnits price step of one lot, in smallest units of the quote asset, times the divisor
 * @param tickDivisors the divisors, by the number of the first output to which each applies. The default is 1
 */
public record ExchangeListing(
        int id,
        String symbol,
        int baseDecimals,
        int quoteDecimals,
        long lotBaseUnits,
        long tickQuoteUnits,
        NavigableMap<Long, Integer> tickDivisors)
        implements Serializable {
    /** Values stored by release 0.2.0 have no divisors. */
    public ExchangeListing {
        tickDivisors = new TreeMap<>(Objects.requireNonNullElse(tickDivisors, Map.<Long, Integer>of()));
    }

    /** An instrument whose tick has no divisor. */
    public ExchangeListing(
            int id, String symbol, int baseDecimals, int quoteDecimals, long lotBaseUnits, long tickQuoteUnits) {
        this(id, symbol, baseDecimals, quoteDecimals, lotBaseUnits, tickQuoteUnits, new TreeMap<>());
    }

    /**
     * A copy in which a divisor applies from an output on, and later divisors are dropped. Output 0 means the listing.
     */
    public ExchangeListing withDivisor(long output, int divisor) {
        ExchangeListing changed = new ExchangeListing(
                id,
                symbol,
                baseDecimals,
                quoteDecimals,
                lotBaseUnits,
                tickQuoteUnits,
                tickDivisors.headMap(output, false));
        if (divisor != changed.divisorAt(output)) {
            changed.tickDivisors.put(output, divisor);
        }
        return changed;
    }

    /** This instrument with another symbol. */
    public ExchangeListing named(String next) {
        return new ExchangeListing(id, next, baseDecimals, quoteDecimals, lotBaseUnits, tickQuoteUnits, tickDivisors);
    }

    /** The divisor that applies to an output. */
    public int divisorAt(long output) {
        Map.Entry<Long, Integer> latest = tickDivisors.floorEntry(output);
        return latest == null ? 1 : latest.getValue();
    }

    /** One lot in whole units of the base asset. */
    public BigDecimal lotSize() {
        return plain(BigDecimal.valueOf(lotBaseUnits, baseDecimals));
    }

    /** The price of one tick in an output, for a whole unit of the base asset. Empty if it is not a finite decimal. */
    public Optional<BigDecimal> tickSize(long output) {
        try {
            return Optional.of(plain(BigDecimal.valueOf(tickQuoteUnits, quoteDecimals)
                    .divide(lotSize().multiply(BigDecimal.valueOf(divisorAt(output))))));
        } catch (ArithmeticException periodic) {
            return Optional.empty();
        }
    }

    /**
     * The instrument to add to the analysis if the symbol is unknown. Empty if the analysis does not support its
     * symbol, tick size or lot size.
     */
    public Optional<InstrumentDraft> draft() {
        BigDecimal lot = lotSize();
        BigDecimal tick = tickSize(0).orElse(BigDecimal.ZERO);
        if (tick.signum() == 0 || tick.scale() > Decimals.MAX_DECIMALS || lot.scale() > Decimals.MAX_DECIMALS) {
            return Optional.empty();
        }
        try {
            return Optional.of(new InstrumentDraft(
                    symbol,
                    tick.scale(),
                    lot.scale(),
                    tick.unscaledValue().longValueExact(),
                    lot.unscaledValue().longValueExact(),
                    0));
        } catch (ArithmeticException | IllegalArgumentException unfit) {
            return Optional.empty();
        }
    }

    private static BigDecimal plain(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
    }
}
