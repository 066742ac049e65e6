package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.truth.AccountHistory.Moment;
import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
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
import java.util.stream.Stream;

/** The evidence of a run, written by hand. Each step takes a second, and each order buys 10 ACME. */
public final class ScriptedRun {
    private static final ClientProtocol SOCKET = ClientProtocol.socket("binance", ClientProtocol.Reports.UNNUMBERED);

    private final Transcript.Recorder transcript = new Transcript.Recorder();
    private final List<Moment> moments = new ArrayList<>(List.of(new Moment(0, List.of(), List.of())));
    private final List<TrueOrder> orders = new ArrayList<>();
    private final ProgramOutput output = new ProgramOutput();
    private long now;
    private long calls;

    static Fault fault(String kind, String on) {
        return FaultScript.read(List.of(Map.of("fault", kind, "on", on)))
                .faults()
                .getFirst();
    }

    public ScriptedRun buys(String price, String... faults) {
        return buysAs("c" + (orders.size() + 1), price, faults);
    }

    ScriptedRun buysAs(String name, String price, String... faults) {
        String id = Integer.toString(orders.size() + 1);
        call(new ClientRequest(Action.ORDER, "order.place", "ACME", "buy", "10", price, name, "", ""), id, faults);
        orders.add(new TrueOrder(
                now,
                "core" + id,
                Map.of(SOCKET.api(), id),
                name,
                "ACME",
                "buy",
                "buy 10 ACME",
                !price.isEmpty(),
                price.isEmpty()));
        return this;
    }

    ScriptedRun cancels(String id, String... faults) {
        return call(cancel(id), id, faults);
    }

    ScriptedRun cancelsDuringAnOutage(String id) {
        transcript.add(new Requested(tick(), ++calls, SOCKET, cancel(id)));
        transcript.add(new Received(now, calls, Outcome.REFUSED, ""));
        return this;
    }

    private static ClientRequest cancel(String id) {
        return new ClientRequest(Action.CANCEL, "order.cancel", "ACME", "", "", "", "", id, "");
    }

    ScriptedRun asks(String name, String... faults) {
        return call(new ClientRequest(Action.QUERY, name, "", "", "", "", "", "", ""), "", faults);
    }

    private ScriptedRun call(ClientRequest request, String orderId, String... faults) {
        long call = ++calls;
        tick();
        transcript.add(new Requested(now, call, SOCKET, request));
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
        transcript.add(new Reported(tick(), SOCKET, new StreamReport("TRADE", id, "", "10", "99"), Handling.DELIVERED));
        return this;
    }

    ScriptedRun holds(String position) {
        moments.add(new Moment(
                tick(), List.of(), List.of(new Exposure("ACME", "USD", new BigDecimal(position), 2, BigDecimal.TEN))));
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
                output.copy());
    }

    TrialResult before(Referee referee, OptionalInt exitCode) {
        return referee.verdict(new Trial(4711, evidence().faultsMet(), false), Duration.ZERO, evidence(), exitCode);
    }

    public TrialResult ends(int exitCode, String... expectations) {
        Duration any = Duration.ofSeconds(1);
        RunRules rules =
                new RunRules(Stream.of(expectations).map(Expectation::parse).toList(), any, any, any);
        return before(new Referee(rules, Baseline.unknown(Optional.empty())), OptionalInt.of(exitCode));
    }
}
