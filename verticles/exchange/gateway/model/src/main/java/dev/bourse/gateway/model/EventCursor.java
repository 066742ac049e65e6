package dev.bourse.gateway.model;

import dev.bourse.gateway.model.BalanceEvent.Amounts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the events of an account in the order of their sequences, with or without those of its balances. It is valid
 * until the model changes. Not thread-safe.
 */
public final class EventCursor {
    private final EventRing<AccountEvent> orders;
    private final EventRing<BalanceEvent> balances;
    private final ReadModel model;
    private final boolean withBalances;
    private int nextOrder;
    private int nextBalance;

    /** The effect of one output on an account. At least one of the two events is present. */
    public record Entry(
            long sequence,
            int account,
            @Nullable AccountEvent ofOrder,
            @Nullable BalanceEvent ofBalances) {}

    /** Begins after a sequence. */
    public EventCursor(Account account, long after, boolean withBalances) {
        orders = account.events;
        model = account.model;
        this.withBalances = withBalances;
        balances = account.balanceEvents;
        seek(after);
    }

    /** Continues after a sequence, which makes the cursor valid again. */
    public void seek(long after) {
        nextOrder = orders.firstAfter(after);
        nextBalance = withBalances ? balances.firstAfter(after) : balances.size();
    }

    public boolean hasNext() {
        return nextOrder < orders.size() || nextBalance < balances.size();
    }

    /** Returns the next entry, which must exist. */
    public Entry next() {
        Entry entry = entry();
        skip();
        return entry;
    }

    /** The sequence of the next entry. Like the following methods, it needs {@link #hasNext}. */
    public long sequence() {
        return Math.min(orderSequence(), balanceSequence());
    }

    /** The account of the next entry. */
    public int account() {
        return hasOrder()
                ? model.history.eventRows.account(orders.row(nextOrder))
                : model.history.balanceRows.account(balances.row(nextBalance));
    }

    /** Returns the next entry without moving. */
    public Entry entry() {
        return new Entry(
                sequence(),
                account(),
                hasOrder() ? orders.get(nextOrder) : null,
                hasBalances() ? nextBalances() : null);
    }

    /** Passes the next entry to a visitor without moving. The balances come before the event of the order. */
    public void visit(EventVisitor visitor) {
        if (hasBalances()) {
            model.history.balanceRows.visit(balances.row(nextBalance), model, !hasOrder(), visitor);
        }
        if (hasOrder()) {
            model.history.eventRows.visit(orders.row(nextOrder), visitor);
        }
    }

    /** Moves past the next entry. */
    public void skip() {
        boolean hadBalances = hasBalances();
        nextOrder += hasOrder() ? 1 : 0;
        nextBalance += hadBalances ? 1 : 0;
    }

    private boolean hasOrder() {
        return nextBalance == balances.size() || orderSequence() <= balanceSequence();
    }

    private boolean hasBalances() {
        return nextBalance < balances.size() && balanceSequence() <= orderSequence();
    }

    private long orderSequence() {
        return nextOrder < orders.size() ? orders.sequence(nextOrder) : Long.MAX_VALUE;
    }

    private long balanceSequence() {
        return nextBalance < balances.size() ? balances.sequence(nextBalance) : Long.MAX_VALUE;
    }

    /** Names the assets by their present symbols, as the events of orders name their instruments. */
    private BalanceEvent nextBalances() {
        BalanceEvent event = balances.get(nextBalance);
        List<Amounts> named = event.balances().stream()
                .map(old -> new Amounts(model.current(old.asset()), old.available(), old.held()))
                .toList();
        return new BalanceEvent(
                event.sequence(), event.timeMicros(), event.account(), event.cause(), named, event.margin());
    }
}
