package dev.bourse.exchange.core.table;

import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.Shares;
import dev.bourse.market.snapshot.Snapshot;

/**
 * Decides which ids a table of {@link ClientIds} must remember, whatever other accounts send: all <em>young</em> ones,
 * and the <em>latest</em> ones of each account. To keep this promise with bounded memory, it limits the new ids of a
 * period, with a {@linkplain Shares share} for each holder. Not thread-safe.
 *
 * <p>An id is young in its own period and in a number of further ones. Only periods with a new id count, so neither an
 * outage nor a jump of the clock uses up the time in which a client can repeat a command.
 */
public final class Retention {
    /** How many of an account's latest orders, and of its latest transfers, are remembered indefinitely. */
    public static final int LATEST = 10;
    /** The length of a period for references, in seconds. */
    static final int MINUTE = 60;
    /** The maximum number of new references of a table in a minute. */
    static final int REFERENCES_PER_MINUTE = 100_000;

    /** In the record of an account: the number of all ids that it ever added. */
    private static final int SERIAL = 0;
    /** In the record of a holder. High half: a period. Low half: the ids that the holder added in it. */
    private static final int RATE = 1;

    private final OutputNumbering numbering;
    private final Ledger ledger;
    private final int word;
    private final long periodMicros;
    private final int latest;
    /** The ids of the last periods. The index is the period modulo the length. */
    private final int[] added = new int[Integer.highestOneBit(Capacities.MAX_ID_SECONDS) * 2];

    private int periods = 1;
    private int period;
    private long periodEnd;
    private long young;
    /** The number of ids that are among the latest of their accounts. */
    private long latestOfAll;

    /**
     * Creates the rules of one table.
     *
     * @param word the first of two words in the records of accounts
     * @param latest the number of an account's latest ids that are remembered indefinitely
     */
    public Retention(OutputNumbering numbering, Ledger ledger, int word, int periodSeconds, int latest) {
        this.numbering = numbering;
        this.ledger = ledger;
        this.word = word;
        this.latest = latest;
        periodMicros = periodSeconds * 1_000_000L;
    }

    /** Sets the number of whole periods for which an id is young. */
    public void setPeriods(int count) {
        periods = count;
        young = 0;
        for (int age = 0; age <= periods; age++) {
            young += added[slot(period - age)];
        }
    }

    /** Returns whether the account at this address may add an id now. The capacity is in ids per period. */
    boolean admits(int account, int capacity) {
        if (numbering.timestamp >= periodEnd) {
            return true;
        }
        return Shares.admits(ofHolder(ledger.holder(account)), added[slot(period)], capacity, Shares.OF_RATE);
    }

    /** Counts a new id in the current {@link #period}, and returns its serial number in the account. */
    int add(int accountId) {
        if (numbering.timestamp >= periodEnd) {
            periodEnd = (numbering.timestamp / periodMicros + 1) * periodMicros;
            added[slot(++period)] = 0;
            setPeriods(periods);
        }
        added[slot(period)]++;
        young++;
        int account = ledger.account(accountId);
        int holder = ledger.holder(account);
        ledger.set(holder + word + RATE, ((long) period << Integer.SIZE) | (ofHolder(holder) + 1L));
        long serial = ledger.get(account + word + SERIAL) + 1;
        ledger.set(account + word + SERIAL, serial);
        latestOfAll += serial <= latest ? 1 : 0;
        return (int) serial;
    }

    /** Returns the number of the current period. */
    int period() {
        return period;
    }

    /** Returns whether an id must still be remembered. */
    boolean keeps(int accountId, int serial, int periodOfId) {
        return period - periodOfId <= periods || Integer.toUnsignedLong(serial(accountId) - serial) < latest;
    }

    /** Returns the serial number of the account's newest id. */
    int serial(int accountId) {
        return (int) ledger.get(ledger.account(accountId) + word + SERIAL);
    }

    /** Returns an upper bound of the number of ids that must be remembered. */
    long kept() {
        return young + latestOfAll;
    }

    void transfer(Snapshot snapshot) {
        periods = snapshot.integer("periods of an id", periods, 1, Capacities.MAX_ID_SECONDS);
        period = snapshot.integer("period", period);
        periodEnd = snapshot.number("end of the period", periodEnd);
        latestOfAll = snapshot.number("latest ids", latestOfAll);
        snapshot.integers("ids of a period", added, 0, added.length);
        setPeriods(periods);
    }

    private int ofHolder(int holder) {
        long rate = ledger.get(holder + word + RATE);
        return (int) (rate >>> Integer.SIZE) == period ? (int) rate : 0;
    }

    private int slot(int number) {
        return number & (added.length - 1);
    }
}
