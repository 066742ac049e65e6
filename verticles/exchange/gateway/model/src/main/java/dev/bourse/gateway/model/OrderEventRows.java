package dev.bourse.gateway.model;

import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;

/**
 * The events of orders. The object of a row tells its kind: the liquidity of an execution, the reason of a cancel, a
 * {@link Kind}, or the event itself if it is a rare one.
 */
final class OrderEventRows extends EventRows<AccountEvent> {
    static final int EXECUTION_NUMBERS = 8;

    private final OrderRows orders;
    private final EventVisitor.Execution execution = new EventVisitor.Execution();

    private enum Kind {
        ACCEPTED,
        REPLACED
    }

    OrderEventRows(OrderRows orders) {
        this(new FlatRows(DETAILS + EXECUTION_NUMBERS, 1), orders);
    }

    private OrderEventRows(FlatRows rows, OrderRows orders) {
        super(rows);
        this.orders = orders;
    }

    @Override
    int add(AccountEvent event) {
        int row = begin(event.sequence(), event.timeMicros(), event.order().share());
        rows.setObject(row, 0, setDetails(rows.write(row, DETAILS), event));
        return row;
    }

    /** As {@link #add}, without an event object. The next two methods do the same. */
    int addAccepted(long sequence, Order order) {
        int row = begin(sequence, order.createdMicros(), order);
        rows.write(row, DETAILS).put(order.isSuspended());
        rows.setObject(row, 0, Kind.ACCEPTED);
        return row;
    }

    int addExecuted(long id, ExecutedDecoder fill, Order order) {
        int row = begin(fill.outputNumber(), fill.timestamp(), order);
        FlatRows.Columns details = rows.write(row, DETAILS);
        details.put(id).put(fill.matchId()).put(fill.price()).put(fill.quantity());
        details.put(fill.value()).put(fill.fee()).put(fill.baseFee()).put(fill.remaining());
        rows.setObject(row, 0, fill.liquidity());
        return row;
    }

    int addCancelled(OrderCancelledDecoder cancel, Order order) {
        int row = begin(cancel.outputNumber(), cancel.timestamp(), order);
        rows.set(row, DETAILS, cancel.quantity());
        rows.setObject(row, 0, cancel.reason());
        return row;
    }

    private int begin(long sequence, long timeMicros, Order order) {
        int row = rows.add();
        long owner = ((long) orders.retain(order) << Integer.SIZE) | order.account;
        rows.write(row, SEQUENCE).put(sequence).put(timeMicros).put(owner);
        return row;
    }

    /** Passes an event to a visitor. The frequent kinds need no object. */
    void visit(int row, EventVisitor visitor) {
        Object kind = rows.object(row, 0);
        long time = rows.number(row, TIME);
        if (kind == Kind.ACCEPTED) {
            visitor.onAccepted(sequence(row), time, orders.peek(orderRow(row)), detail(row, 0) != 0);
        } else if (kind instanceof CancelReason reason) {
            visitor.onCancelled(sequence(row), time, orders.peek(orderRow(row)), detail(row, 0), reason);
        } else if (kind instanceof Liquidity liquidity) {
            visitor.onExecuted(
                    sequence(row),
                    time,
                    orders.peek(orderRow(row)),
                    execution.load(rows.read(row, DETAILS)),
                    liquidity);
        } else {
            visitor.onOther(get(row));
        }
    }

    /** Returns the object of the row. */
    private static Object setDetails(FlatRows.Columns details, AccountEvent event) {
        return switch (event) {
            case AccountEvent.Accepted accepted -> {
                details.put(accepted.suspended());
                yield Kind.ACCEPTED;
            }
            case AccountEvent.Executed fill -> {
                details.put(fill.id()).put(fill.match()).put(fill.price()).put(fill.quantity());
                details.put(fill.value()).put(fill.fee()).put(fill.baseFee()).put(fill.remaining());
                yield fill.liquidity();
            }
            case AccountEvent.Cancelled cancel -> {
                details.put(cancel.quantity());
                yield cancel.reason();
            }
            case AccountEvent.Replaced replace
            when replace.change().equals(OrderChange.NONE) -> {
                details.put(replace.price())
                        .put(replace.quantity())
                        .put(replace.stopPrice())
                        .put(replace.remaining());
                details.put(replace.keptPriority()).put(replace.automatic()).put(replace.suspended());
                yield Kind.REPLACED;
            }
            case AccountEvent.Replaced _, AccountEvent.Triggered _, AccountEvent.Amended _, AccountEvent.Adjusted _ ->
                event;
        };
    }

    @Override
    AccountEvent get(int row) {
        Object kind = rows.object(row, 0);
        if (kind instanceof AccountEvent event) {
            return event;
        }
        long time = rows.number(row, TIME);
        Order order = orders.get(orderRow(row));
        if (kind instanceof Liquidity liquidity) {
            return new AccountEvent.Executed(
                    detail(row, 0),
                    sequence(row),
                    time,
                    order,
                    detail(row, 1),
                    detail(row, 2),
                    detail(row, 3),
                    detail(row, 4),
                    detail(row, 5),
                    detail(row, 6),
                    detail(row, 7),
                    liquidity);
        }
        if (kind instanceof CancelReason reason) {
            return new AccountEvent.Cancelled(sequence(row), time, order, detail(row, 0), reason);
        }
        return kind == Kind.ACCEPTED
                ? new AccountEvent.Accepted(sequence(row), time, order, detail(row, 0) != 0)
                : new AccountEvent.Replaced(
                        sequence(row),
                        time,
                        order,
                        detail(row, 0),
                        detail(row, 1),
                        detail(row, 2),
                        detail(row, 3),
                        detail(row, 4) != 0,
                        detail(row, 5) != 0,
                        OrderChange.NONE,
                        detail(row, 6) != 0);
    }

    @Override
    void remove(int row) {
        orders.release(orderRow(row));
        super.remove(row);
    }

    int orderRow(int row) {
        return (int) (rows.number(row, OWNER) >>> Integer.SIZE);
    }

    /** See {@link FlatRows#frozen}. */
    OrderEventRows frozen(OrderRows frozenOrders) {
        return new OrderEventRows(rows.frozen(), frozenOrders);
    }

    private long detail(int row, int index) {
        return rows.number(row, DETAILS + index);
    }
}
