package dev.bourse.exchange.core.phase;

import dev.bourse.exchange.core.money.TransferCommands;
import dev.bourse.exchange.core.order.CancelTimers;
import dev.bourse.exchange.core.order.MassCancels;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.Announcements;
import dev.bourse.exchange.core.table.Backlog;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Expiries;
import dev.bourse.exchange.core.table.MarginReviews;
import dev.bourse.exchange.core.table.Markets;
import dev.bourse.exchange.core.table.PhaseTimers;

/** Everything that takes place when the log reaches its time, without a command of its own. Not thread-safe. */
public final class Timers {
    private final OutputNumbering numbering;
    private final Markets markets;
    private final PhaseTimers phaseTimers;
    private final Backlog backlog;
    private final Announcements announcements;
    private final Expiries expiries;
    private final TransferCommands transferCommands;
    private final MarginReviews reviews;
    private final MassCancels massCancels;
    private final CancelTimers cancelTimers;
    private final Phases phases;
    private final CircuitBreaker breaker;
    private final TradingDays days;

    public Timers(
            CoreTables tables,
            TransferCommands transferCommands,
            MassCancels massCancels,
            CancelTimers cancelTimers,
            Phases phases,
            CircuitBreaker breaker,
            TradingDays days) {
        this.numbering = tables.numbering;
        this.markets = tables.markets;
        this.phaseTimers = tables.phaseTimers;
        this.backlog = tables.backlog;
        this.announcements = tables.announcements;
        this.expiries = tables.expiries;
        this.reviews = tables.reviews;
        this.transferCommands = transferCommands;
        this.massCancels = massCancels;
        this.cancelTimers = cancelTimers;
        this.phases = phases;
        this.breaker = breaker;
        this.days = days;
    }

    /** Returns the time at which something is due next in microseconds, or {@link Long#MAX_VALUE}. */
    public long first() {
        long ofOrders = Math.min(Math.min(backlog.first(), reviews.first()), expiries.first());
        return Math.min(Math.min(ofOrders, announcements.first()), firstOfMarkets());
    }

    /** Runs what is due by the time of the current command. */
    public void run() {
        runMarkets();
        transferCommands.expireAnnouncements();
    }

    /** In the order of time, orders expire, auctions end, and markets open, close and end their days. */
    public void runMarkets() {
        long now = numbering.timestamp;
        for (long time = firstOfMarkets(); time <= now; time = firstOfMarkets()) {
            massCancels.expire(time);
            cancelTimers.expire(time);
            breaker.runTimer(time);
            phases.runTimers(time);
            if (markets.first() == time) {
                days.runTransitions(time);
            }
            breaker.check();
        }
        massCancels.expire(now);
    }

    private long firstOfMarkets() {
        return Math.min(
                Math.min(markets.first(), breaker.first()), Math.min(phaseTimers.first(), cancelTimers.first()));
    }
}
