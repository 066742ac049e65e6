package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/**
 * The core's records of open orders, with the account, the held amount and the fees. Each record has eight longs, which
 * are one cache line. It is next to the book's record of the order in the {@link OrderStore}. Its number is reused when
 * the order has ended.
 *
 * <p>The high bits of an order id count the accepted orders, and the low {@value #NUMBER_BITS} bits are the number of
 * the record. Order ids therefore increase, are never reused, and lead to both records without a search. The orders of
 * an account are linked, newest first. Not thread-safe.
 */
final class OrderRecords {
    static final int NUMBER_BITS = 24;
    static final int MAX_NUMBER = (1 << NUMBER_BITS) - 1;

    private static final int ORDER_ID = 0;
    /** Remainder of the rounded fees, in ten thousandths of a quote unit. */
    private static final int FEE_REST = 1;
    /**
     * High half: address of the account. Low half: number of the account's next newer order, or -1.
     *
     * <p>All orders of an account have the same high half in this word and in the next one. A neighbour's word can
     * therefore be written as a whole, without reading it first.
     */
    private static final int ACCOUNT_AND_NEWER = 2;
    /** High half: number of the account. Low half: number of the account's next older order, or -1. */
    private static final int ACCOUNT_ID_AND_OLDER = 3;
    /** Maker fee, taker fee, flags and number of the instrument, 16 bits each. */
    private static final int FEES_AND_INSTRUMENT = 4;
    /** High half: the exposure. Low half: the entry of the client order id, or -1. */
    private static final int EXPOSURE_AND_ID = 5;
    /** The limit from which the held amount is calculated, or 0. */
    private static final int PRICE = 6;

    private static final int HELD = 7;

    static final int BUY = 1;
    static final int DAY = 2;
    static final int EXPIRES = 4;
    static final int OPTIONS = 8;
    private static final int FLAGS_SHIFT = 16;
    private static final int INSTRUMENT_MASK = 0xFFFF;

    private final Accounts accounts;
    private final ClientIds clientOrderIds;
    private final OrderStore store;
    /**
     * The numbers of ended orders. The last one is used first, because its record is most likely in the CPU cache.
     * Numbers that were never used follow in ascending order.
     */
    private int[] free;

    private int freeCount;
    /** The first number that was never used. */
    private int end;

    private int count;
    private long accepted;
    /** The client order ids of the open orders that have one, by the numbers of the orders. */
    private long[] ids;

    OrderRecords(Accounts accounts, ClientIds clientOrderIds, OrderStore store, int expected) {
        this.accounts = accounts;
        this.clientOrderIds = clientOrderIds;
        this.store = store;
        free = new int[Math.max(64, expected)];
        ids = new long[free.length * ClientId.WORDS];
    }

    int count() {
        return count;
    }

    /** Returns the highest used record number plus 1. */
    int end() {
        return end;
    }

    /** Returns the id of the next order. */
    long nextOrderId() {
        return ((accepted + 1) << NUMBER_BITS) | (freeCount > 0 ? free[freeCount - 1] : end);
    }

    /** Leaves out the ids of this many orders. */
    void skipIds(long skipped) {
        accepted += skipped;
    }

    /** Returns whether an order with this id was accepted before. Later orders have higher ids. */
    boolean wasAccepted(long orderId) {
        return orderId >> NUMBER_BITS <= accepted;
    }

    /** Returns the number of an open order, or -1. */
    int find(long orderId) {
        int number = (int) orderId & MAX_NUMBER;
        return orderId > 0 && number < end() && get(number, ORDER_ID) == orderId ? number : -1;
    }

    /** Returns the number of an open order by its client order id, or -1. */
    int findByClient(ClientId clientOrderId) {
        int entry = clientOrderIds.find(clientOrderId);
        return entry == ClientIds.NONE ? -1 : clientOrderIds.order(entry);
    }

    /**
     * Creates the record of order {@link #nextOrderId} and links it to its account.
     *
     * @param account the address of the account
     */
    int add(
            int accountId,
            int account,
            int instrumentId,
            ClientId clientOrderId,
            int exposure,
            long price,
            int makerBps,
            int takerBps,
            int flags) {
        long orderId = nextOrderId();
        accepted++;
        int number = (int) orderId & MAX_NUMBER;
        if (freeCount > 0) {
            freeCount--;
        } else {
            end++;
        }
        store.extendTo(number + 1);
        count++;
        int newest = accounts.newestOrder(account);
        set(number, ORDER_ID, orderId);
        set(number, FEE_REST, 0);
        set(number, ACCOUNT_AND_NEWER, pack(account, -1));
        set(number, ACCOUNT_ID_AND_OLDER, pack(accountId, newest));
        set(
                number,
                FEES_AND_INSTRUMENT,
                pack((makerBps << Short.SIZE) | takerBps, (flags << FLAGS_SHIFT) | instrumentId));
        set(number, PRICE, price);
        set(number, HELD, 0);
        if (newest >= 0) {
            set(newest, ACCOUNT_AND_NEWER, pack(account, number));
        }
        accounts.addOrder(account, number);
        int id = clientOrderId.isNone() ? ClientIds.NONE : clientOrderIds.add(clientOrderId, number);
        set(number, EXPOSURE_AND_ID, pack(exposure, id));
        if (id != ClientIds.NONE) {
            clientOrderId.copyTo(idsUpTo(number), number * ClientId.WORDS);
        }
        return number;
    }

    /** Removes an order. */
    void remove(int number) {
        int id = clientOrderId(number);
        if (id != ClientIds.NONE) {
            clientOrderIds.close(id);
        }
        int account = account(number);
        int newer = low(number, ACCOUNT_AND_NEWER);
        int older = low(number, ACCOUNT_ID_AND_OLDER);
        if (older >= 0) {
            set(older, ACCOUNT_AND_NEWER, get(number, ACCOUNT_AND_NEWER));
        }
        if (newer >= 0) {
            set(newer, ACCOUNT_ID_AND_OLDER, get(number, ACCOUNT_ID_AND_OLDER));
        } else {
            accounts.setNewestOrder(account, older);
        }
        accounts.removeOrder(account);
        set(number, ORDER_ID, 0);
        if (freeCount == free.length) {
            free = Arrays.copyOf(free, Math.multiplyExact(free.length, 2));
        }
        free[freeCount++] = number;
        count--;
    }

    /** Returns whether the record contains an open order. */
    boolean isOpen(int number) {
        return get(number, ORDER_ID) != 0;
    }

    long orderId(int number) {
        return get(number, ORDER_ID);
    }

    /** Returns the entry of the client order id, or {@link ClientIds#NONE}. */
    int clientOrderId(int number) {
        return low(number, EXPOSURE_AND_ID);
    }

    /** Returns a long of the client order id of an order that has one. */
    long clientOrderIdWord(int number, int word) {
        return ids[number * ClientId.WORDS + word];
    }

    /** Returns the characters of the client order id, empty if there is none. Allocates. */
    String clientOrderIdText(int number) {
        return clientOrderId(number) == ClientIds.NONE ? "" : ClientId.text(ids, number * ClientId.WORDS);
    }

    /** Returns the remainder of the rounded fees that the order has paid, in ten thousandths of a quote unit. */
    long feeRest(int number) {
        return get(number, FEE_REST);
    }

    void setFeeRest(int number, long rest) {
        set(number, FEE_REST, rest);
    }

    int accountId(int number) {
        return high(number, ACCOUNT_ID_AND_OLDER);
    }

    int instrumentId(int number) {
        return low(number, FEES_AND_INSTRUMENT) & INSTRUMENT_MASK;
    }

    /** Returns the address of the account. */
    int account(int number) {
        return high(number, ACCOUNT_AND_NEWER);
    }

    /** Returns the account's next older open order, or -1. */
    int older(int number) {
        store.step();
        return low(number, ACCOUNT_ID_AND_OLDER);
    }

    int exposure(int number) {
        return high(number, EXPOSURE_AND_ID);
    }

    /**
     * Returns the limit from which the held amount is calculated, or 0 if the amount was fixed when the order was
     * accepted.
     */
    long price(int number) {
        return get(number, PRICE);
    }

    void setPrice(int number, long price) {
        set(number, PRICE, price);
    }

    /** Returns the held amount, in quote units for a buy and in base units for a sell. */
    long held(int number) {
        return get(number, HELD);
    }

    void setHeld(int number, long held) {
        set(number, HELD, held);
    }

    int makerBps(int number) {
        return high(number, FEES_AND_INSTRUMENT) >>> Short.SIZE;
    }

    int takerBps(int number) {
        return high(number, FEES_AND_INSTRUMENT) & 0xFFFF;
    }

    boolean isBuy(int number) {
        return hasFlag(number, BUY);
    }

    /** Returns whether the order is in {@link ContingentOrders}. */
    boolean hasOptions(int number) {
        return hasFlag(number, OPTIONS);
    }

    boolean hasFlag(int number, int flag) {
        return (get(number, FEES_AND_INSTRUMENT) & (flag << FLAGS_SHIFT)) != 0;
    }

    void transfer(Snapshot snapshot) {
        accepted = snapshot.number("accepted orders", accepted);
        end = snapshot.integer("order records", end, 0, MAX_NUMBER + 1);
        store.extendTo(end);
        count = 0;
        for (int number = 0; number < end; number++) {
            set(number, ORDER_ID, snapshot.number("order id", get(number, ORDER_ID)));
            if (isOpen(number)) {
                for (int field = FEE_REST; field <= HELD; field++) {
                    set(number, field, snapshot.number("order record", get(number, field)));
                }
                if (clientOrderId(number) != ClientIds.NONE) {
                    int at = number * ClientId.WORDS;
                    snapshot.numbers("client order id", idsUpTo(number), at, at + ClientId.WORDS);
                }
                count++;
            }
        }
        freeCount = snapshot.integer("free order records", freeCount, end - count, end - count);
        if (snapshot.isLoading()) {
            free = new int[Math.max(64, Integer.highestOneBit(Math.max(1, end)) * 2)];
        }
        snapshot.integers("free order record", free, 0, freeCount);
    }

    private long[] idsUpTo(int number) {
        if (number * ClientId.WORDS >= ids.length) {
            ids = Arrays.copyOf(ids, Integer.highestOneBit(number) * 2 * ClientId.WORDS);
        }
        return ids;
    }

    private long get(int number, int field) {
        return store.word(number, field);
    }

    private void set(int number, int field, long value) {
        store.setWord(number, field, value);
    }

    private int high(int number, int field) {
        return (int) (store.word(number, field) >> Integer.SIZE);
    }

    private int low(int number, int field) {
        return (int) store.word(number, field);
    }

    private static long pack(int high, int low) {
        return ((long) high << Integer.SIZE) | (low & 0xFFFFFFFFL);
    }
}
