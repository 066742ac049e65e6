package dev.bourse.crashtest.report;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.truth.AccountHistory.Moment;
import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.StreamReport;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.sandbox.fault.Transcript;
import dev.bourse.sandbox.fault.TranscriptEntry;
import dev.bourse.sandbox.fault.TranscriptEntry.Answered;
import dev.bourse.sandbox.fault.TranscriptEntry.Connected;
import dev.bourse.sandbox.fault.TranscriptEntry.Disconnected;
import dev.bourse.sandbox.fault.TranscriptEntry.Fired;
import dev.bourse.sandbox.fault.TranscriptEntry.Handling;
import dev.bourse.sandbox.fault.TranscriptEntry.Received;
import dev.bourse.sandbox.fault.TranscriptEntry.Reported;
import dev.bourse.sandbox.fault.TranscriptEntry.Requested;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A run as rows in the order of time: what the program sent and received, beside what happened at the exchange. */
final class RunTimeline {

    /** The subject of a row. */
    enum Lane {
        SENT,
        HEARD,
        TROUBLE,
        PRINTED,
        EXCHANGE,
        FAULT,
        FINDING
    }

    /**
     * A row.
     *
     * @param detail the message itself, or the account after an event at the exchange
     * @param call the number of the request to which it belongs, or 0
     * @param orders the ids of the orders to which an event or a report belongs
     */
    record Line(long micros, Lane lane, String text, String detail, long call, List<String> orders) {
        Line(long micros, Lane lane, String text, String detail) {
            this(micros, lane, text, detail, 0, List.of());
        }

        Line ofCall(long number) {
            return new Line(micros, lane, text, detail, number, orders);
        }

        Line ofOrders(List<String> ids) {
            return new Line(micros, lane, text, detail, call, ids);
        }
    }

    private final List<Line> lines = new ArrayList<>();

    /** Calls for reference data and the like, which matter only if they fail. */
    private final Map<Long, Line> routine = new HashMap<>();

    private RunTimeline() {}

    static List<Line> of(TrialResult run, CrashFinding finding) {
        RunTimeline timeline = new RunTimeline();
        List<Line> lines = timeline.lines;
        String api = tradingApi(run.evidence().transcript());
        run.evidence().transcript().entries().forEach(timeline::add);
        run.evidence()
                .life()
                .restarts()
                .forEach(micros -> lines.add(new Line(micros, Lane.FAULT, "your bot restarts", "")));
        run.evidence().history().moments().stream()
                .filter(moment -> !moment.events().isEmpty())
                .forEach(moment ->
                        lines.add(new Line(moment.micros(), Lane.EXCHANGE, events(moment, api), account(moment))
                                .ofOrders(moment.events().stream()
                                        .map(event -> event.order().id())
                                        .toList())));
        lines.add(new Line(finding.micros(), Lane.FINDING, finding.phrase(), "expected: " + finding.rule()));
        lines.sort(Comparator.comparingLong(Line::micros));
        return lines;
    }

    private void add(TranscriptEntry entry) {
        long at = entry.micros();
        switch (entry) {
            case Requested sent when sent.request().action() == Action.OTHER -> routine.put(sent.call(), line(sent));
            case Requested sent -> lines.add(line(sent));
            case Answered _ -> {}
            case Received got -> addAnswer(got);
            case Reported report -> lines.add(line(report));
            case Connected opened ->
                lines.add(new Line(
                        at, Lane.SENT, "connects to " + opened.protocol().wireName(), ""));
            case Disconnected closed ->
                lines.add(new Line(
                        at,
                        closed.byClient() ? Lane.SENT : Lane.TROUBLE,
                        (closed.byClient() ? "disconnects from " : "loses the connection to ")
                                + closed.protocol().wireName(),
                        ""));
            case Fired fired ->
                lines.add(new Line(
                                at,
                                Lane.FAULT,
                                fired.fault().phrase(),
                                fired.fault().kind().wireName())
                        .ofCall(fired.call()));
        }
    }

    private void addAnswer(Received got) {
        boolean accepted = got.outcome() == Outcome.ACCEPTED;
        Line request = routine.remove(got.call());
        if (request != null) {
            if (accepted) {
                return;
            }
            lines.add(request);
        }
        String outcome = switch (got.outcome()) {
            case ACCEPTED -> "ok";
            case REFUSED -> "rejected";
            case UNKNOWN -> "outcome unknown";
        };
        lines.add(new Line(
                        got.micros(),
                        accepted ? Lane.HEARD : Lane.TROUBLE,
                        "#" + got.call() + " " + outcome,
                        got.text())
                .ofCall(got.call()));
    }

    private static Line line(Requested sent) {
        ClientRequest request = sent.request();
        String verb = switch (request.action()) {
            case ORDER -> "";
            case CANCEL -> "cancel";
            case REPLACE -> "replace";
            case QUERY, MARKET_QUERY, TIME -> "query";
            case OTHER -> "call";
        };
        String order = request.orderId().isEmpty() ? request.originalClientOrderId() : request.orderId();
        return new Line(
                        sent.micros(),
                        Lane.SENT,
                        words(
                                "#" + sent.call(),
                                verb,
                                after("order ", order),
                                request.side(),
                                request.quantity(),
                                request.symbol(),
                                after("at ", request.price())),
                        words(request.name(), after("with ID ", request.clientOrderId())))
                .ofCall(sent.call());
    }

    private static Line line(Reported entry) {
        StreamReport report = entry.report();
        String fate = switch (entry.handling()) {
            case DELIVERED -> "report";
            case REPEATED -> "duplicate report";
            case DELAYED -> "delayed report";
            case WITHHELD -> "lost report";
        };
        return new Line(
                        entry.micros(),
                        entry.handling() == Handling.DELIVERED ? Lane.HEARD : Lane.TROUBLE,
                        words(
                                fate,
                                "of order " + report.orderId() + ":",
                                report.event(),
                                report.quantity(),
                                after("at ", report.price())),
                        "")
                .ofOrders(List.of(report.orderId()));
    }

    /** The API through which the program has placed its first order. */
    private static String tradingApi(Transcript transcript) {
        for (TranscriptEntry entry : transcript.entries()) {
            if (entry instanceof Requested sent && sent.request().action() == ClientRequest.Action.ORDER) {
                return sent.protocol().api();
            }
        }
        return "";
    }

    /** Refers to orders by the ids that the program knows. */
    private static String events(Moment moment, String api) {
        return moment.events().stream()
                .map(event -> words(
                        event.order().own() ? "Order" : "Manual order",
                        event.order().idIn(api),
                        event.text()))
                .collect(Collectors.joining("\n"));
    }

    private static String account(Moment moment) {
        return moment.exposures().stream()
                .map(exposure -> "position " + AccountHistory.text(exposure.position()) + " " + exposure.symbol() + ", "
                        + exposure.orders().size() + " open")
                .collect(Collectors.joining("; "));
    }

    private static String after(String label, String value) {
        return value.isEmpty() ? "" : label + value;
    }

    private static String words(String... words) {
        return Stream.of(words).filter(word -> !word.isEmpty()).collect(Collectors.joining(" "));
    }
}
