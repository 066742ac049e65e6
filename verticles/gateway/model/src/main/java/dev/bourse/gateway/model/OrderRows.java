package dev.bourse.gateway.model;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.CancelReason;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The orders that the model or an event refers to. The row of an open order has the order itself. An order that has
 * ended no longer changes, so it is stored as a row of numbers, and later readers get a copy. Not thread-safe.
 */
final class OrderRows {
    private static final int ID_WORDS = 5;
    private static final int MAX_TERMS = 8;

    private static final int REFERENCES = 0;
    private static final int ID = 1;
    private static final int ACCOUNT = 2;
    private static final int CREATED = 3;
    /** A bit for each field of the placed order that is not 0. Their values follow. */
    private static final int PRESENT = 4;

    private static final int TERMS = 5;
    private static final int CLIENT_ID = TERMS + MAX_TERMS;
    private static final int PROGRESS = CLIENT_ID + ID_WORDS;

    /** The order, or only its instrument once the order is stored as a row of numbers. */
    private static final int SUBJECT = 0;
    /** The reason of a cancel, or else the status. */
    private static final int OUTCOME = 1;

    private static final int NONE = -1;

    private final FlatRows rows;
    private final Long2LongHashMap byId = new Long2LongHashMap(NONE);
    /** Connections ask for it at once, to send the event that has ended it. */
    private @Nullable Order lastEnded;

    OrderRows() {
        this(new FlatRows(PROGRESS + Order.PROGRESS_NUMBERS, 2));
    }

    private OrderRows(FlatRows rows) {
        this.rows = rows;
    }

    /** Returns the row of an order, and retains it until {@link #release} has been called once for each such call. */
    int retain(Order order) {
        order.row = (int) byId.get(order.id());
        if (order.row != NONE) {
            rows.set(order.row, REFERENCES, rows.number(order.row, REFERENCES) + 1);
        } else {
            order.row = rows.add();
            byId.put(order.id(), order.row);
            rows.set(order.row, REFERENCES, 1, order.id(), order.account, order.createdMicros());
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
        long[] values = order.placed().values();
        long present = 0;
        int count = 0;
        for (int field = 0; field < values.length; field++) {
            if (values[field] != 0) {
                present |= 1L << field;
                values[count++] = values[field];
            }
        }
        if (count <= MAX_TERMS) {
            rows.set(order.row, PRESENT, present);
            rows.set(order.row, TERMS, Arrays.copyOf(values, count));
            rows.set(order.row, CLIENT_ID, words(order.clientOrderId()));
            order.transferProgress(rows.columns(order.row, PROGRESS, false));
            lastEnded = order;
            rows.setObject(order.row, SUBJECT, order.instrument);
            rows.setObject(order.row, OUTCOME, order.cancelReason == null ? order.status : order.cancelReason);
        }
    }

    Order get(int row) {
        Object subject = rows.object(row, SUBJECT);
        if (subject instanceof Order order) {
            return order;
        }
        if (lastEnded != null && lastEnded.id() == id(row)) {
            return lastEnded;
        }
        ListedInstrument instrument = (ListedInstrument) subject;
        NewOrder placed = new NewOrder(instrument.id(), clientOrderId(row), terms(row));
        Order order = new Order(id(row), account(row), instrument, rows.number(row, CREATED), placed, 1);
        order.transferProgress(rows.columns(row, PROGRESS, true));
        order.cancelReason = rows.object(row, OUTCOME) instanceof CancelReason reason ? reason : null;
        order.row = row;
        return order;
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

    private long[] terms(int row) {
        long[] values = new long[OrderField.ALL.size()];
        int column = TERMS;
        for (long left = rows.number(row, PRESENT); left != 0; left &= left - 1) {
            values[Long.numberOfTrailingZeros(left)] = rows.number(row, column++);
        }
        return values;
    }

    /** Packs a client order id into longs. The last byte holds its length. */
    private static long[] words(String clientOrderId) {
        long[] words = new long[ID_WORDS];
        ByteBuffer.allocate(ID_WORDS * Long.BYTES)
                .put(clientOrderId.getBytes(StandardCharsets.US_ASCII))
                .put(ID_WORDS * Long.BYTES - 1, (byte) clientOrderId.length())
                .rewind()
                .asLongBuffer()
                .get(words);
        return words;
    }

    private String clientOrderId(int row) {
        ByteBuffer bytes = ByteBuffer.allocate(ID_WORDS * Long.BYTES);
        for (int word = 0; word < ID_WORDS; word++) {
            bytes.putLong(rows.number(row, CLIENT_ID + word));
        }
        return new String(bytes.array(), 0, bytes.get(bytes.capacity() - 1), StandardCharsets.US_ASCII);
    }
}
