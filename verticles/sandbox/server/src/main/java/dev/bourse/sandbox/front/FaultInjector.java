package dev.bourse.sandbox.front;

import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ParsedRequest;
import dev.bourse.dialect.wire.StreamMessage;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSchedule;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramLog;
import dev.bourse.sandbox.fault.Transcript;
import dev.bourse.sandbox.fault.TranscriptEntry;
import dev.bourse.sandbox.fault.TranscriptEntry.Handling;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.SandboxClock;
import dev.bourse.sandbox.market.SandboxMarket;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes the faults of one trader happen, whatever the protocol, and writes the transcript. It lasts for one generation,
 * and runs on the front's context.
 */
public final class FaultInjector {
    private static final Duration MAX_WAIT_FOR_ATTEMPTS = Duration.ofSeconds(10);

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

    private final SequencedMap<String, String> orderIds = new LinkedHashMap<>();
    private final Set<Promise<Void>> delays = new LinkedHashSet<>();
    private final Set<Future<Void>> attempts = new LinkedHashSet<>();
    private final List<CallWatcher> watchers = new ArrayList<>();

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
        watchers.clear();
        script.faults().stream().map(InjectedFault::of).distinct().forEach(kind -> kind.arm(this));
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
                ? inMarket(market -> market.call(driven -> givePast(driven, script.faults())))
                : Future.succeededFuture(List.of());
        return past.compose(applied -> {
            inject(script);
            applied.forEach(fault -> recorder.add(new TranscriptEntry.Fired(micros, 0, fault)));
            return flushRouting();
        });
    }

    /** Validates all faults before it applies the first. Returns those that have had an effect. */
    private List<Fault> givePast(DrivenMarket market, List<Fault> script) {
        List<BooleanSupplier> effects = new ArrayList<>();
        for (Fault fault : script) {
            String path = "script[" + effects.size() + "]";
            effects.add(InjectedFault.of(fault).prepareAccount(fault, market, Math.toIntExact(account), path));
        }
        return IntStream.range(0, script.size())
                .filter(index -> effects.get(index).getAsBoolean())
                .mapToObj(script::get)
                .toList();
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
        Future<?> known = attempts.isEmpty()
                ? Future.succeededFuture()
                : Future.any(Future.join(List.copyOf(attempts)), after(MAX_WAIT_FOR_ATTEMPTS));
        return known.compose(_ -> flushRouting()).map(_ -> transcript());
    }

    private Future<Void> flushRouting() {
        return Future.fromCompletionStage(
                backends.flushRouting(id -> id == account).toCompletionStage(), context);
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

    /** Breaks all of the trader's streams. */
    public void abortStreams() {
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
        CallInFlight flight = new CallInFlight(this, calls, parsed, call, lastSymbol);
        watchers().forEach(watcher -> watcher.arrived(flight));
        return othersDone.isComplete() ? flight.start() : othersDone.compose(done -> flight.start());
    }

    /** Handles an unsolicited message from the venue. */
    void push(ClientStream stream, StreamMessage message) {
        message.report().ifPresent(report -> learn(report.clientOrderId(), report.orderId()));
        Set<FaultTrigger> event = FaultTrigger.of(message);
        recorder.count(event);
        new MessageInFlight(this, stream, message, schedule.count(event)).start();
        if (message.isFill()) {
            Promise<Void> awaited = nextFill;
            nextFill = Promise.promise();
            awaited.complete();
        }
    }

    void record(TranscriptEntry entry) {
        recorder.add(entry);
    }

    /** Adds a message to the transcript, if it is a report. */
    void record(ClientStream stream, StreamMessage message, Handling handling) {
        message.report()
                .ifPresent(report -> recorder.add(
                        new TranscriptEntry.Reported(clock.micros(), stream.protocol(), report, handling)));
    }

    /** The market identifies orders only by the exchange's ids. */
    void learn(String clientOrderId, String orderId) {
        if (!clientOrderId.isEmpty() && !orderId.isEmpty()) {
            orderIds.putLast(clientOrderId, orderId);
            if (orderIds.size() > MAX_KEPT_IDS) {
                orderIds.pollFirstEntry();
            }
        }
    }

    /** When a fault that fires now ends, on the scale of {@link #nanos}. */
    public long endOf(Fault fault) {
        return clock.monotonicNanos() + fault.duration().toNanos();
    }

    Duration remaining(VenueError error) {
        return Duration.ofNanos(Math.max(0, refusingUntilNanos.getOrDefault(error, 0L) - clock.monotonicNanos()));
    }

    /** A time of the wall clock, as the client's clock measures it. */
    public Duration forClient(Duration duration) {
        return Duration.ofNanos((long) (duration.toNanos() * venueClock.speed()));
    }

    /** Completes after a time, or earlier if the script is replaced. */
    public Future<Void> after(Duration duration) {
        Promise<Void> over = Promise.promise();
        long timer = context.owner().setTimer(Math.max(1, duration.toMillis()), fired -> over.tryComplete());
        delays.add(over);
        return over.future().andThen(ended -> {
            delays.remove(over);
            context.owner().cancelTimer(timer);
        });
    }

    /** Acts on the market, and completes on the front's context. */
    public <T> Future<T> inMarket(Function<SandboxMarket, Future<T>> action) {
        return Future.fromCompletionStage(action.apply(backends.market()).toCompletionStage(), context);
    }

    /** Rejects all requests with this error for the fault's duration. */
    public void refuseDuring(Fault fault, VenueError error) {
        refusingUntilNanos.merge(error, endOf(fault), Math::max);
    }

    /** An unavailable venue reports no other error. */
    Optional<VenueError> lastingRefusal() {
        return Stream.concat(Stream.of(VenueError.UNAVAILABLE), refusingUntilNanos.keySet().stream())
                .filter(error -> remaining(error).isPositive())
                .findFirst();
    }

    /** Starts an action after earlier such actions, and makes new requests wait until it is over. */
    public void holdRequests(Supplier<Future<?>> action) {
        othersDone = othersDone.compose(_ -> action.get().otherwiseEmpty().mapEmpty());
    }

    /** Holds back the messages of all open streams. */
    public void holdStreams(Future<?> until) {
        streams().forEach(stream -> stream.holdUntil(until));
    }

    /** Makes the final transcript wait for an effect that is under way. */
    public Future<Void> track(Future<Void> effect) {
        attempts.add(effect);
        return effect.andThen(_ -> attempts.remove(effect));
    }

    /** Shows all further requests to a watcher, until the script is replaced. */
    public void watch(CallWatcher watcher) {
        watchers.add(watcher);
    }

    /** Removes the watchers of a type. */
    public void unwatch(Class<? extends CallWatcher> type) {
        watchers.removeIf(type::isInstance);
    }

    List<CallWatcher> watchers() {
        return List.copyOf(watchers);
    }

    public boolean canEndProgram() {
        return program.isPresent();
    }

    /** Ends the program, if it {@linkplain #canEndProgram can}. Completes when it has no connection left. */
    public Future<Void> endProgram(Fault fault) {
        ProgramControl control = program.orElseThrow();
        program = Optional.empty();
        return Future.fromCompletionStage(control.end(fault), context).andThen(_ -> abortStreams());
    }

    /** Waits, and then yields whether no request was in flight during that time. */
    public Future<Boolean> staysIdle(Duration duration) {
        long ended = endedCalls;
        return after(duration).map(_ -> calls == ended);
    }

    void callEnded() {
        endedCalls++;
    }

    /** The venue's id of an order, or an empty string if it is unknown. */
    public String orderId(String clientOrderId) {
        return orderIds.getOrDefault(clientOrderId, "");
    }

    public List<ClientStream> streams() {
        return List.copyOf(streams);
    }

    public FaultSchedule schedule() {
        return schedule;
    }

    public long account() {
        return account;
    }

    public SandboxClock venueClock() {
        return venueClock;
    }

    /** The monotonic wall time. */
    public long nanos() {
        return clock.monotonicNanos();
    }

    long micros() {
        return clock.micros();
    }

    Future<Void> nextFill() {
        return nextFill.future();
    }
}
