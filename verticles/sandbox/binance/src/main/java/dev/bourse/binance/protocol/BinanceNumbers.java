package dev.bourse.binance.protocol;

import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.Step;
import java.math.BigDecimal;

/** Writes numbers as Binance does: decimals as texts with eight places, and times in milliseconds. */
public final class BinanceNumbers {
    public static final int PLACES = 8;
    public static final String ZERO = "0.00000000";

    private BinanceNumbers() {}

    /** Never rounds, so a finer number has more places. */
    public static String decimal(BigDecimal number) {
        return number.setScale(Math.max(PLACES, number.stripTrailingZeros().scale()))
                .toPlainString();
    }

    public static String decimal(Step step, long count) {
        return decimal(step.times(count));
    }

    public static String decimal(Asset asset, long units) {
        return decimal(asset.step(), units);
    }

    public static long millis(long micros) {
        return Math.floorDiv(micros, 1_000);
    }
}
