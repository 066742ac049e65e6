package dev.bourse.gateway.model;

import dev.bourse.gateway.model.BalanceEvent.Amounts;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the events of an account in the order of their sequences, with or without those of its balances. It is valid
 * until the model changes. Not thread-safe.
 */
public final class EventCursor {
    private final EventRing<AccountEvent> orders;
    private final EventRing<BalanceEvent> balances;
    private final Map<Integer, Asset> assets;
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
        assets = account.model.assets;
        balances = account.balanceEvents;
        nextOrder = orders.firstAfter(after);
        nextBalance = withBalances ? balances.firstAfter(after) : balances.size();
    }

    public boolean hasNext() {
        return nextOrder < orders.size() || nextBalance < balances.size();
    }

    /** Returns the next entry, which must exist. */
    public Entry next() {
        long ofOrder = nextOrder < orders.size() ? orders.sequence(nextOrder) : Long.MAX_VALUE;
        long ofBalances = nextBalance < balances.size() ? balances.sequence(nextBalance) : Long.MAX_VALUE;
        if (ofBalances < ofOrder) {
            BalanceEvent event = nextBalances();
            return new Entry(ofBalances, event.account(), null, event);
        }
        AccountEvent event = orders.get(nextOrder++);
        return new Entry(ofOrder, event.order().account(), event, ofBalances == ofOrder ? nextBalances() : null);
    }

    /** Names the assets by their present symbols, as the events of orders name their instruments. */
    private BalanceEvent nextBalances() {
        BalanceEvent event = balances.get(nextBalance++);
        List<Amounts> named = event.balances().stream()
                .map(old ->
                        new Amounts(assets.getOrDefault(old.asset().id(), old.asset()), old.available(), old.held()))
                .toList();
        return new BalanceEvent(
                event.sequence(), event.timeMicros(), event.account(), event.cause(), named, event.margin());
    }
}
