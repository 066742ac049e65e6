package dev.bourse.exchange.account;

import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.TransferType;

/**
 * The accounts, with their verification state, kill switch and number of open orders. Account 0 belongs to the
 * exchange. It receives the fees, can withdraw and never trades. The number of a closed account is not used again.
 *
 * <p>A <em>firm</em> has a number and a record like an account, but never trades. Its record has the sums of its
 * accounts, so the same risk rules apply to both.
 *
 * <p>{@link #find} returns the address of an account in the {@link Ledger}, which the other methods take. Not
 * thread-safe.
 */
public final class Accounts {
    /** The account of the exchange. */
    public static final int EXCHANGE = 0;

    /** The core assigns numbers from this one on to firms and their accounts. */
    public static final int FIRST_OF_FIRMS = 2_000_000;

    private static final long KYC_MASK = 0xFF;
    private static final long OPEN = 1L << 8;
    private static final long KILLED = 1L << 9;
    private static final long CLOSED = 1L << 10;
    private static final long IS_FIRM = 1L << 11;
    private static final long IN_FIRM = 1L << 12;
    private static final long BLOCK = 1L << 13;
    private static final long STATUS_MASK = 0xFFFF;
    private static final int ASSET_SHIFT = 16;
    private static final long ASSET_MASK = 0xFFFFL << ASSET_SHIFT;
    private static final long LOW = 0xFFFF_FFFFL;

    /** This flag is in the status word, above the bits of the account number. */
    private static final long BORROWER = 1L << 62;
    /** This one too. */
    private static final long EXEMPT = 1L << 61;
    // One word packs the counts of open deposits, open withdrawals and pending give-ups, and the freeze flag.
    private static final int WITHDRAWALS_SHIFT = 16;
    private static final long OPEN_TRANSFERS_MASK = 0xFFFF;
    private static final long FROZEN = 1L << 48;
    private static final int GIVE_UPS_SHIFT = 32;
    /** Status of an account without a firm that can trade. */
    private static final long MAY_TRADE = OPEN | Kyc.VERIFIED.value();

    private final Ledger ledger = new Ledger();

    /** Creates the account of the exchange. */
    public Accounts() {
        setStatus(ledger.addAccount(EXCHANGE), MAY_TRADE);
    }

    /** Returns the records of the accounts, which also contain the balances and the counters of the risk rules. */
    public Ledger ledger() {
        return ledger;
    }

    /** Returns the address of an account, or {@link Ledger#NONE} if there never was one. Accepts any number. */
    public int find(int accountId) {
        return ledger.account(accountId);
    }

    /** Returns the number of an account. */
    public int accountId(int account) {
        return (int) (ledger.get(account + Ledger.STATUS) >>> Integer.SIZE) & Ledger.MAX_ACCOUNT_ID;
    }

    /** Returns whether the account is open. */
    public boolean isOpen(int account) {
        return (status(account) & OPEN) != 0;
    }

    /** Returns why an account cannot receive money, or {@link RejectReason#NULL_VAL} if it can. */
    public RejectReason checkDeposit(int account) {
        return isFirm(account) ? RejectReason.ACCOUNT_IS_FIRM : checkOpen(account);
    }

    /** Returns why this is not an open account or firm, or {@link RejectReason#NULL_VAL} if it is one. */
    public RejectReason checkOpen(int account) {
        long status = status(account);
        if ((status & OPEN) != 0) {
            return RejectReason.NULL_VAL;
        }
        return (status & CLOSED) != 0 ? RejectReason.ACCOUNT_CLOSED : RejectReason.UNKNOWN_ACCOUNT;
    }

    /** Returns why an account cannot withdraw, or {@link RejectReason#NULL_VAL} if it can. */
    public RejectReason checkWithdrawal(int account) {
        RejectReason notVerified = checkVerified(account);
        if (notVerified != RejectReason.NULL_VAL) {
            return notVerified;
        }
        if (isKilled(account)) {
            return RejectReason.ACCOUNT_KILLED;
        }
        return isKilled(firm(account)) ? RejectReason.FIRM_KILLED : RejectReason.NULL_VAL;
    }

    /** Returns why this is not an open and verified account, or {@link RejectReason#NULL_VAL} if it is one. */
    public RejectReason checkVerified(int account) {
        RejectReason notOpen = checkDeposit(account);
        if (notOpen != RejectReason.NULL_VAL) {
            return notOpen;
        }
        boolean verified = (status(account) & KYC_MASK) == Kyc.VERIFIED.value();
        return verified ? RejectReason.NULL_VAL : RejectReason.ACCOUNT_NOT_VERIFIED;
    }

    /** Returns why an account cannot trade, or {@link RejectReason#NULL_VAL} if it can. */
    public RejectReason checkTrading(int account, int accountId) {
        return status(account) == MAY_TRADE && accountId != EXCHANGE
                ? RejectReason.NULL_VAL
                : tradingRejection(account, accountId);
    }

    /** Returns why an account with this number cannot be opened, or {@link RejectReason#NULL_VAL} if it can. */
    public RejectReason checkNew(int accountId) {
        if (accountId <= EXCHANGE || accountId > Ledger.MAX_ACCOUNT_ID) {
            return RejectReason.ACCOUNT_ID_OUT_OF_RANGE;
        }
        return find(accountId) == Ledger.NONE && !ledger.isForgotten(accountId)
                ? RejectReason.NULL_VAL
                : RejectReason.ACCOUNT_EXISTS;
    }

    /**
     * Opens an account. Once the number of records has reached the capacity, those of abandoned accounts are reused.
     */
    public void open(int accountId, int capacity) {
        setStatus(ledger.addAccount(accountId, capacity), OPEN | Kyc.NONE.value());
    }

    /** Creates a firm. */
    public void openFirm(int firmId, int capacity) {
        setStatus(ledger.addAccount(firmId, capacity), OPEN | IS_FIRM);
    }

    /** Adds a new account to a firm, for ever. */
    public void join(int account, int firm, boolean block) {
        setStatus(account, status(account) | IN_FIRM | (block ? BLOCK : 0));
        ledger.set(account + Ledger.FIRM, firm);
        ledger.set(account + Ledger.NEXT_OF_FIRM, nextOfFirm(firm));
        ledger.set(firm + Ledger.NEXT_OF_FIRM, account);
        ledger.add(firm + Ledger.FIRM_ACCOUNTS, 1);
    }

    /** Returns whether the record is that of a firm. */
    public boolean isFirm(int account) {
        return (status(account) & IS_FIRM) != 0;
    }

    /** Returns whether the account trades for others, and allocates its trades to them. */
    public boolean isBlock(int account) {
        return (status(account) & BLOCK) != 0;
    }

    /** Returns the address of the account's firm, or {@link Ledger#NONE}. */
    public int firm(int account) {
        return (int) ledger.get(account + Ledger.FIRM);
    }

    /** Returns the number of the firm of an account that exists, or 0 if it has none. */
    public int firmIdOf(int accountId) {
        int firm = firm(find(accountId));
        return firm == Ledger.NONE ? 0 : accountId(firm);
    }

    /** Returns the record in which an account's use of the shared tables is counted: its firm's, or else its own. */
    public int holder(int account) {
        return ledger.holder(account);
    }

    /** Returns the number of accounts of a firm, including closed ones. */
    public int accountsOf(int firm) {
        return (int) ledger.get(firm + Ledger.FIRM_ACCOUNTS);
    }

    /**
     * Iterates a firm's accounts. Given the firm, returns its newest account. Given an account, returns the next older
     * one, or {@link Ledger#NONE} at the end.
     */
    public int nextOfFirm(int account) {
        return (int) ledger.get(account + Ledger.NEXT_OF_FIRM);
    }

    /** Returns whether a firm may open another account. */
    public boolean hasRoom(int firm) {
        return accountsOf(firm) < maxAccounts(firm);
    }

    /** Returns the maximum number of accounts of a firm, including closed ones. */
    public int maxAccounts(int firm) {
        return (int) ledger.get(firm + Ledger.MAX_FIRM_ACCOUNTS);
    }

    /** Sets the maximum number of accounts of a firm. */
    public void setMaxAccounts(int firm, int max) {
        ledger.set(firm + Ledger.MAX_FIRM_ACCOUNTS, max);
    }

    /**
     * Closes an account. One that never had a balance is <em>abandoned</em> and no longer counts for the capacity, so
     * that unused registrations cannot fill the exchange.
     */
    public void close(int account) {
        if (!hadBalance(account)
                && accountId(account) < FIRST_OF_FIRMS
                && firm(account) == Ledger.NONE
                && ledger.get(account + Ledger.TIMERS) == 0) {
            ledger.abandon(account);
        }
        setStatus(account, CLOSED | (status(account) & (KYC_MASK | BLOCK)));
    }

    /** Returns the verification state. */
    public Kyc kyc(int account) {
        return Kyc.get((short) (status(account) & KYC_MASK));
    }

    /** Returns the number of the output that last set the verification state, or 0 if none has. */
    public long kycChange(int account) {
        return ledger.get(account + Ledger.KYC_CHANGE);
    }

    /** Sets the verification state, and the number of the output that reports it. */
    public void setKyc(int account, Kyc kyc, long outputNumber) {
        setStatus(account, (status(account) & ~KYC_MASK) | kyc.value());
        ledger.set(account + Ledger.KYC_CHANGE, outputNumber);
    }

    /** Returns the number of transfers and give-ups that have no final state yet. */
    public int openTransfers(int account) {
        return openTransfers(account, TransferType.DEPOSIT)
                + openTransfers(account, TransferType.WITHDRAWAL)
                + openGiveUps(account);
    }

    /** Returns the number of give-ups that wait for the other firm. */
    public int openGiveUps(int account) {
        return (int) ((ledger.get(account + Ledger.TRANSFERS) >>> GIVE_UPS_SHIFT) & OPEN_TRANSFERS_MASK);
    }

    /** Changes the number of give-ups that wait for the other firm. */
    public void addOpenGiveUps(int account, long change) {
        ledger.add(account + Ledger.TRANSFERS, change << GIVE_UPS_SHIFT);
    }

    /** Returns the number of open transfers in one direction. */
    public int openTransfers(int account, TransferType type) {
        return (int) ((ledger.get(account + Ledger.TRANSFERS) >>> shift(type)) & OPEN_TRANSFERS_MASK);
    }

    /** Changes the number of open transfers in one direction. */
    public void addOpenTransfers(int account, TransferType type, long change) {
        ledger.add(account + Ledger.TRANSFERS, change << shift(type));
    }

    private static int shift(TransferType type) {
        return type == TransferType.WITHDRAWAL ? WITHDRAWALS_SHIFT : 0;
    }

    /** Returns whether withdrawals are frozen for this account or firm itself. A wider freeze does not count. */
    public boolean isFrozen(int account) {
        return (ledger.get(account + Ledger.TRANSFERS) & FROZEN) != 0;
    }

    /** Freezes or releases the withdrawals of an account or a firm. */
    public void setFrozen(int account, boolean frozen) {
        int at = account + Ledger.TRANSFERS;
        ledger.set(at, frozen ? ledger.get(at) | FROZEN : ledger.get(at) & ~FROZEN);
    }

    /** Returns whether the kill switch is engaged. */
    public boolean isKilled(int account) {
        return (status(account) & KILLED) != 0;
    }

    /** Engages or releases the kill switch. */
    public void setKilled(int account, boolean killed) {
        setStatus(account, killed ? status(account) | KILLED : status(account) & ~KILLED);
    }

    /** Returns whether an available balance of the account is below zero. */
    public boolean isBorrower(int account) {
        return (ledger.get(account + Ledger.STATUS) & BORROWER) != 0;
    }

    /** Sets the result of {@link #isBorrower}. */
    public void setBorrower(int account, boolean borrower) {
        int at = account + Ledger.STATUS;
        ledger.set(at, borrower ? ledger.get(at) | BORROWER : ledger.get(at) & ~BORROWER);
    }

    /** Returns whether the limits and bounds of instruments leave the account's orders alone. */
    public boolean isExempt(int account) {
        return (ledger.get(account + Ledger.STATUS) & EXEMPT) != 0;
    }

    /** Makes {@link #isExempt} true. */
    public void exempt(int account) {
        ledger.set(account + Ledger.STATUS, ledger.get(account + Ledger.STATUS) | EXEMPT);
    }

    /** Returns the number of open orders. */
    public int openOrders(int account) {
        return (int) (ledger.get(account + Ledger.ORDERS) >>> Integer.SIZE);
    }

    /** Returns the number of the account's newest open order, or -1. */
    public int newestOrder(int account) {
        return (int) ledger.get(account + Ledger.ORDERS) - 1;
    }

    /** Adds an open order, which is now the newest. */
    public void addOrder(int account, int order) {
        int at = account + Ledger.ORDERS;
        ledger.set(at, (ledger.get(at) & ~LOW) + (1L << Integer.SIZE) + order + 1);
        countInFirm(account, 1);
    }

    /** Reduces the number of open orders by one. */
    public void removeOrder(int account) {
        ledger.add(account + Ledger.ORDERS, -1L << Integer.SIZE);
        countInFirm(account, -1);
    }

    private void countInFirm(int account, long orders) {
        int firm = firm(account);
        if (firm != Ledger.NONE) {
            ledger.add(firm + Ledger.ORDERS, orders << Integer.SIZE);
        }
    }

    /** Sets the newest open order, or -1 for none. */
    public void setNewestOrder(int account, int order) {
        int at = account + Ledger.ORDERS;
        ledger.set(at, (ledger.get(at) & ~LOW) | (order + 1));
    }

    /** Returns whether the account ever had a balance. */
    public boolean hadBalance(int account) {
        return ownAsset(account) != 0 && !isFirm(account);
    }

    /** Returns the asset whose balance is in the account's record, or 0 before the first balance. */
    int ownAsset(int account) {
        return (int) ((ledger.get(account + Ledger.STATUS) & ASSET_MASK) >>> ASSET_SHIFT);
    }

    void setOwnAsset(int account, int assetId) {
        ledger.add(account + Ledger.STATUS, (long) assetId << ASSET_SHIFT);
    }

    private RejectReason tradingRejection(int account, int accountId) {
        return accountId == EXCHANGE ? RejectReason.UNKNOWN_ACCOUNT : checkWithdrawal(account);
    }

    private long status(int account) {
        return ledger.get(account + Ledger.STATUS) & STATUS_MASK;
    }

    private void setStatus(int account, long status) {
        int at = account + Ledger.STATUS;
        ledger.set(at, (ledger.get(at) & ~STATUS_MASK) | status);
    }
}
