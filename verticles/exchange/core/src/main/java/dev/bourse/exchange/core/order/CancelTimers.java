package dev.bourse.exchange.core.order;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.output.OptionOutputs;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.DueQueue;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetCancelTimerDecoder;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.Shares;
import dev.bourse.market.snapshot.Snapshot;
import java.util.List;
import java.util.Objects;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Timers that cancel orders unless they are restarted in time. The timer of a whole account is its dead man's switch. A
 * gateway keeps restarting the timer of a connection, so the orders are also cancelled if the gateway dies. Not
 * thread-safe.
 */
public final class CancelTimers {
    /** The connection id that means all orders of an account. */
    private static final long WHOLE_ACCOUNT = 0;

    private static final int MAX_CONNECTIONS = 64;
    private static final long MAX_TIMEOUT_MICROS = 86_400_000_000L;
    private static final long REMOVE = SetCancelTimerDecoder.timeoutNullValue();

    private final OutputNumbering numbering;
    private final Accounts accounts;
    private final Capacities capacities;
    private final MassCancels massCancels;

    /** The key is the time of the cancellation, and the id is the number of the command that created the timer. */
    private static final class Timer extends DueQueue.Entry {
        final int accountId;
        final long connectionId;

        Timer(long id, int accountId, long connectionId) {
            this.id = id;
            this.accountId = accountId;
            this.connectionId = connectionId;
        }
    }

    private record Saved(long id, int accountId, long connectionId, long time) {}

    private final OptionOutputs outputs;
    /** The number of timers of connections. Those of whole accounts are bounded by the accounts. */
    private int connections;

    private final DueQueue<Timer> queue = new DueQueue<>();
    private final Int2ObjectHashMap<Long2ObjectHashMap<Timer>> byAccount = new Int2ObjectHashMap<>();

    public CancelTimers(CoreTables tables, MassCancels massCancels) {
        this.numbering = tables.numbering;
        this.accounts = tables.accounts;
        this.capacities = tables.capacities;
        this.massCancels = massCancels;
        outputs = new OptionOutputs(numbering);
    }

    /** Returns the time at which the first timer expires, or {@link Long#MAX_VALUE}. */
    public long first() {
        return queue.firstKey();
    }

    /** Returns whether the account or its firm has a timer for the connection. */
    public boolean isRunning(int accountId, long connectionId) {
        int firm = accounts.firm(accounts.find(accountId));
        return find(accountId, connectionId) != null
                || (firm != Ledger.NONE && find(accounts.accountId(firm), connectionId) != null);
    }

    /** Starts, restarts or removes a timer. Returns the reason for a rejection, or NULL_VAL. */
    public RejectReason set(SetCancelTimerDecoder command, CommandSubject subject) {
        int accountId = command.accountId();
        long connectionId = command.connectionId();
        long timeout = command.timeout();
        subject.set(accountId, 0, 0);
        Timer timer = find(accountId, connectionId);
        RejectReason reason = accounts.checkOpen(accounts.find(accountId));
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        if (timeout == REMOVE) {
            if (timer != null) {
                end(timer);
            }
            outputs.timerSet(accountId, connectionId, 0);
            return RejectReason.NULL_VAL;
        }
        if (timeout < 0 || timeout > MAX_TIMEOUT_MICROS) {
            return RejectReason.INVALID_TIMEOUT;
        }
        if (timer == null) {
            reason = connectionId == WHOLE_ACCOUNT ? RejectReason.NULL_VAL : checkRoom(accountId);
            if (reason != RejectReason.NULL_VAL) {
                return reason;
            }
            timer = add(numbering.commandNumber, accountId, connectionId);
            count(timer, 1);
        }
        queue.put(timer, numbering.timestamp + timeout);
        outputs.timerSet(accountId, connectionId, timer.key);
        expire(numbering.timestamp);
        return RejectReason.NULL_VAL;
    }

    /** Cancels the orders of the timers that expire at or before a time, earliest first. */
    public void expire(long until) {
        while (queue.size() > 0 && queue.firstKey() <= until) {
            Timer timer = queue.first();
            end(timer);
            if (timer.connectionId == WHOLE_ACCOUNT) {
                massCancels.ofDeadMansSwitch(timer.accountId);
            } else {
                massCancels.ofConnection(timer.accountId, timer.connectionId);
            }
        }
    }

    /** Saves or loads the running timers. */
    public void transfer(Snapshot snapshot) {
        if (snapshot.isLoading()) {
            queue.byId().forEach(this::remove);
        }
        connections = snapshot.integer("timers of connections", connections);
        List<Saved> timers = queue.byId().stream()
                .map(timer -> new Saved(timer.id, timer.accountId, timer.connectionId, timer.key))
                .toList();
        snapshot.values(
                "cancel timers",
                timers,
                Saved.class,
                timer -> queue.put(add(timer.id(), timer.accountId(), timer.connectionId()), timer.time()));
    }

    private RejectReason checkRoom(int accountId) {
        Long2ObjectHashMap<Timer> timers = byAccount.get(accountId);
        if (timers != null && timers.size() - (timers.containsKey(WHOLE_ACCOUNT) ? 1 : 0) >= MAX_CONNECTIONS) {
            return RejectReason.MAX_CANCEL_TIMERS;
        }
        int account = accounts.find(accountId);
        RejectReason reason = accounts.isFirm(account) ? RejectReason.NULL_VAL : accounts.checkVerified(account);
        return reason == RejectReason.NULL_VAL
                ? Shares.check(accounts, account, Ledger.TIMERS, connections, capacities.accounts())
                : reason;
    }

    private void end(Timer timer) {
        remove(timer);
        count(timer, -1);
    }

    private void count(Timer timer, int change) {
        if (timer.connectionId != WHOLE_ACCOUNT) {
            connections += change;
            int holder = accounts.holder(accounts.find(timer.accountId));
            accounts.ledger().add(holder + Ledger.TIMERS, change);
        }
    }

    private @Nullable Timer find(int accountId, long connectionId) {
        Long2ObjectHashMap<Timer> timers = byAccount.get(accountId);
        return timers == null ? null : timers.get(connectionId);
    }

    private Timer add(long id, int accountId, long connectionId) {
        Timer timer = new Timer(id, accountId, connectionId);
        byAccount
                .computeIfAbsent(accountId, added -> new Long2ObjectHashMap<>())
                .put(connectionId, timer);
        return timer;
    }

    private void remove(Timer timer) {
        queue.remove(timer);
        Long2ObjectHashMap<Timer> timers = Objects.requireNonNull(byAccount.get(timer.accountId));
        timers.remove(timer.connectionId);
        if (timers.isEmpty()) {
            byAccount.remove(timer.accountId);
        }
    }
}
