package dev.bourse.cli.strategy;

import java.math.BigDecimal;

/** The prices and the volume of a bar, or of a part of one. */
public record BarPrices(BigDecimal open, BigDecimal high, BigDecimal low, BigDecimal close, BigDecimal volume) {
    BarPrices then(BarPrices later) {
        return new BarPrices(open, high.max(later.high), low.min(later.low), later.close, volume.add(later.volume));
    }

    void write(StrategyEvents events, String symbol, long start, long end) {
        events.begin("bar").text(symbol).whole(start).whole(end);
        events.number(open)
                .number(high)
                .number(low)
                .number(close)
                .number(volume)
                .end();
    }
}
