package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.truth.AccountHistory.Encounter;
import dev.bourse.crashtest.truth.AccountHistory.Moment;
import dev.bourse.crashtest.truth.AccountHistory.TrueEvent;
import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.crashtest.truth.Exposure;
import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.StreamReport;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.Transcript;
import dev.bourse.sandbox.fault.TranscriptEntry;
import dev.bourse.sandbox.fault.TranscriptEntry.Answered;
import dev.bourse.sandbox.fault.TranscriptEntry.Fired;
import dev.bourse.sandbox.fault.TranscriptEntry.Handling;
import dev.bourse.sandbox.fault.TranscriptEntry.Received;
import dev.bourse.sandbox.fault.TranscriptEntry.Reported;
import dev.bourse.sandbox.fault.TranscriptEntry.Requested;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The evidence of a run, written by hand. Each step takes a second, and each order buys 10 ACME. */
public final class ScriptedRun {
    private ClientProtocol protocol = ClientProtocol.socket("binance", ClientProtocol.Reports.UNNUMBERED);

    private final Transcript.Recorder transcript = new Transcript.Recorder();
    private final List<Moment> moments = new ArrayList<>(List.of(new Moment(0, List.of(), List.of())));
    private final List<TrueOrder> orders = new ArrayList<>();
    private final ProgramOutput output = new ProgramOutput();
    private final List<Long> restarts = new ArrayList<>();
    private BigDecimal position = BigDecimal.ZERO;
    private long now;
    private long calls;

    static Fault fault(String kind, String on) {
        return FaultScript.read(List.of(Map.of("fault", kind, "on", on)))
                .faults()
                .getFirst();
    }

    /** The further requests go to a stock broker. */
    public ScriptedRun atBroker() {
        protocol = protocol.asBroker();
        return this;
    }

    ScriptedRun asksForTheTime() {
        return call(new ClientRequest(Action.TIME, "clock", "", "", "", "", "", "", ""), "");
    }

    ScriptedRun sleeps(int seconds) {
        now += 1_000_000L * seconds;
        return this;
    }

    public ScriptedRun buys(String price, String... faults) {
        return buysAs("c" + (orders.size() + 1), price, faults);
    }

    ScriptedRun buysAs(String name, String price, String... faults) {
        String id = Integer.toString(orders.size() + 1);
        call(new ClientRequest(Action.ORDER, "order.place", "ACME", "buy", "10", price, name, "", ""), id, faults);
        return accepts(id, name, "buy", price.isEmpty() ? TrueType.MARKET : TrueType.LIMIT);
    }

    /** Sells 10 ACME. */
    public ScriptedRun sells(TrueType type, String... faults) {
        String id = Integer.toString(orders.size() + 1);
        call(new ClientRequest(Action.ORDER, "order.place", "ACME", "sell", "10", "", "c" + id, "", ""), id, faults);
        return accepts(id, "c" + id, "sell", type);
    }

    private ScriptedRun accepts(String id, String name, String side, TrueType type) {
        TrueOrder order = new TrueOrder(
                now,
                "core" + id,
                Map.of(protocol.api(), id),
                name,
                "ACME",
                side,
                side + " 10 ACME",
                type,
                BigDecimal.TEN,
                BigDecimal.ZERO,
                true,
                true);
        orders.add(order);
        return type == TrueType.MARKET ? end(id, BigDecimal.TEN, Encounter.NONE) : happens(order, Encounter.NONE);
    }

    /** An order is filled behind the program's back. */
    public ScriptedRun isFilled(String id) {
        tick();
        return end(id, BigDecimal.TEN, Encounter.NONE);
    }

    /** The venue ends an order. */
    ScriptedRun loses(String id, Encounter encounter) {
        return end(id, BigDecimal.ZERO, encounter);
    }

    private ScriptedRun end(String id, BigDecimal filled, Encounter encounter) {
        int index = Integer.parseInt(id) - 1;
        TrueOrder was = orders.get(index);
        orders.set(
                index,
                new TrueOrder(
                        was.micros(),
                        was.id(),
                        was.dialectIds(),
                        was.clientOrderId(),
                        was.symbol(),
                        was.side(),
                        was.terms(),
                        was.type(),
                        was.quantity(),
                        filled,
                        false,
                        true));
        position = position.add(filled.multiply(BigDecimal.valueOf(was.direction())));
        return happens(orders.get(index), encounter);
    }

    private ScriptedRun happens(TrueOrder order, Encounter encounter) {
        moments.add(new Moment(now, List.of(new TrueEvent(order, encounter, "")), exposures()));
        return this;
    }

    private List<Exposure> exposures() {
        return List.of(new Exposure(
                "ACME", "USD", position, orders.stream().filter(TrueOrder::open).toList(), BigDecimal.TEN, false));
    }

    /** The venue refuses a sale, this long after the last step. */
    ScriptedRun isRefusedAfter(long millis) {
        now += 1_000 * millis;
        transcript.add(new Requested(
                now,
                ++calls,
                protocol,
                new ClientRequest(Action.ORDER, "order.place", "ACME", "sell", "10", "", "", "", "")));
        transcript.add(new Answered(now, calls, new VenueAnswer(Outcome.REFUSED, "", "insufficient balance")));
        transcript.add(new Received(now, calls, Outcome.REFUSED, "insufficient balance"));
        return this;
    }

    /** Polls once a second. */
    public ScriptedRun idles(int seconds) {
        IntStream.range(0, seconds).forEach(_ -> asks("account"));
        return this;
    }

    ScriptedRun meets(Fault fault) {
        transcript.add(new Fired(tick(), 0, fault));
        return this;
    }

    ScriptedRun reconnects() {
        transcript.add(new TranscriptEntry.Connected(tick(), protocol));
        return this;
    }

    ScriptedRun restarts() {
        restarts.add(tick());
        return this;
    }

    public ScriptedRun cancels(String id, String... faults) {
        call(cancel(id), id, faults);
        return faults.length == 0 && !id.isEmpty() ? loses(id, Encounter.NONE) : this;
    }

    ScriptedRun cancelsDuringAnOutage(String id) {
        transcript.add(new Requested(tick(), ++calls, protocol, cancel(id)));
        transcript.add(new Received(now, calls, Outcome.REFUSED, ""));
        return this;
    }

    private static ClientRequest cancel(String id) {
        return new ClientRequest(Action.CANCEL, "order.cancel", "ACME", "", "", "", "", id, "");
    }

    ScriptedRun asks(String name, String... faults) {
        return call(new ClientRequest(Action.QUERY, name, "", "", "", "", "", "", ""), "", faults);
    }

    /** Asks for its open orders, and the venue's list lacks one for the first time. */
    ScriptedRun missesInAList(String id, String duration) {
        call(new ClientRequest(Action.QUERY, "openOrders", "", "", "", "", "", "", ""), id);
        FaultScript script = FaultScript.read(List.of(Map.of("fault", "unknown-order", "duration", duration)));
        transcript.add(new Fired(now, calls, script.faults().getFirst()));
        return this;
    }

    private ScriptedRun call(ClientRequest request, String orderId, String... faults) {
        long call = ++calls;
        tick();
        transcript.add(new Requested(now, call, protocol, request));
        List<String> kinds = List.of(faults);
        kinds.forEach(kind -> transcript.add(
                new Fired(now, call, fault(kind, request.action().name().toLowerCase(Locale.ROOT)))));
        if (!kinds.contains("lost-request")) {
            transcript.add(new Answered(now, call, new VenueAnswer(Outcome.ACCEPTED, orderId, "")));
        }
        boolean lost = kinds.stream().anyMatch(kind -> kind.startsWith("lost"));
        transcript.add(new Received(now, call, lost ? Outcome.UNKNOWN : Outcome.ACCEPTED, ""));
        return this;
    }

    ScriptedRun hearsOfAFill(String id) {
        transcript.add(
                new Reported(tick(), protocol, new StreamReport("TRADE", id, "", "10", "99"), Handling.DELIVERED));
        return this;
    }

    ScriptedRun holds(String quantity) {
        position = new BigDecimal(quantity);
        moments.add(new Moment(tick(), List.of(), exposures()));
        return this;
    }

    public ScriptedRun prints(String line) {
        output.add(tick(), line);
        return this;
    }

    private long tick() {
        now += 1_000_000;
        return now;
    }

    Evidence evidence() {
        return new Evidence(
                now + 1,
                new AccountHistory(Set.of("ACME"), List.copyOf(moments), List.copyOf(orders)),
                transcript.transcript(),
                output.copy(),
                new ProgramLife(List.copyOf(restarts), false));
    }

    TrialResult before(Referee referee, OptionalInt exitCode) {
        return referee.verdict(Duration.ZERO, evidence(), exitCode);
    }

    /** The verdict on an endless program whose time is up now, and which then does some more. */
    public TrialResult isStopped(Baseline baseline, Consumer<ScriptedRun> inItsGrace) {
        Duration any = Duration.ofSeconds(1);
        Referee referee = new Referee(new RunRules(List.of(), any, any, any), baseline, trial());
        referee.advance(Duration.ZERO, evidence());
        referee.advance(Duration.ofHours(1), evidence());
        inItsGrace.accept(this);
        referee.advance(Duration.ofHours(1), evidence());
        referee.advance(Duration.ofHours(2), evidence());
        return before(referee, OptionalInt.of(0));
    }

    /** The verdict on a finite program. */
    TrialResult finishes(Baseline baseline, int exitCode) {
        return before(new Referee(RunRules.DEFAULTS, baseline, trial()), OptionalInt.of(exitCode));
    }

    private Trial trial() {
        return new Trial(4711, evidence().faultsMet(), false);
    }

    public TrialResult ends(int exitCode, String... expectations) {
        Duration any = Duration.ofSeconds(1);
        RunRules rules =
                new RunRules(Stream.of(expectations).map(Expectation::parse).toList(), any, any, any);
        return before(new Referee(rules, Baseline.unknown(Optional.empty()), trial()), OptionalInt.of(exitCode));
    }
}
