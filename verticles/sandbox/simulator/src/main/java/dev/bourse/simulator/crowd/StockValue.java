package dev.bourse.simulator.crowd;

import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a stock is worth in ticks, as far as everybody can know it. It moves with the market, the sector, news and steps
 * of its own, and never by a step that could have been foreseen. Orders do not move it.
 */
final class StockValue {
    private static final double LOWEST = 2;
    private static final double HIGHEST = 1e12;
    /** Beyond this factor from where it began, a price is slowly drawn back, so that it stays sensible for years. */
    private static final double FREE_RANGE = 3;

    private static final double DAILY_PULL = 0.02;

    private final Economy economy;
    private final Economy.Factor sector;
    private final double beta;
    private double anchor;
    private double value;
    private double common;
    private @Nullable DoubleSupplier crossRate;
    private double followedRate = 1;

    StockValue(CrowdStock stock, long price, Economy economy) {
        this.economy = economy;
        this.sector = economy.sector(stock.sector());
        this.beta = stock.beta();
        anchor = price;
        value = price;
    }

    /** Makes it follow a rate that begins at 1, in place of the market and the sector. */
    void crossWith(DoubleSupplier rate) {
        crossRate = rate;
    }

    /** The present value as a multiple of the first. */
    double growth() {
        follow();
        return value / anchor;
    }

    /** Takes in what the market and the sector, or the legs of a cross, have done since the last call. */
    void follow() {
        if (crossRate != null) {
            double rate = crossRate.getAsDouble();
            move(rate / followedRate - 1);
            anchor *= rate / followedRate;
            followedRate = rate;
            return;
        }
        double present = economy.common(sector);
        if (present != common) {
            move(beta * (present - common));
            common = present;
        }
    }

    double value() {
        return value;
    }

    /** Changes the value by a share. */
    void move(double share) {
        value = Math.clamp(value * Math.max(0.01, 1 + share), LOWEST, HIGHEST);
    }

    /** Applies a split, a dividend or a finer tick. */
    void rescale(double factor) {
        anchor *= factor;
        value = Math.clamp(value * factor, LOWEST, HIGHEST);
    }

    void endDay() {
        double nearest = Math.clamp(value, anchor / FREE_RANGE, anchor * FREE_RANGE);
        move(StrictMath.pow(nearest / value, DAILY_PULL) - 1);
    }
}
