package dev.bourse.market.instrument;

import java.io.Serializable;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * An instrument as listed on the exchange. It is a value in a map of the cluster, so every member needs this class.
 *
 * @param id id of the instrument on the exchange
 * @param symbol symbol of the instrument
 * @param baseDecimals decimals of the base asset
 * @param quoteDecimals decimals of the quote asset
 * @param lotBaseUnits smallest units of the base asset in one lot
 * @param tickQuoteUnits price step of one lot, in smallest units of the quote asset
 */
public record ExchangeListing(
        int id, String symbol, int baseDecimals, int quoteDecimals, long lotBaseUnits, long tickQuoteUnits)
        implements Serializable {

    /** One lot in whole units of the base asset. */
    public BigDecimal lotSize() {
        return plain(BigDecimal.valueOf(lotBaseUnits, baseDecimals));
    }

    /** The price step of a whole unit of the base asset. Empty if it is not a finite decimal. */
    public Optional<BigDecimal> tickSize() {
        try {
            return Optional.of(plain(BigDecimal.valueOf(tickQuoteUnits, quoteDecimals)
                    .divide(BigDecimal.valueOf(lotBaseUnits, baseDecimals))));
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
        BigDecimal tick = tickSize().orElse(BigDecimal.ZERO);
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
