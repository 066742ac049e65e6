package dev.bourse.gateway.model;

import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.Liquidity;

/**
 * The events of orders. The object of a row tells its kind: the liquidity of an execution, the reason of a cancel, a
 * {@link Kind}, or the event itself if it is a rare one.
 */
final class OrderEventRows extends EventRows<AccountEvent> {
    private static final int EXECUTION_NUMBERS = 8;

    private final OrderRows orders;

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
        int row = rows.add();
        long owner = ((long) orders.retain(event.order()) << Integer.SIZE) | event.order().account;
        rows.set(row, SEQUENCE, event.sequence(), event.timeMicros(), owner);
        rows.setObject(row, 0, setDetails(row, event));
        return row;
    }

    /** Returns the object of the row. */
    private Object setDetails(int row, AccountEvent event) {
        return switch (event) {
            case AccountEvent.Accepted accepted -> {
                rows.set(row, DETAILS, accepted.suspended() ? 1 : 0);
                yield Kind.ACCEPTED;
            }
            case AccountEvent.Executed fill -> {
                rows.set(row, DETAILS, fill.id(), fill.match(), fill.price(), fill.quantity());
                rows.set(row, DETAILS + 4, fill.value(), fill.fee(), fill.baseFee(), fill.remaining());
                yield fill.liquidity();
            }
            case AccountEvent.Cancelled cancel -> {
                rows.set(row, DETAILS, cancel.quantity());
                yield cancel.reason();
            }
            case AccountEvent.Replaced replace
            when replace.change().equals(OrderChange.NONE) -> {
                rows.set(row, DETAILS, replace.price(), replace.quantity(), replace.stopPrice(), replace.remaining());
                rows.set(
                        row,
                        DETAILS + 4,
                        replace.keptPriority() ? 1 : 0,
                        replace.automatic() ? 1 : 0,
                        replace.suspended() ? 1 : 0);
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
