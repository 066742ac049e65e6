package dev.bourse.exchange.risk;

import dev.bourse.exchange.account.Ledger;
import java.util.BitSet;

/**
 * The exposure of an account in an instrument: the lots in open buy and sell orders, the lots traded today, and the
 * addresses of its two balances. An order therefore needs only one lookup.
 *
 * <p>The exposure is in a holding of the account. This is the holding of the instrument's base asset, or a separate one
 * if another instrument already uses that. The exposure is created with the account's first order in the instrument.
 * Not thread-safe.
 */
public final class Exposures {
    /** Means that there is no exposure. All of its values are 0. */
    public static final int NONE = Ledger.NONE;

    private static final int OPEN_BUY = Ledger.EXPOSURE;
    private static final int OPEN_SELL = Ledger.EXPOSURE + 1;
    private static final int TRADED = Ledger.EXPOSURE + 2;
    private static final int BALANCES = Ledger.EXPOSURE + 3;
    /** High half: the number of open orders. Low half: the exposure of the account's firm. */
    private static final int OF_FIRM = Ledger.EXPOSURE + 4;

    private final Ledger ledger;

    /** Creates the exposures in the records of a ledger. */
    public Exposures(Ledger ledger) {
        this.ledger = ledger;
    }

    /**
     * Returns the exposure of an account in an instrument, or {@link #NONE} before its first order.
     *
     * @param holding the instrument's part of the keys of its holdings
     */
    public int find(int accountId, int holding) {
        int exposure = ledger.holding(key(accountId, holding));
        return ledger.get(exposure + BALANCES) == 0 ? NONE : exposure;
    }

    /**
     * Creates the exposure of an account in an instrument, with the addresses of its balances and of its firm's
     * exposure.
     */
    public int add(int accountId, int holding, int baseBalance, int quoteBalance, int ofFirm) {
        int exposure = ledger.findOrAddHolding(key(accountId, holding));
        ledger.set(exposure + BALANCES, ((long) baseBalance << Integer.SIZE) | quoteBalance);
        ledger.set(exposure + OF_FIRM, ((long) openOrders(exposure) << Integer.SIZE) | ofFirm);
        return exposure;
    }

    /** Returns the address of the exposure of the account's firm, or {@link #NONE} if it has no firm. */
    public int ofFirm(int exposure) {
        return (int) ledger.get(exposure + OF_FIRM);
    }

    /** Returns the address of the account's balance in the base asset. */
    public int baseBalance(int exposure) {
        return (int) (ledger.get(exposure + BALANCES) >>> Integer.SIZE);
    }

    /** Returns the address of the account's balance in the quote asset. */
    public int quoteBalance(int exposure) {
        return (int) ledger.get(exposure + BALANCES);
    }

    /** Returns the probable exposure of an account in an instrument, or {@link #NONE}. Only reads the index. */
    public int guess(int accountId, int holding) {
        return ledger.guessHolding(key(accountId, holding));
    }

    /** Reads the index bucket that {@link #find} needs to load it into the CPU cache. The result has no meaning. */
    public long readAhead(int accountId, int holding) {
        return ledger.readIndexAhead(key(accountId, holding));
    }

    /** Returns the number of open orders. */
    public int openOrders(int exposure) {
        return (int) (ledger.get(exposure + OF_FIRM) >>> Integer.SIZE);
    }

    /** Changes the number of open orders of an account and of its firm. */
    public void addOrders(int exposure, long orders) {
        ledger.add(exposure + OF_FIRM, orders << Integer.SIZE);
        int sum = ofFirm(exposure);
        if (sum != NONE) {
            ledger.add(sum + OF_FIRM, orders << Integer.SIZE);
        }
    }

    /** Returns the lots in open buy orders. */
    public long openBuy(int exposure) {
        return ledger.get(exposure + OPEN_BUY);
    }

    /** Returns the lots in open sell orders. */
    public long openSell(int exposure) {
        return ledger.get(exposure + OPEN_SELL);
    }

    /** Returns the lots bought and sold today. */
    public long traded(int exposure) {
        return ledger.get(exposure + TRADED);
    }

    /** Adds lots of open orders for an account and its firm, or removes them if the number is negative. */
    public void addOpen(int exposure, boolean buy, long lots) {
        ledger.add(exposure + (buy ? OPEN_BUY : OPEN_SELL), lots);
        int sum = ofFirm(exposure);
        if (sum != NONE) {
            ledger.add(sum + (buy ? OPEN_BUY : OPEN_SELL), lots);
        }
    }

    /** Moves lots from open to traded. */
    public void trade(int exposure, boolean buy, long lots) {
        ledger.add(exposure + (buy ? OPEN_BUY : OPEN_SELL), -lots);
        ledger.add(exposure + TRADED, lots);
    }

    /** Adds lots that another account has traded. */
    public void addTraded(int exposure, long lots) {
        ledger.add(exposure + TRADED, lots);
    }

    /** Resets the lots traded today in some instruments. The set contains the {@link #number} of their holdings. */
    public void endDay(BitSet holdings) {
        ledger.setInHoldings(TRADED, 0, key -> holdings.get(number((int) key)));
    }

    /** Converts an instrument's part of the keys of its holdings into a number from 0 to 131,071. */
    public static int number(int holding) {
        return (holding & 0xFFFF) | (holding < 0 ? 0x1_0000 : 0);
    }

    private static long key(int accountId, int holding) {
        return ((long) accountId << Integer.SIZE) | (holding & 0xFFFF_FFFFL);
    }
}
