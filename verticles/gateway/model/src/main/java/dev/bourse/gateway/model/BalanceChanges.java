package dev.bourse.gateway.model;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.gateway.model.BalanceEvent.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the balances that an output changes, by comparing each balance that it touches with its previous value. This
 * way, no code that changes a balance can forget to publish an event. An output changes one account, apart from the
 * fees of the exchange. Not thread-safe.
 */
final class BalanceChanges {
    private final List<Touched> before = new ArrayList<>();
    private final Consumer<BalanceEvent> events;
    private @Nullable Account owner;
    /** The number of the output that is being applied, or 0. */
    private long sequence;

    private long timeMicros;
    BalanceEvent.Cause cause = BalanceEvent.Cause.ORDER;

    /** A balance, with the amounts that it had before the output. */
    private record Touched(Asset asset, Balance now, long available, long held) {}

    BalanceChanges(Consumer<BalanceEvent> events) {
        this.events = events;
    }

    void begin(long output, long time) {
        sequence = output;
        timeMicros = time;
        cause = BalanceEvent.Cause.ORDER;
    }

    /** Remembers the amounts of a balance that {@link Account#balanceOf} hands out for a change. */
    void touch(Account account, Asset asset, Balance balance) {
        if (sequence == 0 || account.id() == Accounts.EXCHANGE) {
            return;
        }
        assert owner == null || owner.equals(account) : "an output changes the balances of one account";
        owner = account;
        for (Touched known : before) {
            if (known.asset().id() == asset.id()) {
                return;
            }
        }
        before.add(new Touched(asset, balance, balance.available, balance.held));
    }

    /** Passes on the margin of an account, whose limit or state the output has changed. */
    void add(int account, MarginStatus margin) {
        events.accept(
                new BalanceEvent(sequence, timeMicros, account, BalanceEvent.Cause.MARGIN, List.of(), List.of(margin)));
    }

    /** Passes on the event of the output, if it has changed a balance. */
    void end() {
        if (owner != null) {
            List<Amounts> changed = new ArrayList<>(before.size());
            for (Touched old : before) {
                Balance now = old.now();
                if (now.available != old.available() || now.held != old.held()) {
                    owner.model.loans.changed(old.asset().id(), old.available(), now.available);
                    changed.add(new Amounts(old.asset(), now.available, now.held));
                }
            }
            if (!changed.isEmpty()) {
                events.accept(
                        new BalanceEvent(sequence, timeMicros, owner.id(), cause, List.copyOf(changed), List.of()));
            }
        }
        owner = null;
        sequence = 0;
        before.clear();
    }
}
