package dev.bourse.gateway.model;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * An asset that accounts hold.
 *
 * @param id number of the asset at the exchange
 * @param symbol name of the asset
 * @param decimals decimal places of the smallest unit
 */
public record Asset(int id, String symbol, int decimals) {
    /** Converts an amount in smallest units to a decimal number. */
    public String text(long units) {
        return BigDecimal.valueOf(units, decimals).toPlainString();
    }

    /** Converts an amount in smallest units to a decimal number. */
    public String text(BigInteger units) {
        return new BigDecimal(units, decimals).toPlainString();
    }

    /** The smallest unit, which is the step of amounts. */
    public Step step() {
        return new Step(BigDecimal.ONE.movePointLeft(decimals));
    }
}
