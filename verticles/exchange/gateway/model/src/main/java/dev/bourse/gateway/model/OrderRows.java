package dev.bourse.gateway.model;

import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.CancelReason;
import java.util.ArrayDeque;
import java.util.Optional;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The orders that the model or an event refers to. The row of an open order has the order itself. An order that has
 * ended no longer changes, so it is stored as a row of numbers, and later readers get a copy. Not thread-safe.
 */
final class OrderRows {
    private static final int MAX_SPARE_ORDERS = 4_096;
    private static final int MAX_TERMS = 8;

    private static final int REFERENCES = 0;
    private static final int ID = 1;
    private static final int ACCOUNT = 2;
    private static final int CREATED = 3;
    /** A bit for each field of the placed order that is not 0. Their values follow. */
    private static final int PRESENT = 4;

    private static final int TERMS = 5;
    private static final int CLIENT_ID = TERMS + MAX_TERMS;
    private static final int PROGRESS = CLIENT_ID + ClientOrderIds.WORDS;

    /** The order, or only its instrument once the order is stored as a row of numbers. */
    private static final int SUBJECT = 0;
    /** The reason of a cancel, or else the status. */
    private static final int OUTCOME = 1;

    private static final int NONE = -1;

    private final FlatRows rows;
    private final Long2LongHashMap byId = new Long2LongHashMap(NONE);
    /** Connections ask for it at once, to send the event that has ended it. */
    private @Nullable Order lastEnded;

    private final ArrayDeque<Order> spare = new ArrayDeque<>();
    private @Nullable Order peeked;

    OrderRows() {
        this(new FlatRows(PROGRESS + Order.PROGRESS_NUMBERS, 2));
    }

    private OrderRows(FlatRows rows) {
        this.rows = rows;
    }

    /** An object for a new order. It is that of an ended order, if no reader has seen that one. */
    Order obtain(ListedInstrument instrument) {
        Order reused = spare.pollLast();
        return reused == null ? new Order(instrument) : reused;
    }

    /** Returns the row of an order, and retains it until {@link #release} has been called once for each such call. */
    int retain(Order order) {
        order.row = (int) byId.get(order.id());
        if (order.row != NONE) {
            rows.set(order.row, REFERENCES, rows.number(order.row, REFERENCES) + 1);
        } else {
            order.row = rows.add();
            byId.put(order.id(), order.row);
            rows.write(order.row, REFERENCES)
                    .put(1)
                    .put(order.id())
                    .put(order.account)
                    .put(order.createdMicros());
            rows.write(order.row, CLIENT_ID).numbers("client order ID", order.clientId, 0, ClientOrderIds.WORDS);
            rows.setObject(order.row, SUBJECT, order);
            flattenIfEnded(order);
        }
        return order.row;
    }

    void release(int row) {
        rows.set(row, REFERENCES, rows.number(row, REFERENCES) - 1);
        if (rows.number(row, REFERENCES) == 0) {
            byId.remove(id(row));
            rows.remove(row);
        }
    }

    Optional<Order> find(long id) {
        int row = (int) byId.get(id);
        return row == NONE ? Optional.empty() : Optional.of(get(row));
    }

    /** The few orders that do not fit into a row stay objects. */
    void flattenIfEnded(Order order) {
        if (order.status == Order.Status.NEW || order.isRestated()) {
            return;
        }
        long present = 0;
        for (int field = order.placedFields() - 1; field >= 0; field--) {
            present |= order.placed(OrderField.ALL.get(field)) == 0 ? 0 : 1L << field;
        }
        if (Long.bitCount(present) > MAX_TERMS) {
            return;
        }
        FlatRows.Columns terms = rows.write(order.row, PRESENT).put(present);
        for (long left = present; left != 0; left &= left - 1) {
            terms.put(order.placed(OrderField.ALL.get(Long.numberOfTrailingZeros(left))));
        }
        order.transferProgress(rows.write(order.row, PROGRESS));
        rows.setObject(order.row, SUBJECT, order.instrument);
        rows.setObject(order.row, OUTCOME, order.cancelReason == null ? order.status : order.cancelReason);
        if (lastEnded != null && !lastEnded.shared && spare.size() < MAX_SPARE_ORDERS) {
            spare.add(lastEnded);
        }
        lastEnded = order;
    }

    /** An order that the caller may keep. */
    Order get(int row) {
        Order order = object(row);
        return (order == null ? load(row, new Order(instrument(row))) : order).share();
    }

    /** An order that is valid until the next call or output. */
    Order peek(int row) {
        Order order = object(row);
        if (order != null) {
            return order;
        }
        peeked = load(row, peeked == null ? new Order(instrument(row)) : peeked);
        return peeked;
    }

    private @Nullable Order object(int row) {
        if (rows.object(row, SUBJECT) instanceof Order order) {
            return order;
        }
        return lastEnded != null && lastEnded.id() == id(row) ? lastEnded : null;
    }

    private ListedInstrument instrument(int row) {
        return (ListedInstrument) rows.object(row, SUBJECT);
    }

    private Order load(int row, Order order) {
        order.reset(id(row), account(row), instrument(row), rows.number(row, CREATED));
        readClientId(row, order.clientId);
        int column = TERMS;
        for (long left = rows.number(row, PRESENT); left != 0; left &= left - 1) {
            order.setPlaced(Long.numberOfTrailingZeros(left), rows.number(row, column++));
        }
        order.transferProgress(rows.read(row, PROGRESS));
        order.cancelReason = rows.object(row, OUTCOME) instanceof CancelReason reason ? reason : null;
        order.row = row;
        return order;
    }

    void readClientId(int row, long[] words) {
        rows.read(row, CLIENT_ID).numbers("client order ID", words, 0, words.length);
    }

    long id(int row) {
        return rows.number(row, ID);
    }

    int account(int row) {
        return (int) rows.number(row, ACCOUNT);
    }

    /** The number of orders that something refers to. */
    int size() {
        return rows.size();
    }

    /** See {@link FlatRows#frozen}. The copy cannot look orders up by id, and may read only the id of an open order. */
    OrderRows frozen() {
        return new OrderRows(rows.frozen());
    }
}
