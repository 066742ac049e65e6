package dev.bourse.exchange.core.table;

import dev.bourse.exchange.account.Money;

/**
 * The shares of one asset that an account owes, its open short sales of them, and its open buys that cover them.
 * Amounts are in the quote units of the instrument in which the position began. Reusable object.
 *
 * <p>A short sale holds its whole quantity like any sell, which takes the available balance below zero. So the account
 * owes what would still be missing if its open short sales were cancelled.
 */
@SuppressWarnings("NullAway.Init") // Margins sets the references whenever it uses the object again.
public final class ShortPosition {

    public ShortAccount owner;
    public Collateral collateral;
    public CoreInstrument instrument;

    /** The address of the account's balance in the base asset. */
    public int balance;

    /** The place among the positions of the instrument. */
    public int index;

    /** The base units that the account owes. */
    public long units;

    /** Their value at the last mark, plus the value of later sales. */
    public long value;

    /** The open lots of short sales, and their value. */
    public long saleLots;

    public long saleValue;

    /** The lots that open buys cover, and what these buys may take from the collateral. */
    public long coverLots;

    public long coverCredit;

    /** The amounts that this position currently contributes to the sums of its {@link Collateral}. */
    public long countedOrderValue;

    public long countedRequired;

    /** Flags for the work that is left to do at the end of the command. */
    public boolean changed;

    public boolean markDue;
    public boolean adjusted;

    /** Returns the lots that it takes to cover the position. */
    public long lots() {
        return Math.ceilDiv(units, instrument.lotBaseUnits);
    }

    public boolean isEmpty() {
        return (units | saleLots | coverLots) == 0;
    }

    /** Returns the collateral that the position and its open orders need. */
    public long required(long orderValue) {
        long ofPosition = withMargin(value);
        long credit = coverLots <= lots() ? coverCredit : Money.share(coverCredit, lots(), coverLots);
        return ofPosition - Math.min(ofPosition, credit) + margin(orderValue);
    }

    /** Returns the part of the value of open short sales for which the account has no shares. */
    public static long orderValue(long saleValue, long saleUnits, long available) {
        return saleUnits == 0 ? 0 : Money.share(saleValue, Math.clamp(-available, 0, saleUnits), saleUnits);
    }

    /** Returns the margin that an account adds to the proceeds of a short sale: half of them, rounded up. */
    public static long margin(long value) {
        return Math.ceilDiv(value, 2);
    }

    public static long withMargin(long value) {
        return value + margin(value);
    }
}
