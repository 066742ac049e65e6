package dev.bourse.gateway.model;

import dev.bourse.gateway.model.BalanceEvent.Amounts;
import java.util.List;

/** The events of balances. Nearly all have one balance or two, and the others stay objects. */
final class BalanceEventRows extends EventRows<BalanceEvent> {
    /** An output changes at most the base and the quote balance of an account. */
    static final int MAX_BALANCES = 2;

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
        int row = begin(event.sequence(), event.timeMicros(), event.account(), event.cause());
        List<Amounts> balances = event.balances();
        if (balances.isEmpty()
                || balances.size() > MAX_BALANCES
                || !event.margin().isEmpty()) {
            rows.setObject(row, CAUSE, event);
            return row;
        }
        for (int index = 0; index < balances.size(); index++) {
            Amounts amounts = balances.get(index);
            setBalance(row, index, amounts.asset(), amounts.available(), amounts.held());
        }
        return row;
    }

    /** Returns the row of a new event, whose balances the caller sets in order. */
    int begin(long sequence, long timeMicros, int account, BalanceEvent.Cause cause) {
        int row = rows.add();
        rows.write(row, SEQUENCE).put(sequence).put(timeMicros).put(account);
        rows.setObject(row, CAUSE, cause);
        return row;
    }

    /** A row with one balance has the same asset twice. */
    void setBalance(int row, int index, Asset asset, long available, long held) {
        rows.write(row, DETAILS + 2 * index).put(available).put(held);
        rows.setObject(row, CAUSE + 1 + index, asset);
        rows.setObject(row, CAUSE + MAX_BALANCES, asset);
    }

    /** @param last whether the output has no event of an order */
    void visit(int row, ReadModel model, boolean last, EventVisitor visitor) {
        if (rows.object(row, CAUSE) instanceof BalanceEvent event) {
            assert event.balances().isEmpty() : "an output changes at most two balances";
            visitor.onBalances(event.sequence(), event.timeMicros(), event.account(), event.cause());
            event.margin().forEach(visitor::onMargin);
            return;
        }
        visitor.onBalances(
                sequence(row), rows.number(row, TIME), account(row), (BalanceEvent.Cause) rows.object(row, CAUSE));
        int count = asset(row, 0).id() == asset(row, 1).id() ? 1 : 2;
        for (int index = 0; index < count; index++) {
            int column = DETAILS + 2 * index;
            visitor.onBalance(
                    model.current(asset(row, index)),
                    rows.number(row, column),
                    rows.number(row, column + 1),
                    last && index == count - 1);
        }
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
                asset(row, index), rows.number(row, DETAILS + 2 * index), rows.number(row, DETAILS + 2 * index + 1));
    }

    private Asset asset(int row, int index) {
        return (Asset) rows.object(row, CAUSE + 1 + index);
    }
}
