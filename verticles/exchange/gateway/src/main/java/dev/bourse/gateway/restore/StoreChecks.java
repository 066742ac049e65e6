package dev.bourse.gateway.restore;

import dev.bourse.admin.store.AuditLog;
import dev.bourse.admin.store.Mismatch;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.Store;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.port.CheckedStore;
import dev.bourse.gateway.port.CheckedStore.State;
import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.redis.RedisUnavailableException;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares stores with the exchange, at the start and from then on. Each side remembers the other: a store has the
 * exchange's timelines and an output, and the journal has the store's id and progress. So whichever of them is deleted,
 * replaced or put back from an old copy, the other one notices.
 *
 * <p>A mismatch fails the start. Later, only a mismatch of the users' database ends the gateway, because trading needs
 * no other store. Runs on the gateway's context.
 */
public final class StoreChecks {
    private static final Logger LOG = LoggerFactory.getLogger(StoreChecks.class);
    private static final Retry UNTIL_ANSWERED =
            new Retry(Duration.ofMillis(100), Duration.ofSeconds(2), Integer.MAX_VALUE);
    private static final long ROUND_MILLIS = 1_000;
    /**
     * Progress is reported to the journal this many rounds late, so that a replica that lags slightly can take over.
     */
    private static final int SETTLING_ROUNDS = 5;

    private static final long STOP_MILLIS = 1_000;

    private final FeatureContext gateway;
    private final ExchangeService exchange;
    private final AuditLog audit;
    private final List<String> accepted;
    private final List<Watch> watches = new ArrayList<>();
    private boolean stopped;

    /** @param accepted the codes of the mismatches that an operator has accepted */
    public StoreChecks(FeatureContext gateway, AuditLog audit, List<String> accepted) {
        this.gateway = gateway;
        this.audit = audit;
        this.accepted = accepted;
        exchange = gateway.exchange();
    }

    /**
     * Checks stores, one after the other, and goes on doing so. It waits for the exchange and for the users' database.
     * Another store that does not answer is checked once it does.
     *
     * @return fails with a {@link StartFailure} if a store does not fit
     */
    public Future<?> watch(List<CheckedStore> stores) {
        Future<?> checked = UNTIL_ANSWERED.call(gateway.vertx(), failure -> !stopped, exchange::synchronise);
        for (CheckedStore store : stores) {
            // An exchange without a journal has no timeline, and its stores outlive it.
            checked = checked.compose(before ->
                    exchange.model().timelines().all().isEmpty() ? Future.succeededFuture() : new Watch(store).start());
        }
        return checked;
    }

    /** Reports the stores' progress to the exchange, and gives up after a second. Never fails. */
    public Future<Void> stop() {
        stopped = true;
        return Future.join(watches.stream()
                        .filter(watch -> exchange.isCurrent())
                        .map(watch -> watch.check(/* exact= */ true))
                        .toList())
                .timeout(STOP_MILLIS, TimeUnit.MILLISECONDS)
                .otherwiseEmpty()
                .mapEmpty();
    }

    private final class Watch {
        private final CheckedStore store;
        private final boolean essential;
        private long declaredId = -1;
        private long declared;
        private long settled;
        private long settling;
        private long rounds;
        private String reported = "";
        private volatile boolean unfit;

        Watch(CheckedStore store) {
            this.store = store;
            essential = store.kind() == Store.USERS;
        }

        Future<Void> start() {
            exchange.requireTimelines(exchange.model().timelines());
            return UNTIL_ANSWERED
                    .call(
                            gateway.vertx(),
                            failure -> essential && !stopped && !(failure instanceof StartFailure),
                            () -> check(/* exact= */ true).onFailure(this::reportOutage))
                    .recover(failure -> essential || failure instanceof StartFailure
                            ? Future.failedFuture(failure)
                            : Future.succeededFuture())
                    .onSuccess(checked -> {
                        watches.add(this);
                        gateway.telemetry()
                                .gauge(
                                        "gateway.store.mismatch",
                                        "1 if a store was deleted, replaced or rolled"
                                                + " back while the gateway was running",
                                        () -> unfit ? 1 : 0,
                                        "store",
                                        store.kind().name().toLowerCase(Locale.ROOT));
                        next();
                    });
        }

        private void next() {
            gateway.vertx().setTimer(essential ? ROUND_MILLIS : SETTLING_ROUNDS * ROUND_MILLIS, timer -> {
                if (!stopped && exchange.failure().isEmpty()) {
                    Future<Void> round = exchange.isCurrent() ? check(/* exact= */ false) : Future.succeededFuture();
                    round.onSuccess(fits -> unfit = false)
                            .onFailure(this::onFailure)
                            .onComplete(ended -> next());
                }
            });
        }

        private void onFailure(Throwable failure) {
            if (!(failure instanceof StartFailure)) {
                reportOutage(failure);
            } else if (essential) {
                exchange.refuse(String.valueOf(failure.getMessage()));
            } else if (!unfit) {
                LOG.error("trading continues, but the next start will fail: {}", failure.getMessage());
            }
            unfit |= failure instanceof StartFailure;
        }

        /** The links to the exchange and to the servers report their own outages. */
        private void reportOutage(Throwable failure) {
            boolean known = failure instanceof Problem
                    || failure instanceof RedisUnavailableException
                    || failure instanceof StartFailure;
            if (!known && !stopped && !reported.equals(failure.toString())) {
                reported = failure.toString();
                LOG.warn("cannot compare {} with the exchange: {}", store.name(), reported);
            }
        }

        /** @param exact whether the journal remembers all of the store's progress, and not only what has settled */
        Future<Void> check(boolean exact) {
            return store.read().compose(found -> {
                if (exact || !essential || ++rounds % SETTLING_ROUNDS == 0) {
                    settled = exact ? found.progress() : settling;
                    settling = found.progress();
                }
                // Another gateway may be ahead of this one.
                Future<?> current =
                        found.output() > exchange.model().applied() ? exchange.synchronise() : Future.succeededFuture();
                return current.compose(reached -> mismatch(found))
                        .compose(mismatch ->
                                // A new store may have inherited an ID meanwhile, and its progress is then still
                                // unchecked.
                                (found.isNew() ? store.read() : Future.succeededFuture(found))
                                        .compose(again ->
                                                again.id() == found.id() ? settle(found, mismatch) : check(exact)));
            });
        }

        private Future<Optional<Mismatch>> mismatch(State found) {
            Optional<Mismatch> ofPosition = JournalMismatches.ofPosition(
                    store, found, exchange.model().timelines(), exchange.model().applied());
            boolean unchanged = found.id() == declaredId && found.progress() >= declared && settled <= declared;
            if (ofPosition.isPresent() || unchanged) {
                return Future.succeededFuture(ofPosition);
            }
            return declare(found, /* replace= */ false).compose(outcome -> {
                RejectReason reason = outcome.rejection().orElse(null);
                Future<?> inherited = reason == RejectReason.OTHER_STORE && found.isNew()
                        ? store.inherit(outcome.allowed())
                        : Future.succeededFuture();
                // Between the reading and the command, another process may have created the store or added to it.
                return reason == null
                        ? Future.succeededFuture(Optional.empty())
                        : inherited
                                .compose(done -> store.read())
                                .map(again -> explain(again, reason, outcome.allowed()));
            });
        }

        private Optional<Mismatch> explain(State found, RejectReason reason, long expected) {
            if (reason == RejectReason.OTHER_STORE) {
                return Optional.of(JournalMismatches.ofOtherStore(store, found, expected))
                        .filter(other -> found.id() != expected);
            }
            return Optional.of(JournalMismatches.ofOldStore(store, found, expected))
                    .filter(old -> found.progress() < expected);
        }

        /** The position is stored last, so that the next start repeats any step that a failure has interrupted. */
        private Future<Void> settle(State found, Optional<Mismatch> mismatch) {
            if (mismatch.isPresent()) {
                String code = mismatch.get().code();
                return code.isEmpty() || !accepted.contains(code)
                        ? Future.failedFuture(mismatch.get().refusal())
                        : audit.add(mismatch.get().accept(gateway.clock()))
                                .compose(recorded -> store.adopt(found, /* accepted= */ true))
                                .compose(adopted -> declare(found, /* replace= */ true))
                                .compose(replaced -> save(found));
            }
            Timelines stored = found.timelines();
            if (stored.equals(exchange.model().timelines())) {
                return essential && found.output() < exchange.model().applied()
                        ? save(found)
                        : Future.succeededFuture();
            }
            return stored.all().isEmpty()
                    ? save(found)
                    : store.adopt(found, /* accepted= */ false).compose(adopted -> save(found));
        }

        private Future<CommandOutcome> declare(State found, boolean replace) {
            long remembered = Math.min(settled, found.progress());
            return exchange.submit(exchange.commands()
                            .declareStore(store.kind(), found.id(), found.progress(), remembered, replace))
                    .map(answer -> CommandOutcome.of(answer, 0))
                    .onSuccess(outcome -> {
                        if (outcome.rejection().isEmpty()) {
                            declaredId = found.id();
                            declared = remembered;
                        }
                    });
        }

        private Future<Void> save(State found) {
            return found.id() == 0
                    ? Future.succeededFuture()
                    : store.save(
                                    found,
                                    exchange.model().timelines(),
                                    exchange.model().applied())
                            .mapEmpty();
        }
    }
}
