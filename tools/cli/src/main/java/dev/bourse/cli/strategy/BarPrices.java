package dev.bourse.cli.strategy;

import dev.bourse.market.bar.Bar;
import java.math.BigDecimal;

/** The prices and the volume of a bar, or of a part of one. */
public record BarPrices(Bar.Prices prices, BigDecimal volume) {
    BarPrices then(BarPrices later) {
        return new BarPrices(prices.followedBy(later.prices), volume.add(later.volume));
    }

    void write(StrategyEvents events, String symbol, long start, long end) {
        events.begin("bar").text(symbol).whole(start).whole(end);
        events.number(prices.open())
                .number(prices.high())
                .number(prices.low())
                .number(prices.close())
                .number(volume)
                .end();
    }
}
