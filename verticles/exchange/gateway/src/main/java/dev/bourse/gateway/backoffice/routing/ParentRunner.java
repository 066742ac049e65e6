package dev.bourse.gateway.backoffice.routing;

import dev.bourse.gateway.backoffice.routing.algorithm.ParentInstruction;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentOrder;
import dev.bourse.gateway.backoffice.routing.algorithm.WorkingSlice;
import dev.bourse.gateway.backoffice.routing.venue.ChildResult;
import dev.bourse.gateway.backoffice.routing.venue.RoutingDecision;
import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the steps of parent orders. It has no state, so any gateway can take any step. A slice is stored before it is
 * sent, and only the gateway that has stored it sends it. See {@code docs/internals/decisions/0017-parent-orders.md}.
 */
final class ParentRunner {
    private static final Logger LOG = LoggerFactory.getLogger(ParentRunner.class);
    private static final int ATTEMPTS = 8;

    private final ParentStore store;
    private final Venues venues;
    private final DecisionRecords records;
    private final Function<ParentInstruction, Optional<ErrorCode>> objection;
    private final Clock clock;
    private final Counter sent;
    private final Counter missed;
    private final Counter lost;

    /** @param objection returns the reason if an order may no longer trade */
    ParentRunner(
            ParentStore store,
            Venues venues,
            DecisionRecords records,
            Function<ParentInstruction, Optional<ErrorCode>> objection,
            Clock clock,
            Telemetry telemetry) {
        this.store = store;
        this.venues = venues;
        this.records = records;
        this.objection = objection;
        this.clock = clock;
        sent = telemetry.counter("routing.children.sent", "child orders sent to a venue, including paper orders");
        missed = telemetry.counter("routing.children.missed", "child orders that did not reach their venue in time");
        lost = telemetry.counter("routing.children.unknown", "child orders whose result could no longer be found");
    }

    /** Follows the working slice of an order, or sends the next one if it is due. */
    Future<?> step(ParentStore.Stored stored) {
        ParentOrder order = ParentJson.read(stored);
        Optional<ErrorCode> refusal = objection.apply(order.instruction());
        if (order.isOpen() && refusal.isPresent()) {
            return cancel(stored.id(), refusal.get().wireName());
        }
        if (order.progress().working().isPresent()) {
            return collect(
                    stored.id(), order, ticket -> venues.connector(ticket).follow(ticket, now()));
        }
        ListedInstrument instrument = venues.model().listed(order.instruction().symbol());
        BigDecimal quantity = order.slice(
                now(),
                venues.model().since(),
                instrument.lot().times(instrument.volume().total()));
        return quantity.signum() == 0
                ? save(stored, order, Optional.empty())
                : venues.decide(order, quantity).compose(decision -> send(stored, order, decision));
    }

    /** Changes an order, and takes a step so that a resting slice is withdrawn at once. */
    Future<?> change(long id, Consumer<ParentOrder> change) {
        return update(id, ATTEMPTS, order -> {
                    change.accept(order);
                    return Optional.empty();
                })
                .compose(changed -> stepNow(id));
    }

    Future<?> cancel(long id, String reason) {
        return change(id, order -> order.stop(ParentOrder.Status.CANCELLED, reason));
    }

    /** Takes a step before the scheduler would. If it fails, the scheduler repeats it and reports the failure. */
    Future<?> stepNow(long id) {
        return read(id).compose(this::step).otherwiseEmpty();
    }

    Future<ParentStore.Stored> read(long id) {
        return store.read(id).map(found -> found.orElseThrow(() -> unknown(id)));
    }

    static Problem unknown(long id) {
        return Problem.of(ErrorCode.UNKNOWN_ORDER, "The account has no parent order " + id)
                .field("id");
    }

    private Future<Void> send(ParentStore.Stored stored, ParentOrder order, RoutingDecision decision) {
        // Check again, because reading the books took time and has brought the model up to date.
        Optional<ErrorCode> refusal = objection.apply(order.instruction());
        if (refusal.isPresent()) {
            return cancel(stored.id(), refusal.get().wireName()).mapEmpty();
        }
        long sequence = venues.model().applied();
        Optional<ParentStore.Sealed> record = order.decide(decision.children(), now(), sequence)
                ? Optional.of(records.seal(stored.id(), order.progress().decisions(), decision, sequence))
                : Optional.empty();
        return save(stored, order, record)
                .compose(won -> won && !decision.children().isEmpty()
                        ? collect(stored.id(), order, this::place)
                        : Future.succeededFuture());
    }

    private Future<ChildResult> place(VenueConnector.Ticket ticket) {
        sent.increment();
        return venues.connector(ticket).place(ticket);
    }

    /** Makes a call for each child order of the working slice, and stores the results. */
    private Future<Void> collect(
            long id, ParentOrder order, Function<VenueConnector.Ticket, Future<ChildResult>> call) {
        WorkingSlice slice = order.progress().working().orElseThrow();
        int number = order.progress().decisions();
        // With the deadline, the id stays unique if the database was restored from a backup.
        String clientOrderId = "r%s.%s.%s".formatted(id, number, Long.toString(slice.deadline(), Character.MAX_RADIX));
        List<Future<ChildResult>> results = slice.children().stream()
                .map(child -> new VenueConnector.Ticket(clientOrderId, order.instruction(), slice, child))
                .map(call)
                .toList();
        return Future.all(results).compose(all -> report(id, number, all.list()));
    }

    private Future<Void> report(long id, int number, List<ChildResult> results) {
        ParentStore.Sealed record = DecisionRecords.results(number, results);
        return update(
                        id,
                        ATTEMPTS,
                        order -> order.report(number, results, now()) ? Optional.of(record) : Optional.empty())
                .onSuccess(stored -> {
                    for (ChildResult result : results) {
                        if (result.status() == ChildResult.Status.UNKNOWN) {
                            LOG.warn("the result of slice {} of parent order {} is no longer known", number, id);
                            lost.increment();
                        } else if (result.status() == ChildResult.Status.MISSED) {
                            missed.increment();
                        }
                    }
                });
    }

    /** Applies a change to the newest version. The change returns the record to store with it. */
    private Future<Void> update(long id, int attempts, Function<ParentOrder, Optional<ParentStore.Sealed>> change) {
        if (attempts == 0) {
            return Future.failedFuture(Problem.of(ErrorCode.CONFLICT));
        }
        return read(id).compose(stored -> {
                    ParentOrder order = ParentJson.read(stored);
                    Optional<ParentStore.Sealed> record = change.apply(order);
                    return save(stored, order, record);
                })
                .compose(won -> won ? Future.succeededFuture() : update(id, attempts - 1, change));
    }

    private Future<Boolean> save(ParentStore.Stored read, ParentOrder order, Optional<ParentStore.Sealed> record) {
        return store.replace(
                new ParentStore.Stored(read.id(), read.version(), ParentJson.write(order)), order.due(now()), record);
    }

    private long now() {
        return clock.micros();
    }
}
