package dev.bourse.simulator.crowd;

import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a stock is worth in ticks. The <i>belief</i> is what everybody can know. It moves with the market, the sector,
 * news and orders, and never by a step that could have been foreseen. The <i>value</i> is known only to informed
 * traders.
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
    private double belief;
    private double common;
    /** How far the value is above the belief, as a fraction of the belief. */
    private double secret;

    private @Nullable DoubleSupplier crossRate;
    private double followedRate = 1;

    StockValue(CrowdStock stock, long price, Economy economy) {
        this.economy = economy;
        this.sector = economy.sector(stock.sector());
        this.beta = stock.beta();
        anchor = price;
        belief = price;
    }

    /** Makes it follow a rate that begins at 1, in place of the market and the sector. */
    void crossWith(DoubleSupplier rate) {
        crossRate = rate;
    }

    /** The present belief as a multiple of the first. */
    double growth() {
        follow();
        return belief / anchor;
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

    double belief() {
        return belief;
    }

    double secret() {
        return secret;
    }

    /** Changes belief and value by a share. */
    void move(double share) {
        belief = Math.clamp(belief * Math.max(0.01, 1 + share), LOWEST, HIGHEST);
    }

    /**
     * Moves the belief by the information in an order, while the value takes an unseen step. If both steps have the
     * same variance, the belief follows the value without trend or reversal, as in Kyle's model of 1985.
     */
    void learn(double told, double unseen) {
        move(told);
        secret = Math.clamp(secret + unseen - told, -0.5, 0.5);
    }

    /** Applies a split, a dividend or a finer tick. */
    void rescale(double factor) {
        anchor *= factor;
        belief = Math.clamp(belief * factor, LOWEST, HIGHEST);
    }

    void endDay() {
        double nearest = Math.clamp(belief, anchor / FREE_RANGE, anchor * FREE_RANGE);
        move(StrictMath.pow(nearest / belief, DAILY_PULL) - 1);
    }
}
