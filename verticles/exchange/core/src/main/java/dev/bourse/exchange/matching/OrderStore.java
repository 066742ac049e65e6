package dev.bourse.exchange.matching;

import java.util.Arrays;
import org.agrona.collections.IntArrayList;

/**
 * The open orders of one or more books, as pooled records in one array. Books of one thread may share a store. Order
 * ids must then be unique among all of them.
 *
 * <p>By default, a store finds orders with an index and accepts any id. In a {@link #numbered} store, the low bits of
 * an id are the number of its record, so that no search is needed. After each record, a numbered store has
 * {@value #WORDS} longs for the owner of the store.
 *
 * <p>A record has eight longs, which are one cache line. Its <em>address</em> is its index in {@link #records}. Address
 * 0 means no order. Writes to a neighbour that does not exist go to the record at address 0, which avoids a branch. The
 * fields that only icebergs, stop orders and GTD orders need are in another array. It stays empty until such an order
 * arrives.
 *
 * <p>A full store doubles its capacity and copies its arrays. To avoid this pause, create it with the expected number
 * of open orders.
 */
public final class OrderStore {
    /** Maximum {@code bookId} of a book in a store. */
    public static final int MAX_BOOK_ID = (1 << 16) - 1;

    /** Number of longs for each order that belong to the owner of a numbered store. */
    public static final int WORDS = 8;

    static final int STRIDE = 8;
    /** Start of the first record. Records fill whole cache lines if the array itself starts at a cache line. */
    private static final int FIRST = 14;

    // Offsets in records.
    static final int ID = 0;
    static final int ACCOUNT = 1;
    static final int PRICE = 2;
    /** Displayed open quantity. */
    static final int OPEN = 3;
    /**
     * High half: address of the level. Low half: address of the previous order of the level.
     *
     * <p>All orders of a level have the same high half. A neighbour's word can therefore be written as a whole, without
     * reading it first. The CPU waits for a distant cache line when it reads it, but not when it writes it.
     */
    static final int LEVEL_AND_AHEAD = 4;
    /** Address of the next order of the level. */
    static final int BEHIND = 5;

    static final int FILLED = 6;
    /** High half: the caller's value. Low half: the flags. */
    static final int USER_AND_FLAGS = 7;

    // Offsets in details.
    static final int HIDDEN = 0;
    static final int PEAK = 1;

    /** For a paused order without a limit, this is the worst key that its collar allows. */
    static final int STOP_PRICE = 2;

    static final int EXPIRY = 3;
    static final int HEAP_POSITION = 4;

    private static final int DETAILS = 5;

    private static final int MINIMUM_CAPACITY = 64;

    long[] records;
    private long[] details = {};
    /** The group of each order that has one, by the position of its record. */
    private int[] groups = {};
    /** The price levels of all books. */
    final LevelPool levels = new LevelPool();
    /** A round for each {@link Side#code}. The books share them, because each command finishes its rounds. */
    final MatchingRound[] rounds = {new MatchingRound(this), new MatchingRound(this)};

    /** For {@link AuctionSelfTrades} of all books: the orders of accounts, and those of groups. */
    final OrderHeaps[] heaps = {new OrderHeaps(this), new OrderHeaps(this)};

    /** For {@link AuctionOrders} of all books. */
    final IntArrayList selected = new IntArrayList();

    private final OrderIndex index;
    /** Bits of an order id that are the number of its record, or 0 if the store uses the index. */
    private final int numberMask;

    private final int stride;
    private int freeHead;
    private int highWater;
    private int size;
    private int maxOrders = Integer.MAX_VALUE;
    private long steps;

    /** Creates a store that only has to grow if there are more open orders than expected. */
    public OrderStore(int expectedOrders) {
        this(expectedOrders, 0, STRIDE, new OrderIndex(Math.max(MINIMUM_CAPACITY, expectedOrders + 1)));
    }

    private OrderStore(int expectedOrders, int numberMask, int stride, OrderIndex index) {
        this.index = index;
        this.numberMask = numberMask;
        this.stride = stride;
        highWater = FIRST;
        records = new long[Math.multiplyExact(Math.max(MINIMUM_CAPACITY, expectedOrders), stride) + FIRST];
    }

    /**
     * Creates a store for order ids above 0 whose low bits are a record number that no other open order has. Use low
     * numbers first, because the store has a record for each number up to the highest.
     *
     * @param numberBits how many low bits of an id are the record number, up to 24
     */
    public static OrderStore numbered(int expectedOrders, int numberBits) {
        return new OrderStore(expectedOrders, (1 << numberBits) - 1, STRIDE + WORDS, new OrderIndex(1));
    }

    /** Returns the number of open orders. */
    public int size() {
        return size;
    }

    /**
     * Returns how often a loop has advanced to another order or price level. It measures work, and is not part of the
     * state.
     */
    public long steps() {
        return steps;
    }

    /** Counts a step. */
    public void step() {
        steps++;
    }

    /** Counts several steps. */
    public void step(int count) {
        steps += count;
    }

    /** Returns the address of an open order, or 0. */
    int find(long orderId) {
        if (numberMask == 0) {
            return index.find(orderId, records);
        }
        int order = address(orderId);
        return order < records.length && records[order + ID] == orderId ? order : 0;
    }

    /**
     * Returns one of the owner's longs of an order in a numbered store. The number must be in use or have been in use.
     */
    public long word(int number, int word) {
        return records[number * (STRIDE + WORDS) + FIRST + STRIDE + word];
    }

    /** Sets one of the owner's longs of an order in a numbered store. The number must be in use or have been in use. */
    public void setWord(int number, int word, long value) {
        records[number * (STRIDE + WORDS) + FIRST + STRIDE + word] = value;
    }

    /** Reads an order of a numbered store to load it into the CPU cache. The result has no meaning. */
    public long readAhead(int number) {
        int order = number * (STRIDE + WORDS) + FIRST;
        return order < 0 || order >= records.length
                ? 0
                : records[order] + records[order + STRIDE] + records[order + STRIDE + WORDS - 1];
    }

    /** Reads the level of an open order and its neighbours there. The result has no meaning. */
    public long readQueueAhead(int number) {
        int order = numbered(number);
        return levels.readAhead(level(order))
                + readAny((int) records[order + LEVEL_AND_AHEAD] + BEHIND)
                + readAny((int) records[order + BEHIND] + LEVEL_AND_AHEAD);
    }

    /** Reads the last order of a level, to which a new one is linked. The result has no meaning. */
    public long readTailAhead(int level) {
        return levels.readAhead(level) + readAny((int) levels.levels[level + LevelPool.ENDS] + BEHIND);
    }

    /** Reads a word at any address, because the links of an order that is in no queue can have any value. */
    private long readAny(int at) {
        return at >= 0 && at < records.length ? records[at] : 0;
    }

    /** Sets the maximum number of orders, which limits the growth of the arrays. */
    public void setMaxOrders(int orders) {
        maxOrders = orders;
        levels.setMaxOrders(orders);
    }

    /** Extends the store to at least this number of records. */
    public void extendTo(int numbers) {
        if (Math.multiplyExact(numbers, stride) + FIRST > records.length) {
            int room = Math.max(numbers, LevelPool.nextCapacity((records.length - FIRST) / stride, maxOrders));
            records = Arrays.copyOf(records, Math.multiplyExact(room, stride) + FIRST);
        }
    }

    /** Removes all orders. */
    public void clear() {
        index.clear();
        Arrays.fill(records, 0);
        Arrays.fill(details, 0);
        levels.clear();
        freeHead = 0;
        highWater = FIRST;
        size = 0;
    }

    /** Allocates a record for an order that is in no price level yet. */
    int allocate(long orderId) {
        size++;
        if (numberMask != 0) {
            int numbered = address(orderId);
            extendTo(((int) orderId & numberMask) + 1);
            records[numbered + ID] = orderId;
            return numbered;
        }
        int order = freeHead;
        if (order != 0) {
            freeHead = (int) records[order];
        } else {
            order = highWater;
            extendTo((order - FIRST) / STRIDE + 1);
            highWater += STRIDE;
        }
        records[order + ID] = orderId;
        index.add(orderId, order, records);
        return order;
    }

    /** Releases a record. The store no longer finds its order id. */
    void release(int order) {
        size--;
        if (numberMask != 0) {
            records[order + ID] = 0;
            return;
        }
        index.remove(records[order + ID], records);
        records[order] = freeHead;
        freeHead = order;
    }

    /** Returns the displayed open quantity of an order, by its number in a numbered store. */
    public long open(int number) {
        return records[numbered(number) + OPEN];
    }

    /** Returns the open quantity of an order, displayed and hidden, by its number in a numbered store. */
    public long openInAll(int number) {
        return remaining(numbered(number));
    }

    /** Returns whether a stop order has not triggered yet, by its number in a numbered store. */
    public boolean awaitsStop(int number) {
        return (flags(numbered(number)) & (OrderFlags.WAITING | OrderFlags.PAUSED)) == OrderFlags.WAITING;
    }

    /**
     * Returns the filled quantity of an order, by its number in a numbered store. This also works for the order that
     * was released last.
     */
    public long filled(int number) {
        return records[numbered(number) + FILLED];
    }

    /** Returns the address of the record with this number in a numbered store. */
    int numbered(int number) {
        return number * (STRIDE + WORDS) + FIRST;
    }

    /** Returns the number of an order in a numbered store. */
    int number(int order) {
        return (order - FIRST) / (STRIDE + WORDS);
    }

    /** Returns the number of records. */
    int capacity() {
        return (records.length - FIRST) / stride;
    }

    /** Returns the position of an order's record, from 0 to below the {@link #capacity}. */
    int position(int order) {
        return (order - FIRST) / stride;
    }

    private int address(long orderId) {
        return ((int) orderId & numberMask) * (STRIDE + WORDS) + FIRST;
    }

    /** Makes sure that the order has details and sets them to 0. */
    void addDetails(int order) {
        if (details.length < (records.length - FIRST) / stride * DETAILS) {
            details = Arrays.copyOf(details, (records.length - FIRST) / stride * DETAILS);
        }
        Arrays.fill(details, detailsOf(order), detailsOf(order) + DETAILS, 0);
    }

    /** Returns a detail of an order. */
    long detail(int order, int detail) {
        return details[detailsOf(order) + detail];
    }

    /** Sets a detail of an order. */
    void setDetail(int order, int detail, long value) {
        details[detailsOf(order) + detail] = value;
    }

    private int detailsOf(int order) {
        return (order - FIRST) / stride * DETAILS;
    }

    /** Returns the hidden open quantity. */
    long hidden(int order) {
        return (records[order + USER_AND_FLAGS] & OrderFlags.ICEBERG) == 0 ? 0 : detail(order, HIDDEN);
    }

    /** Returns the open quantity, displayed and hidden. */
    long remaining(int order) {
        return records[order + OPEN] + hidden(order);
    }

    /** Returns the maximum displayed quantity of an iceberg order, or 0 for other orders. */
    long peak(int order) {
        return (records[order + USER_AND_FLAGS] & OrderFlags.ICEBERG) == 0 ? 0 : detail(order, PEAK);
    }

    /** Puts an order into a group for self-trade prevention, and returns the flag that says so. */
    int join(int order, int group) {
        if (groups.length < (records.length - FIRST) / stride) {
            groups = Arrays.copyOf(groups, (records.length - FIRST) / stride);
        }
        groups[(order - FIRST) / stride] = group;
        return OrderFlags.GROUPED;
    }

    /** Returns the {@link OrderRequest#group} of an order, or 0. */
    int group(int order) {
        return (records[order + USER_AND_FLAGS] & OrderFlags.GROUPED) == 0 ? 0 : groups[(order - FIRST) / stride];
    }

    /** Returns whether an order belongs to an account, or to a group other than 0. */
    boolean isOwn(int order, long accountId, int group) {
        return records[order + ACCOUNT] == accountId || (group != 0 && group(order) == group);
    }

    int level(int order) {
        return (int) (records[order + LEVEL_AND_AHEAD] >>> 32);
    }

    int user(int order) {
        return (int) (records[order + USER_AND_FLAGS] >>> 32);
    }

    int flags(int order) {
        return (int) records[order + USER_AND_FLAGS];
    }

    void setUserAndFlags(int order, int user, int flags) {
        records[order + USER_AND_FLAGS] = ((long) user << 32) | (flags & 0xFFFF_FFFFL);
    }

    Side side(int order) {
        return Side.of(flags(order) & OrderFlags.SIDE);
    }
}
