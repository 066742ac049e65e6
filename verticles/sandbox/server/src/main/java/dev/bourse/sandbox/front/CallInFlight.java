package dev.bourse.sandbox.front;

import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.ParsedRequest;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSchedule;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.TranscriptEntry;
import dev.bourse.sandbox.market.HouseFaults;
import dev.bourse.sandbox.market.HouseFaults.Target;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** One request on its way to the venue and back. It runs the hooks of the faults that are due for it. */
public final class CallInFlight {
    private static final Logger LOG = LoggerFactory.getLogger(CallInFlight.class);

    private final FaultInjector venue;
    private final long number;
    private final ParsedRequest parsed;
    private final ClientRequest request;
    private final ClientCall call;
    private final String symbol;
    private final FaultSchedule script;
    private final FaultSchedule.Due due;
    private final long arrivedNanos;
    private final Promise<String> concluded = Promise.promise();
    private final Promise<Optional<VenueAnswer>> acceptance = Promise.promise();
    private Future<Void> fillReported;

    CallInFlight(FaultInjector venue, long number, ParsedRequest parsed, ClientCall call, String symbol) {
        this.venue = venue;
        this.number = number;
        this.parsed = parsed;
        this.call = call;
        this.symbol = symbol;
        request = parsed.request();
        script = venue.schedule();
        due = script.count(FaultTrigger.of(request));
        arrivedNanos = venue.nanos();
        fillReported = venue.nextFill();
    }

    Future<?> start() {
        Optional<VenueError> lasting = venue.lastingRefusal();
        lasting.ifPresent(this::refuse);
        if (lasting.isPresent()
                || venue.watchers().stream().anyMatch(watcher -> watcher.intercept(this))
                || untilHandled(fault -> InjectedFault.of(fault).intercept(fault, this))) {
            return Future.succeededFuture();
        }
        return inTurn(fault -> InjectedFault.of(fault).beforeExecution(fault, this))
                .andThen(_ -> forward());
    }

    private void forward() {
        concluded().onComplete(_ -> acceptance.tryComplete(Optional.empty()));
        fillReported = venue.nextFill();
        concluded()
                .onComplete(_ -> untilHandled(fault -> InjectedFault.of(fault).afterResponse(fault, this)));
        call.forward().onSuccess(this::answered).onFailure(_ -> {
            disconnect();
            concluded.complete("");
        });
    }

    private void answered(VenueAnswer answer) {
        if (venue.watchers().stream().anyMatch(watcher -> watcher.respond(this, answer))) {
            concluded.complete("");
            return;
        }
        note(answer);
        if (!answer.isAccepted()) {
            deliver(answer, answer.text());
            concluded.complete("");
            return;
        }
        acceptance.complete(Optional.of(answer));
        inTurn(fault -> InjectedFault.of(fault).afterExecution(fault, this, answer))
                .andThen(_ -> {
                    if (!untilHandled(fault -> InjectedFault.of(fault).respond(fault, this, answer))) {
                        deliver(answer);
                    }
                })
                .andThen(_ -> concluded.complete(answer.orderId()))
                .onComplete(_ ->
                        due.faults().forEach(fault -> InjectedFault.of(fault).afterAcceptance(fault, this, answer)));
    }

    private boolean untilHandled(Predicate<Fault> hook) {
        return due.faults().stream().anyMatch(hook);
    }

    /** While one hook waits, another request can fire the next fault. */
    private Future<Void> inTurn(Function<Fault, Future<?>> hook) {
        Future<Void> done = Future.succeededFuture();
        for (Fault fault : due.faults()) {
            done = done.compose(_ -> due.first(fault.kind())
                    .map(hook)
                    .orElseGet(Future::succeededFuture)
                    .mapEmpty());
        }
        return done;
    }

    public FaultInjector venue() {
        return venue;
    }

    public ParsedRequest parsed() {
        return parsed;
    }

    public ClientRequest request() {
        return request;
    }

    public ClientCall client() {
        return call;
    }

    public FaultSchedule.Due due() {
        return due;
    }

    public long arrivedNanos() {
        return arrivedNanos;
    }

    /** The request's symbol, or else the last one that the client has named. */
    public String symbol() {
        return symbol;
    }

    /** Completes after the response to a forwarded request, with the accepted order's id or an empty string. */
    public Future<String> concluded() {
        return concluded.future();
    }

    /** Completes with the venue's response if it accepts the forwarded request, and otherwise empty. */
    public Future<Optional<VenueAnswer>> acceptance() {
        return acceptance.future();
    }

    /** Completes with the first fill report after the request was forwarded. */
    public Future<Void> fillReported() {
        return fillReported;
    }

    /** Takes a due fault out of the schedule, and records that it has fired. */
    public void fire(Fault fault) {
        due.take(fault);
        venue.record(new TranscriptEntry.Fired(venue.micros(), number, fault));
    }

    /** Tries a due fault. It fires if the effect yields true, and otherwise stays in the schedule. Never fails. */
    public Future<Void> attempt(Fault fault, Supplier<Future<Boolean>> effect) {
        if (!due.take(fault)) {
            return Future.succeededFuture();
        }
        long micros = venue.micros();
        Future<Void> attempt = Future.succeededFuture()
                .compose(_ -> effect.get())
                .onFailure(failure -> LOG.atLevel(failure instanceof Problem ? Level.DEBUG : Level.WARN)
                        .log("the fault {} had no effect: {}", fault.kind().wireName(), failure.toString()))
                .otherwise(false)
                .onSuccess(happened -> {
                    if (happened && script.equals(venue.schedule())) {
                        venue.record(new TranscriptEntry.Fired(micros, number, fault));
                    } else {
                        due.putBack(fault);
                    }
                })
                .mapEmpty();
        return venue.track(attempt);
    }

    /**
     * Waits for the fault's duration, unless the script was replaced while the market answered. No effect may remain
     * then.
     */
    public Future<Void> lasting(Fault fault) {
        return script.equals(venue.schedule()) ? venue.after(fault.duration()) : Future.succeededFuture();
    }

    /** Fills the fault's percentage of an order. False if the id is empty, or nothing could trade. */
    public Future<Boolean> fill(String orderId, Fault fault) {
        if (orderId.isEmpty()) {
            return Future.succeededFuture(false);
        }
        Target order = new Target(venue.account(), request.symbol(), orderId);
        return venue.inMarket(
                market -> new HouseFaults(market).fill(order, fault.percent(), Math.max(1, fault.pieces())));
    }

    /** Records the venue's response in the transcript. */
    public void note(VenueAnswer answer) {
        venue.record(new TranscriptEntry.Answered(
                venue.micros(),
                number,
                new VenueAnswer(answer.outcome(), answer.orderId(), shown(answer, answer.text()))));
        if (answer.isAccepted()) {
            venue.learn(request.clientOrderId(), answer.orderId());
            venue.watchers().forEach(watcher -> watcher.accepted(this, answer));
        }
    }

    /** Rejects the request without forwarding it. */
    public void refuse(VenueError error) {
        call.withhold();
        fail(Outcome.REFUSED, error);
    }

    /** Ends the call with an error. The outcome is what the client can conclude from it. */
    public void fail(Outcome outcome, VenueError error) {
        end(outcome, () -> call.fail(error, venue.forClient(venue.remaining(error))));
    }

    /** Ends the call after the fault's duration, as its ending says. */
    public void timeOut(Fault fault) {
        switch (fault.ending()) {
            case ERROR -> venue.after(fault.duration()).onComplete(over -> fail(Outcome.UNKNOWN, VenueError.TIMEOUT));
            case CLOSE -> venue.after(fault.duration()).onComplete(over -> disconnect());
            case SILENCE ->
                end(Outcome.UNKNOWN, () -> {
                    call.leaveUnanswered();
                    return "no response";
                });
        }
    }

    /** Ends an accepted call normally, with the body that the watchers make of it. */
    public void deliver(VenueAnswer answer) {
        String text = answer.text();
        for (CallWatcher watcher : venue.watchers()) {
            text = watcher.rewrite(this, text);
        }
        deliver(answer, text);
    }

    /** Ends the call with this body. */
    public void deliver(VenueAnswer answer, String text) {
        end(answer.outcome(), () -> {
            call.answer(text);
            return shown(answer, text);
        });
    }

    /** Ends the call by breaking its connection. */
    public void disconnect() {
        end(Outcome.UNKNOWN, () -> {
            call.disconnect();
            return "the connection dropped";
        });
    }

    private void end(Outcome outcome, Supplier<String> ending) {
        long micros = venue.micros();
        venue.callEnded();
        boolean awaited = call.isAwaited();
        String text = ending.get();
        venue.record(
                awaited
                        ? new TranscriptEntry.Received(micros, number, outcome, text)
                        : new TranscriptEntry.Received(
                                micros, number, Outcome.UNKNOWN, "the connection was already closed"));
    }

    /** The text for the transcript. Results of non-trading calls are left out, because they can contain secrets. */
    private String shown(VenueAnswer answer, String text) {
        return request.action() == Action.OTHER && answer.isAccepted() ? "" : ClientRequest.shortened(text);
    }
}
