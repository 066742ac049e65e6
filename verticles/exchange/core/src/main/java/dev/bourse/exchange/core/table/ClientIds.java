package dev.bourse.exchange.core.table;

import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The ids that accounts chose for their orders or transfers. The table knows the ids of all open orders, and those that
 * its {@link Retention} promises.
 *
 * <p>Each id has an <em>entry</em> with a fixed number. A new id replaces the next one in the ring that may be
 * forgotten, so consecutive ids are next to each other in memory. If too few may be forgotten, the ring grows, a page
 * at a time. Not thread-safe.
 *
 * <p>A busy exchange remembers millions of ids, so an entry has a fingerprint of 64 bits in place of the 36 characters.
 * If an account has a million ids in the table, one in 10^13 new ones is taken for a repetition, and rejected. A real
 * repetition is never missed.
 */
public final class ClientIds {
    /** Default number of ids that a table keeps in addition to those that it must remember. */
    public static final int DEFAULT_KEPT = 100_000;
    /** Means that there is no entry. */
    public static final int NONE = -1;

    private static final int FINGERPRINT = 0;
    /** High half: the number of the account. Low half: the serial number of the id in the account. */
    private static final int ACCOUNT_AND_SERIAL = 1;
    /** The number of the open order plus 1, or {@link #CLOSED}. */
    private static final int ORDER = 2;
    /** High half: the period in which the id was added. Low half: its slot in the index. */
    private static final int PERIOD_AND_SLOT = 3;

    private static final int HEADER = 4;
    private static final int CLOSED = 0;
    private static final long LOW = 0xFFFF_FFFFL;
    private static final int PAGE_BITS = 10;
    private static final int PAGE = 1 << PAGE_BITS;
    /** At least an eighth of the ring's entries can be reused, so finding one takes eight steps on average. */
    private static final int SPARE_SHIFT = 3;

    private final OutputNumbering numbering;
    private final @Nullable Retention retention;
    private final ClientIdIndex index = new ClientIdIndex(this);
    private final int width;
    private final int kept;
    /** For each entry: the header, then the longs of the id and of the owner if the table has them. */
    private long[][] pages = new long[1][];
    /** The first entry that was never used. */
    private int end;
    /** The entry from which the search for one to forget starts. */
    private int oldest;

    private int open;
    /** The hash seed. It changes whenever the number of entries doubles, regardless of this node's reserved memory. */
    private long seed;
    /** The seed with which the index was built. It is not part of the state. */
    private long indexSeed;

    private ClientIds(OutputNumbering numbering, @Nullable Retention retention, int words, int kept) {
        this.numbering = numbering;
        this.retention = retention;
        this.kept = kept;
        width = HEADER + words;
    }

    /** Creates a table without the characters of the ids, which keeps a number of further ids. */
    public static ClientIds ofOrders(OutputNumbering numbering, Retention retention, int kept) {
        return new ClientIds(numbering, retention, 0, kept);
    }

    /** Creates a table with the characters of each id, and {@code more} longs that belong to the owner. */
    static ClientIds ofReferences(OutputNumbering numbering, Retention retention, int more, int kept) {
        return new ClientIds(numbering, retention, ClientId.WORDS + more, kept);
    }

    /** Creates a table with the characters of each id, for entries that stay open for ever. */
    public static ClientIds ofNames(OutputNumbering numbering) {
        return new ClientIds(numbering, null, ClientId.WORDS, 1);
    }

    /** Allocates the memory for this number of ids. The state stays the same. */
    public void reserve(int ids) {
        for (int entry = 0; entry < ids; entry += PAGE) {
            page(entry);
        }
        index.reserve(ids);
    }

    /** Returns the entry of an id, or {@link #NONE}. */
    public int find(ClientId id) {
        id.fingerprint = id.fingerprint();
        id.entry = index.find(id, hash(id.fingerprint, id.account()));
        return id.entry;
    }

    /** Returns whether the account at this address may add an id now. The capacity is in ids per period. */
    public boolean admits(int account, int capacity) {
        return retention == null || (retention.admits(account, capacity) && needed() < ClientIdIndex.MAX_ENTRY / 4 * 3);
    }

    /**
     * Adds the id of an open order and returns its entry. The caller must have looked for the id with {@link #find}
     * just before. The id of an order that has ended keeps its entry, and is remembered as long as a new one.
     */
    public int add(ClientId id, int order) {
        int entry = id.entry == NONE ? add(id) : renew(id.entry);
        set(entry, ORDER, order + 1L);
        open++;
        return entry;
    }

    /**
     * Adds an id without an order and returns its entry. The caller must have looked for the id with {@link #find} just
     * before.
     */
    int add(ClientId id) {
        int entry = room();
        int serial = retention == null ? 0 : retention.add(id.account());
        int period = retention == null ? 0 : retention.period();
        long[] page = pages[entry >>> PAGE_BITS];
        int at = at(entry);
        page[at + FINGERPRINT] = id.fingerprint;
        page[at + ACCOUNT_AND_SERIAL] = pack(id.account(), serial);
        page[at + PERIOD_AND_SLOT] = pack(period, index.add(entry, hash(id.fingerprint, id.account())));
        if (width > HEADER) {
            id.copyTo(page, at + HEADER);
        }
        return entry;
    }

    private int renew(int entry) {
        assert get(entry, ORDER) == CLOSED : "an id has one open order";
        if (retention != null) {
            set(entry, ACCOUNT_AND_SERIAL, pack(account(entry), retention.add(account(entry))));
            set(entry, PERIOD_AND_SLOT, pack(retention.period(), (int) get(entry, PERIOD_AND_SLOT)));
        }
        return entry;
    }

    /** Returns the number of the open order of an entry, or -1. */
    public int order(int entry) {
        return (int) get(entry, ORDER) - 1;
    }

    /** Marks the order of an entry as closed. */
    void close(int entry) {
        assert get(entry, ORDER) != CLOSED : "an entry is closed once";
        set(entry, ORDER, CLOSED);
        open--;
    }

    /** Returns a long of an entry. The longs of the id come first, then those of the owner. */
    long word(int entry, int word) {
        return get(entry, HEADER + word);
    }

    /** Sets a long of an entry that belongs to the owner. */
    void setWord(int entry, int word, long value) {
        set(entry, HEADER + word, value);
    }

    /** Returns the number of entries with an open order. */
    int open() {
        return open;
    }

    /** Returns the number of entries. They are numbered from 0. */
    public int end() {
        return end;
    }

    /** Returns the account of an entry. */
    public int account(int entry) {
        return high(entry, ACCOUNT_AND_SERIAL);
    }

    /** Returns the characters of an entry's id, if the table has them. */
    public String text(int entry) {
        return ClientId.text(pages[entry >>> PAGE_BITS], at(entry) + HEADER);
    }

    /** Copies the id of an entry, if the table has its characters. */
    void copyTo(int entry, ClientId id) {
        id.read(pages[entry >>> PAGE_BITS], at(entry) + HEADER);
        id.setAccount(account(entry));
    }

    boolean matches(int entry, ClientId id) {
        return get(entry, FINGERPRINT) == id.fingerprint && account(entry) == id.account();
    }

    /** Returns the hash of an id for {@link #readAhead} and {@link #guess}. */
    public long hash(ClientId id) {
        return hash(id.fingerprint(), id.account());
    }

    public long hash(int entry) {
        return hash(get(entry, FINGERPRINT), account(entry));
    }

    /** The seed is unknown outside the exchange, so that no client can choose many ids with the same hash. */
    private long hash(long fingerprint, int account) {
        return ClientId.mix(fingerprint ^ indexSeed, (2L * account + 1) * 0x9E37_79B9_7F4A_7C15L);
    }

    /** Reads the bucket of an id to load it into the CPU cache. The result has no meaning. */
    public long readAhead(long hash) {
        return index.readAhead(hash);
    }

    /** Reads what the next new ids will write or replace. The result has no meaning. */
    public long readRoomAhead(int count) {
        long sum = 0;
        if (retention != null && !mustGrow()) {
            for (int entry = oldest; entry < Math.min(end, oldest + count); entry++) {
                sum += retention.serial(account(entry)) + index.readSlotAhead((int) get(entry, PERIOD_AND_SLOT));
            }
        } else {
            // The next page may not exist yet.
            for (int entry = end; entry < end + count && at(entry) != 0; entry++) {
                sum += get(entry, PERIOD_AND_SLOT);
            }
        }
        return sum;
    }

    /** Returns the most likely order number of an id without reading the id. If there is none, returns any number. */
    public int guess(long hash) {
        return end == 0 ? 0 : Math.max(0, order(index.guess(hash)));
    }

    /** Saves or loads all entries. The index is built again. */
    public void transfer(Snapshot snapshot) {

        if (retention != null) {
            retention.transfer(snapshot);
        }
        seed = snapshot.number("seed", seed);
        end = snapshot.integer("ids", end, 0, ClientIdIndex.MAX_ENTRY);
        oldest = snapshot.integer("oldest id", oldest, 0, end);
        open = snapshot.integer("open ids", open, 0, end);
        for (int entry = 0; entry < end; entry++) {
            long[] page = page(entry);
            int at = at(entry);
            snapshot.numbers("id", page, at, at + PERIOD_AND_SLOT);
            int period = snapshot.integer("period of an id", high(entry, PERIOD_AND_SLOT));
            snapshot.numbers("words of an id", page, at + HEADER, at + width);
            if (snapshot.isLoading()) {
                page[at + PERIOD_AND_SLOT] = pack(period, 0);
            }
        }
        if (snapshot.isLoading()) {
            reindex(end);
        }
    }

    /** Returns an upper bound of the number of entries that cannot be forgotten. */
    private long needed() {
        return open + (retention == null ? 0 : retention.kept());
    }

    private boolean mustGrow() {
        return end - needed() < Math.max(kept, end >> SPARE_SHIFT);
    }

    /** Returns a new entry, or the oldest one that may be forgotten. */
    private int room() {
        if (retention != null && !mustGrow()) {
            return replace(retention);
        }
        if (ClientIdIndex.doublesAt(end)) {
            seed = numbering.timestamp * 0x9E37_79B9_7F4A_7C15L;
        }
        if (end == index.capacity()) {
            reindex(end + 1);
        }
        page(end)[at(end) + ORDER] = CLOSED;
        return end++;
    }

    private int replace(Retention rules) {
        while (true) {
            int entry = oldest;
            oldest = entry + 1 == end ? 0 : entry + 1;
            if (get(entry, ORDER) == CLOSED
                    && !rules.keeps(
                            account(entry), (int) get(entry, ACCOUNT_AND_SERIAL), high(entry, PERIOD_AND_SLOT))) {
                index.remove(entry, (int) get(entry, PERIOD_AND_SLOT));
                return entry;
            }
        }
    }

    /** Returns the page of an entry, and creates it if it is new. */
    private long[] page(int entry) {
        int number = entry >>> PAGE_BITS;
        if (number == pages.length) {
            pages = Arrays.copyOf(pages, 2 * number);
        }
        if (pages[number] == null) {
            pages[number] = new long[PAGE * width];
        }
        return pages[number];
    }

    private void reindex(int entries) {
        indexSeed = seed;
        index.clear(entries);
        for (int entry = 0; entry < end; entry++) {
            set(entry, PERIOD_AND_SLOT, pack(high(entry, PERIOD_AND_SLOT), index.add(entry, hash(entry))));
        }
    }

    private int at(int entry) {
        return (entry & (PAGE - 1)) * width;
    }

    private long get(int entry, int word) {
        return pages[entry >>> PAGE_BITS][at(entry) + word];
    }

    private int high(int entry, int word) {
        return (int) (get(entry, word) >>> Integer.SIZE);
    }

    private void set(int entry, int word, long value) {
        pages[entry >>> PAGE_BITS][at(entry) + word] = value;
    }

    private static long pack(int high, int low) {
        return ((long) high << Integer.SIZE) | (low & LOW);
    }
}
