package dev.bourse.sandbox.front;

import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.ParsedRequest;
import dev.bourse.dialect.wire.StreamMessage;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultSchedule;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramLog;
import dev.bourse.sandbox.fault.Transcript;
import dev.bourse.sandbox.fault.TranscriptEntry;
import dev.bourse.sandbox.fault.TranscriptEntry.Handling;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Makes the faults of one trader happen, whatever the protocol, and writes the transcript. It lasts for one generation,
 * and runs on the front's context.
 */
final class FaultInjector {
    private static final Logger LOG = LoggerFactory.getLogger(FaultInjector.class);

    /** Small enough that the APIs, whose clock is correct, accept a client that has adjusted to the wrong clock. */
    private static final Duration CLOCK_LAG = Duration.ofSeconds(2);

    private static final long TOLERATED_AHEAD_MILLIS = 1_000;

    /** A client may have a connection for reports without having subscribed to them. */
    private static final Duration MAX_WAIT_FOR_REPORT = Duration.ofSeconds(2);

    private static final Duration MAX_WAIT_FOR_ATTEMPTS = Duration.ofSeconds(10);

    /** For so long a fast program must have had all its answers before its timers jump, if it ever pauses. */
    private static final Duration QUIET = Duration.ofMillis(20);

    private static final int MAX_LOOKS_FOR_QUIET = 25;
    private static final FaultKind[] MOVING_CLOCK =
            Stream.of(FaultKind.values()).filter(FaultKind::movesClock).toArray(FaultKind[]::new);

    private static final int MAX_KEPT_ANSWERS = 64;
    private static final int MAX_KEPT_IDS = 10_000;

    private final Context context;
    private final Clock clock;
    private final SandboxClock venueClock;
    private final long account;
    private final Backends backends;
    private final ClientKeys keys;
    private final Transcript.Recorder recorder = new Transcript.Recorder();
    private final Set<ClientStream> streams = new LinkedHashSet<>();
    private final Map<VenueError, Long> refusingUntilNanos = new EnumMap<>(VenueError.class);
    private final SequencedMap<String, String> previousAnswers = new LinkedHashMap<>();
    private final SequencedMap<String, String> orderIds = new LinkedHashMap<>();
    private final Set<Promise<Void>> delays = new LinkedHashSet<>();
    private final Set<Future<Void>> attempts = new LinkedHashSet<>();
    private final DeniedOrders denied = new DeniedOrders();

    /** Each of them completes when a postponed order is to be forwarded. */
    private final Set<Promise<Void>> postponed = new LinkedHashSet<>();

    private FaultSchedule schedule = new FaultSchedule(FaultScript.NONE);
    private Promise<Void> nextFill = Promise.promise();
    private Optional<ProgramControl> program = Optional.empty();
    /** Completes when others have finished acting on the account, and the clock has jumped. Requests wait for it. */
    private Future<Void> othersDone = Future.succeededFuture();

    private String lastSymbol = "";
    private long calls;
    private long endedCalls;

    FaultInjector(
            Context context, Clock clock, SandboxClock venueClock, long account, Backends backends, ClientKeys keys) {
        this.context = context;
        this.clock = clock;
        this.venueClock = venueClock;
        this.account = account;
        this.backends = backends;
        this.keys = keys;
    }

    /** Replaces the script, and ends the faults of the previous one that are still active. */
    void inject(FaultScript script) {
        schedule = new FaultSchedule(script);
        refusingUntilNanos.clear();
        previousAnswers.clear();
        denied.clear();
        streams.forEach(stream -> stream.loseAllUntil(0));
        List.copyOf(delays).forEach(Promise::tryComplete);
        recorder.beginScript();
    }

    void control(Optional<ProgramControl> next) {
        program = next;
    }

    /** First gives the account the past that the script has. If the market refuses that, the old script stays. */
    Future<Void> injectWithPast(FaultScript script) {
        long micros = clock.micros();
        Future<List<Fault>> past = script.faults().stream().anyMatch(fault -> fault.on() == FaultTrigger.START)
                ? inMarket(market -> market.givePast(account, script.faults()))
                : Future.succeededFuture(List.of());
        return past.compose(applied -> {
            inject(script);
            applied.forEach(fault -> recorder.add(new TranscriptEntry.Fired(micros, 0, fault)));
            return Future.succeededFuture();
        });
    }

    Transcript transcript() {
        return recorder.transcript();
    }

    ProgramLog programLog() {
        return recorder.log();
    }

    /** Cuts the delays short, and waits until it is known whether the faults that are under way have had an effect. */
    Future<Transcript> finalTranscript() {
        List.copyOf(delays).forEach(Promise::tryComplete);
        return attempts.isEmpty()
                ? Future.succeededFuture(transcript())
                : Future.any(Future.join(List.copyOf(attempts)), after(MAX_WAIT_FOR_ATTEMPTS))
                        .map(known -> transcript());
    }

    /** How much longer the venue is unavailable to this trader. No stream can be opened in that time. */
    Duration outage() {
        return forClient(remaining(VenueError.UNAVAILABLE));
    }

    void connected(ClientStream stream) {
        streams.add(stream);
        recorder.add(new TranscriptEntry.Connected(clock.micros(), stream.protocol()));
    }

    void disconnected(ClientStream stream, boolean byClient) {
        streams.remove(stream);
        recorder.add(new TranscriptEntry.Disconnected(clock.micros(), stream.protocol(), byClient));
    }

    void abortStreams() {
        List.copyOf(streams).forEach(ClientStream::abort);
    }

    /**
     * Takes a request. Completes when it is forwarded or withheld, so that the connection's next request may follow.
     */
    Future<?> handle(ClientProtocol protocol, ParsedRequest parsed, ClientCall call) {
        ClientRequest request = parsed.request();
        keys.note(parsed.key());
        if (parsed.signedMillis() != 0) {
            venueClock.signed(parsed.signedMillis());
        }
        recorder.add(new TranscriptEntry.Requested(clock.micros(), ++calls, protocol, request));
        if (!request.symbol().isEmpty()) {
            lastSymbol = request.symbol();
        }
        CallInFlight flight = new CallInFlight(calls, parsed, call, schedule.count(FaultTrigger.of(request)));
        return othersDone.isComplete() ? flight.start() : othersDone.compose(done -> flight.start());
    }

    /** Handles an unsolicited message from the venue. */
    void push(ClientStream stream, StreamMessage message) {
        message.report().ifPresent(report -> learn(report.clientOrderId(), report.orderId()));
        Set<FaultTrigger> event = FaultTrigger.of(message);
        recorder.count(event);
        FaultSchedule.Due due = schedule.count(event);
        fire(due, 0, FaultKind.STREAM_SILENCE).ifPresent(fault -> stream.holdUntil(after(fault.duration())));
        if (fire(due, 0, FaultKind.STREAM_CLOSE).isPresent()) {
            lose(stream, message);
            stream.abort();
        } else if (isLost(stream, message, due)) {
            lose(stream, message);
        } else {
            pass(stream, message, due);
        }
        if (message.isFill()) {
            Promise<Void> awaited = nextFill;
            nextFill = Promise.promise();
            awaited.complete();
        }
    }

    private boolean isLost(ClientStream stream, StreamMessage message, FaultSchedule.Due due) {
        if (stream.losesAt(clock.monotonicNanos())) {
            return message.subject() != StreamMessage.Subject.OTHER;
        }
        Optional<Fault> loss = fire(due, 0, FaultKind.STREAM_GAP, FaultKind.MISSING_REPORT);
        loss.ifPresent(fault -> stream.loseAllUntil(endOf(fault)));
        return loss.isPresent();
    }

    private void lose(ClientStream stream, StreamMessage message) {
        record(stream, message, Handling.WITHHELD);
        stream.inTurn(message.text(), () -> stream.lose(message.text()));
    }

    private void pass(ClientStream stream, StreamMessage message, FaultSchedule.Due due) {
        Optional<Future<Void>> delay = fire(due, 0, FaultKind.LATE_REPORT).map(fault -> after(fault.duration()));
        boolean twice = fire(due, 0, FaultKind.DOUBLED_REPORT).isPresent();
        Runnable delivery = () -> {
            record(stream, message, stream.isOpen() ? Handling.DELIVERED : Handling.WITHHELD);
            stream.send(message.text());
            if (twice && stream.isOpen()) {
                record(stream, message, Handling.REPEATED);
                stream.sendAgain(message.text());
            }
        };
        if (delay.isPresent() || stream.isHeld()) {
            record(stream, message, Handling.DELAYED);
        }
        if (delay.isPresent() && stream.protocol().reports() == ClientProtocol.Reports.UNNUMBERED) {
            delay.get().onComplete(over -> stream.inTurn(message.text(), delivery));
        } else {
            delay.ifPresent(stream::holdUntil);
            stream.inTurn(message.text(), delivery);
        }
    }

    /** Adds a message to the transcript, if it is a report. */
    void record(ClientStream stream, StreamMessage message, Handling handling) {
        message.report()
                .ifPresent(report -> recorder.add(
                        new TranscriptEntry.Reported(clock.micros(), stream.protocol(), report, handling)));
    }

    private Optional<Fault> fire(FaultSchedule.Due due, long call, FaultKind... kinds) {
        Optional<Fault> taken = due.take(kinds);
        taken.ifPresent(fault -> recorder.add(new TranscriptEntry.Fired(clock.micros(), call, fault)));
        return taken;
    }

    /** The market identifies orders only by the exchange's ids. */
    private void learn(String clientOrderId, String orderId) {
        if (!clientOrderId.isEmpty() && !orderId.isEmpty()) {
            orderIds.putLast(clientOrderId, orderId);
            if (orderIds.size() > MAX_KEPT_IDS) {
                orderIds.pollFirstEntry();
            }
        }
    }

    private long endOf(Fault fault) {
        return clock.monotonicNanos() + fault.duration().toNanos();
    }

    private Duration remaining(VenueError error) {
        return Duration.ofNanos(Math.max(0, refusingUntilNanos.getOrDefault(error, 0L) - clock.monotonicNanos()));
    }

    /** A time of the wall clock, as the client's clock measures it. */
    private Duration forClient(Duration duration) {
        return Duration.ofNanos((long) (duration.toNanos() * venueClock.speed()));
    }

    /** The timers of a fast program jump with its clock, so a request that is on its way would time out. */
    private Future<Void> quiet(int looks) {
        long ended = endedCalls;
        return venueClock.speed() == 1 || looks == 0
                ? Future.succeededFuture()
                : after(QUIET).compose(_ -> calls == ended ? Future.succeededFuture() : quiet(looks - 1));
    }

    /** Completes after a time, or earlier if the script is replaced. */
    private Future<Void> after(Duration duration) {
        Promise<Void> over = Promise.promise();
        long timer = context.owner().setTimer(Math.max(1, duration.toMillis()), fired -> over.tryComplete());
        delays.add(over);
        return over.future().andThen(ended -> {
            delays.remove(over);
            context.owner().cancelTimer(timer);
        });
    }

    private <T> Future<T> inMarket(Function<FaultMarket, Future<T>> action) {
        return Future.fromCompletionStage(action.apply(backends.market()).toCompletionStage(), context);
    }

    /** One request on its way to the venue and back, with the faults that are due for it. */
    private final class CallInFlight {
        private final long number;
        private final ParsedRequest parsed;
        private final ClientRequest request;
        private final ClientCall call;
        private final FaultSchedule.Due due;
        private final String symbol = lastSymbol;
        private final FaultSchedule script = schedule;
        private final long arrivedNanos = clock.monotonicNanos();
        private final List<Promise<Void>> overtaken = List.copyOf(postponed);

        /**
         * Completes after the answer, with the id of the order that the venue has accepted, or else with an empty
         * string.
         */
        private final Promise<String> concluded = Promise.promise();

        CallInFlight(long number, ParsedRequest parsed, ClientCall call, FaultSchedule.Due due) {
            this.number = number;
            this.parsed = parsed;
            this.request = parsed.request();
            this.call = call;
            this.due = due;
        }

        Future<?> start() {
            if (meetsLastingRefusal() || isStopped()) {
                return Future.succeededFuture();
            }
            return attempt(this::cross, FaultKind.FILL_CROSSES_CANCEL, FaultKind.FILL_CROSSES_REPLACE)
                    .compose(done -> attempt(this::jump, FaultKind.PRICE_JUMP))
                    .compose(done -> attempt(this::halt, FaultKind.HALT))
                    .compose(done -> arrangePieces())
                    .andThen(done -> forward());
        }

        private boolean meetsLastingRefusal() {
            boolean ahead = venueClock.ageMillis(parsed.signedMillis(), venueClock.millis())
                    < CLOCK_LAG.toMillis() - TOLERATED_AHEAD_MILLIS;
            Optional<VenueError> lasting = Stream.of(
                            VenueError.UNAVAILABLE, VenueError.RATE_LIMIT, VenueError.TIMESTAMP_AHEAD)
                    .filter(error -> remaining(error).isPositive() && (ahead || error != VenueError.TIMESTAMP_AHEAD))
                    .findFirst();
            lasting.ifPresent(this::refuse);
            return lasting.isPresent();
        }

        /** Fires one of the faults that keep the request from the venue. */
        private boolean isStopped() {
            if (beginsRefusing(FaultKind.MAINTENANCE, VenueError.UNAVAILABLE)) {
                List.copyOf(streams).forEach(ClientStream::shutDown);
                return true;
            }
            if (beginsRefusing(FaultKind.RATE_LIMIT, VenueError.RATE_LIMIT)
                    || (parsed.signedMillis() != 0 && beginsRefusing(FaultKind.WRONG_CLOCK, VenueError.TIMESTAMP_AHEAD))
                    || beginsRefusing(FaultKind.REFUSAL, VenueError.TRY_AGAIN)) {
                return true;
            }
            Optional<Fault> lost = fire(due, number, FaultKind.LOST_REQUEST);
            lost.ifPresent(fault -> {
                call.withhold();
                timeOut(fault);
            });
            return lost.or(() -> fire(due, number, FaultKind.LATE_EXECUTION).map(this::postpone))
                    .isPresent();
        }

        /** Lets the order time out, and forwards it when a later order or query has overtaken it. */
        private Fault postpone(Fault fault) {
            Promise<Void> turn = Promise.promise();
            postponed.add(turn);
            after(fault.duration()).onComplete(over -> turn.tryComplete());
            call.postpone(turn::tryComplete);
            Future<Void> attempt = turn.future()
                    .andThen(now -> postponed.remove(turn))
                    .compose(now -> call.forward())
                    .onSuccess(this::note)
                    .mapEmpty();
            attempts.add(attempt);
            attempt.onComplete(over -> attempts.remove(attempt));
            end(Outcome.UNKNOWN, () -> call.fail(VenueError.TIMEOUT, Duration.ZERO));
            return fault;
        }

        private void note(VenueAnswer answer) {
            recorder.add(new TranscriptEntry.Answered(
                    clock.micros(),
                    number,
                    new VenueAnswer(answer.outcome(), answer.orderId(), shown(answer, answer.text()))));
            if (answer.isAccepted()) {
                learn(request.clientOrderId(), answer.orderId());
                denied.accepted(answer.orderId(), clock.monotonicNanos(), due);
            }
        }

        /** Answers a query as if a new order did not exist, if there is one to deny. */
        private boolean denies(VenueAnswer answer) {
            Consumer<Fault> fired = fault -> recorder.add(new TranscriptEntry.Fired(clock.micros(), number, fault));
            String text = answer.text();
            String hidden = "";
            for (String order : denied.ids(arrivedNanos)) {
                Optional<String> rest = request.hasTarget()
                        ? Optional.of("").filter(nothing -> order.equals(answer.orderId()))
                        : call.without(text, order);
                if (rest.isPresent() && denied.denies(order, arrivedNanos, fired)) {
                    text = rest.get();
                    hidden = order;
                }
            }
            if (hidden.isEmpty()) {
                return false;
            }
            note(new VenueAnswer(answer.outcome(), hidden, answer.text()));
            if (request.hasTarget()) {
                end(Outcome.REFUSED, () -> call.fail(VenueError.UNKNOWN_ORDER, Duration.ZERO));
            } else {
                deliver(answer, text);
            }
            return true;
        }

        private boolean beginsRefusing(FaultKind kind, VenueError error) {
            Optional<Fault> fired = fire(due, number, kind);
            fired.ifPresent(fault -> {
                refusingUntilNanos.put(error, endOf(fault));
                refuse(error);
            });
            return fired.isPresent();
        }

        private void refuse(VenueError error) {
            call.withhold();
            Duration retryAfter = error == VenueError.TIMESTAMP_AHEAD ? Duration.ZERO : forClient(remaining(error));
            end(Outcome.REFUSED, () -> call.fail(error, retryAfter));
        }

        private void forward() {
            if (due.has(FaultKind.FAILOVER) || due.has(FaultKind.KILL)) {
                // Otherwise chance would decide whether the reports get out before the connections break.
                streams.forEach(stream -> stream.holdUntil(concluded.future().mapEmpty()));
            }
            if (request.action() == Action.ORDER || request.asksForOrders()) {
                concluded.future().onComplete(answered -> overtaken.forEach(Promise::tryComplete));
            }
            Future<Void> filled = nextFill.future();
            concluded.future().onComplete(_ -> attempt(this::passTime, MOVING_CLOCK));
            call.forward()
                    .onFailure(broken -> {
                        disconnect();
                        concluded.complete("");
                    })
                    .onSuccess(answer -> {
                        if (request.asksForOrders() && denies(answer)) {
                            concluded.complete("");
                            return;
                        }
                        note(answer);
                        if (!answer.isAccepted()) {
                            deliver(answer, answer.text());
                            concluded.complete("");
                            return;
                        }
                        attempt(fault -> fillAndWait(answer.orderId(), fault, filled), FaultKind.FILL_BEFORE_ANSWER)
                                .andThen(done -> conclude(answer))
                                .andThen(done -> concluded.complete(answer.orderId()))
                                .onComplete(done -> letOthersAct(answer.orderId()));
                    });
        }

        private void letOthersAct(String answeredOrder) {
            String order = answeredOrder.isEmpty() ? request.orderId() : answeredOrder;
            FaultMarket.Target target = new FaultMarket.Target(account, symbol, order);
            for (FaultKind kind : FaultKind.values()) {
                if (due.has(kind) && kind.isActOfOthers()) {
                    othersDone = othersDone.compose(done ->
                            attempt(_ -> inMarket(market -> market.actOn(target, kind)), kind));
                }
            }
        }

        private void conclude(VenueAnswer answer) {
            Optional<Future<Void>> killed = endProgram(FaultKind.KILL);
            if (killed.isPresent()) {
                // The connections stay silent until then, since the program would react if they broke.
                Future<Void> gone = killed.get().andThen(dead -> disconnect());
                streams.forEach(stream -> stream.holdUntil(gone));
                return;
            }
            Optional<Fault> lost = fire(due, number, FaultKind.LOST_ANSWER, FaultKind.FAILOVER);
            if (lost.isEmpty()) {
                deliver(answer, distort(answer.text()));
                var _ = endProgram(FaultKind.RESTART);
            } else if (lost.get().kind() == FaultKind.LOST_ANSWER) {
                timeOut(lost.get());
            } else {
                refusingUntilNanos.put(VenueError.UNAVAILABLE, endOf(lost.get()));
                disconnect();
                abortStreams();
            }
        }

        /** Fires such a fault if it is due and the program can be ended. Completes when that has no connection left. */
        private Optional<Future<Void>> endProgram(FaultKind kind) {
            return program.filter(_ -> call.isAwaited())
                    .flatMap(control -> fire(due, number, kind).map(control::end))
                    .map(ended -> {
                        program = Optional.empty();
                        return Future.fromCompletionStage(ended, context).andThen(dead -> abortStreams());
                    });
        }

        private String distort(String text) {
            return switch (request.action()) {
                case TIME ->
                    remaining(VenueError.TIMESTAMP_AHEAD).isPositive()
                            ? call.setBack(text, forClient(CLOCK_LAG))
                            : text;
                case QUERY, MARKET_QUERY -> perhapsStale(text);
                case ORDER, CANCEL, REPLACE, OTHER -> text;
            };
        }

        private String perhapsStale(String text) {
            if (parsed.queryKey().isEmpty() || !schedule.awaits(FaultKind.STALE_ANSWER)) {
                return text;
            }
            String previous = previousAnswers.putLast(parsed.queryKey(), text);
            if (previousAnswers.size() > MAX_KEPT_ANSWERS) {
                previousAnswers.pollFirstEntry();
            }
            if (previous == null || call.content(previous).equals(call.content(text))) {
                return text;
            }
            return fire(due, number, FaultKind.STALE_ANSWER).isPresent() ? previous : text;
        }

        private void timeOut(Fault fault) {
            switch (fault.ending()) {
                case ERROR ->
                    after(fault.duration())
                            .onComplete(
                                    over -> end(Outcome.UNKNOWN, () -> call.fail(VenueError.TIMEOUT, Duration.ZERO)));
                case CLOSE -> after(fault.duration()).onComplete(over -> disconnect());
                case SILENCE ->
                    end(Outcome.UNKNOWN, () -> {
                        call.leaveUnanswered();
                        return "no answer";
                    });
            }
        }

        private void deliver(VenueAnswer answer, String text) {
            end(answer.outcome(), () -> {
                call.answer(text);
                return shown(answer, text);
            });
        }

        private void disconnect() {
            end(Outcome.UNKNOWN, () -> {
                call.disconnect();
                return "the connection broke";
            });
        }

        private void end(Outcome outcome, Supplier<String> ending) {
            long micros = clock.micros();
            endedCalls++;
            boolean awaited = call.isAwaited();
            String text = ending.get();
            recorder.add(
                    awaited
                            ? new TranscriptEntry.Received(micros, number, outcome, text)
                            : new TranscriptEntry.Received(
                                    micros, number, Outcome.UNKNOWN, "the connection had ended"));
        }

        /**
         * Waits for the fault's duration, unless the script was replaced while the market answered. No effect may
         * remain then.
         */
        private Future<Void> lasting(Fault fault) {
            return script.equals(schedule) ? after(fault.duration()) : Future.succeededFuture();
        }

        /** The text for the transcript. Results of non-trading calls are left out, because they can contain secrets. */
        private String shown(VenueAnswer answer, String text) {
            return request.action() == Action.OTHER && answer.isAccepted() ? "" : ClientRequest.shortened(text);
        }

        /** Tries a fault in the market, if one is due. It has fired only if it had an effect. Never fails. */
        private Future<Void> attempt(Function<Fault, Future<Boolean>> effect, FaultKind... kinds) {
            Fault fault = due.take(kinds).orElse(null);
            if (fault == null) {
                return Future.succeededFuture();
            }
            long micros = clock.micros();
            Future<Void> attempt = Future.succeededFuture(fault)
                    .compose(effect)
                    .onFailure(failure -> LOG.atLevel(failure instanceof Problem ? Level.DEBUG : Level.WARN)
                            .log("the fault {} had no effect: {}", fault.kind().wireName(), failure.toString()))
                    .otherwise(false)
                    .onSuccess(happened -> {
                        if (happened && script.equals(schedule)) {
                            recorder.add(new TranscriptEntry.Fired(micros, number, fault));
                        } else {
                            due.putBack(fault);
                        }
                    })
                    .mapEmpty();
            attempts.add(attempt);
            return attempt.andThen(over -> attempts.remove(attempt));
        }

        /** A cancel that names no order applies to all orders. */
        private Future<Boolean> cross(Fault fault) {
            if (!request.orderId().isEmpty()) {
                return fill(request.orderId(), fault);
            }
            return request.originalClientOrderId().isEmpty()
                    ? inMarket(market ->
                            market.fill(new FaultMarket.Target(account, request.symbol(), ""), fault.percent(), 1))
                    : fill(orderIds.getOrDefault(request.originalClientOrderId(), ""), fault);
        }

        /**
         * A taker must find the pieces in the book, while a resting order gets them after its answer. Completes when
         * the order may proceed.
         */
        private Future<Void> arrangePieces() {
            Promise<Void> ready = Promise.promise();
            Function<Fault, Future<Boolean>> inPieces =
                    fault -> inMarket(market -> market.offerPieces(request, fault.percent(), fault.pieces()))
                            .onSuccess(offered -> ready.tryComplete())
                            .compose(offered -> concluded
                                    .future()
                                    .compose(order -> offered.isEmpty()
                                            ? fill(order, fault)
                                            : inMarket(market -> market.withdrawPieces(symbol, offered))));
            attempt(inPieces, FaultKind.FILL_IN_PIECES).onComplete(over -> ready.tryComplete());
            return ready.future();
        }

        private Future<Boolean> fill(String orderId, Fault fault) {
            if (orderId.isEmpty()) {
                return Future.succeededFuture(false);
            }
            FaultMarket.Target order = new FaultMarket.Target(account, request.symbol(), orderId);
            return inMarket(market -> market.fill(order, fault.percent(), Math.max(1, fault.pieces())));
        }

        /** An order that has already traded needs no fill. Its answer only has to wait for its report. */
        private Future<Boolean> fillAndWait(String order, Fault fault, Future<Void> reported) {
            return fill(order, fault).compose(traded -> {
                boolean listens =
                        streams.stream().anyMatch(stream -> stream.protocol().hasReports());
                Future<?> passed =
                        traded && listens ? Future.any(reported, after(MAX_WAIT_FOR_REPORT)) : Future.succeededFuture();
                return passed.compose(done -> lasting(fault)).map(over -> traded || reported.isComplete());
            });
        }

        private Future<Boolean> jump(Fault fault) {
            return inMarket(market -> market.jump(symbol, fault.percent()).map(true));
        }

        private Future<Boolean> passTime(Fault fault) {
            boolean outage = fault.kind() == FaultKind.OUTAGE;
            if (outage) {
                refusingUntilNanos.merge(VenueError.UNAVAILABLE, endOf(fault), Math::max);
                // A connection that breaks at once would take the answer with it.
                after(QUIET).onComplete(_ -> abortStreams());
            }
            return quiet(MAX_LOOKS_FOR_QUIET)
                    .compose(_ -> jumping(outage, market -> market.passTime(fault, symbol)))
                    .onSuccess(passed -> passed.ifPresent(jump ->
                            lasting(fault).onComplete(_ -> jumping(outage, market -> market.endJump(jump)))))
                    .compose(passed -> outage && passed.isPresent()
                            ? jump(fault).otherwise(true)
                            : Future.succeededFuture(passed.isPresent()));
        }

        /** Requests wait for a jump, since they would time out on a slow machine. Those of an outage are refused. */
        private <T> Future<T> jumping(boolean outage, Function<FaultMarket, Future<T>> jump) {
            Future<T> done = inMarket(jump);
            if (!outage) {
                othersDone = othersDone.compose(_ -> done.otherwiseEmpty().mapEmpty());
            }
            return done;
        }

        private Future<Boolean> halt(Fault fault) {
            return inMarket(market -> market.halt(symbol)).onSuccess(halted -> {
                if (halted) {
                    lasting(fault).onComplete(over -> backends.market().resume(symbol));
                }
            });
        }
    }
}
