package dev.bourse.gateway.model;

import dev.bourse.gateway.model.BalanceEvent.Amounts;
import java.util.List;

/** The events of balances. Nearly all have one balance or two, and the others stay objects. */
final class BalanceEventRows extends EventRows<BalanceEvent> {
    /** The object column with the cause, or with the whole event if it does not fit a row. The assets follow. */
    private static final int CAUSE = 0;

    BalanceEventRows() {
        this(new FlatRows(DETAILS + 4, 3));
    }

    private BalanceEventRows(FlatRows rows) {
        super(rows);
    }

    @Override
    int add(BalanceEvent event) {
        int row = rows.add();
        rows.set(row, SEQUENCE, event.sequence(), event.timeMicros(), event.account());
        List<Amounts> balances = event.balances();
        if (balances.isEmpty() || balances.size() > 2 || !event.margin().isEmpty()) {
            rows.setObject(row, CAUSE, event);
            return row;
        }
        Amounts first = balances.getFirst();
        Amounts last = balances.getLast();
        rows.set(row, DETAILS, first.available(), first.held(), last.available(), last.held());
        rows.setObject(row, CAUSE, event.cause());
        rows.setObject(row, CAUSE + 1, first.asset());
        rows.setObject(row, CAUSE + 2, last.asset());
        return row;
    }

    @Override
    BalanceEvent get(int row) {
        Object cause = rows.object(row, CAUSE);
        if (cause instanceof BalanceEvent event) {
            return event;
        }
        Amounts first = amounts(row, 0);
        Amounts last = amounts(row, 1);
        List<Amounts> balances = first.asset().id() == last.asset().id() ? List.of(first) : List.of(first, last);
        return new BalanceEvent(
                sequence(row), rows.number(row, TIME), account(row), (BalanceEvent.Cause) cause, balances, List.of());
    }

    /** See {@link FlatRows#frozen}. */
    BalanceEventRows frozen() {
        return new BalanceEventRows(rows.frozen());
    }

    private Amounts amounts(int row, int index) {
        return new Amounts(
                (Asset) rows.object(row, CAUSE + 1 + index),
                rows.number(row, DETAILS + 2 * index),
                rows.number(row, DETAILS + 2 * index + 1));
    }
}
