package dev.bourse.exchange.risk;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.market.arithmetic.FairShare;

/**
 * Divides a table among its users, so that none of them can crowd out the others. A <em>holder</em> is a firm with all
 * its accounts, or an account without a firm.
 *
 * <p>Fixed shares would be tiny, because most accounts use nothing. So a holder may have a fraction of what is still
 * free, as the ports of a network switch do with its buffer. The fuller the table, the smaller the share. The last
 * eighth is a reserve for holders with fewer than {@value #FEW} entries.
 */
public final class Shares {
    /** A holder with fewer entries may use the reserve. */
    public static final int FEW = FairShare.FEW;

    /** An account may have an eighth of the free space. Alone, it can fill a tenth of the table. */
    public static final int OF_ACCOUNT = 8;
    /** A firm may have half of the free space. Alone, it can fill 29 percent of the table. */
    public static final int OF_FIRM = 2;
    /** For entries that expire within seconds: a holder may have as much as is free. Alone, it can fill 44 percent. */
    public static final int OF_RATE = 1;
    /** A limit that an operator has set replaces the share, but does not open the reserve. */
    public static final int GRANTED = 0;

    private Shares() {}

    /**
     * Returns whether a holder may add an entry to a table.
     *
     * @param held entries of the holder
     * @param used entries of all holders
     * @param divisor one of the constants, such as {@link #OF_ACCOUNT}
     */
    public static boolean admits(long held, long used, long capacity, int divisor) {
        return FairShare.admits(held, used, capacity, divisor);
    }

    /** Returns CAPACITY if the table is full, SHARE_USED if it has no room for this holder, otherwise NULL_VAL. */
    public static RejectReason check(long held, long used, long capacity, int divisor) {
        if (admits(held, used, capacity, divisor)) {
            return RejectReason.NULL_VAL;
        }
        return used >= capacity ? RejectReason.CAPACITY : RejectReason.SHARE_USED;
    }

    /**
     * Like {@link #check(long, long, long, int)}, for the holder of an account.
     *
     * @param account the address of the account
     * @param counter the word of the {@link Ledger} that counts the holder's entries in this table
     */
    public static RejectReason check(Accounts accounts, int account, int counter, int used, int capacity) {
        int holder = accounts.holder(account);
        return check(
                accounts.ledger().get(holder + counter),
                used,
                capacity,
                accounts.isFirm(holder) ? OF_FIRM : OF_ACCOUNT);
    }
}
