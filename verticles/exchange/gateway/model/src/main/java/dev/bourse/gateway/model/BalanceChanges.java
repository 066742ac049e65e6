package dev.bourse.gateway.model;

import dev.bourse.exchange.account.Accounts;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the balances that an output changes, by comparing each balance that it touches with its previous value. This
 * way, no code that changes a balance can forget to publish an event. An output changes one account, apart from the
 * fees of the exchange. Not thread-safe.
 */
final class BalanceChanges {
    private final Touched[] before =
            Stream.generate(Touched::new).limit(BalanceEventRows.MAX_BALANCES).toArray(Touched[]::new);
    private int touched;
    private @Nullable Account owner;
    /** The number of the output that is being applied, or 0. */
    private long sequence;

    private long timeMicros;
    BalanceEvent.Cause cause = BalanceEvent.Cause.ORDER;

    /** A balance, with the amounts that it had before the output. */
    private static final class Touched {
        @Nullable
        Asset asset;

        Balance now = new Balance();
        long available;
        long held;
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
        for (int index = 0; index < touched; index++) {
            if (before[index].now.equals(balance)) {
                return;
            }
        }
        Touched next = before[touched++];
        next.asset = asset;
        next.now = balance;
        next.available = balance.available;
        next.held = balance.held;
    }

    /** Stores the margin of an account, whose limit or state the output has changed. */
    void add(Account account, MarginStatus margin) {
        account.model.history.store(new BalanceEvent(
                sequence, timeMicros, account.id(), BalanceEvent.Cause.MARGIN, List.of(), List.of(margin)));
        account.model.changed = account;
    }

    /** Stores the event of the output, if it has changed a balance. */
    void end() {
        if (owner != null) {
            store(owner);
        }
        owner = null;
        sequence = 0;
        touched = 0;
    }

    private void store(Account account) {
        ReadModel model = account.model;
        BalanceEventRows rows = model.history.balanceRows;
        int row = 0;
        int changed = 0;
        for (int index = 0; index < touched; index++) {
            Touched old = before[index];
            if (old.now.available != old.available || old.now.held != old.held) {
                Asset asset = Objects.requireNonNull(old.asset);
                model.loans.changed(asset.id(), old.available, old.now.available);
                row = changed == 0 ? rows.begin(sequence, timeMicros, account.id(), cause) : row;
                rows.setBalance(row, changed++, asset, old.now.available, old.now.held);
            }
        }
        if (changed > 0) {
            model.history.storeBalances(account, row);
            model.changed = account;
        }
    }
}
