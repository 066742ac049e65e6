package dev.bourse.sandbox.fault;

import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.StreamReport;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.sandbox.fault.TranscriptEntry.Answered;
import dev.bourse.sandbox.fault.TranscriptEntry.Connected;
import dev.bourse.sandbox.fault.TranscriptEntry.Disconnected;
import dev.bourse.sandbox.fault.TranscriptEntry.Fired;
import dev.bourse.sandbox.fault.TranscriptEntry.Received;
import dev.bourse.sandbox.fault.TranscriptEntry.Reported;
import dev.bourse.sandbox.fault.TranscriptEntry.Requested;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A transcript as a person reads it while the program runs: one row for a request with its answer. Each topic keeps its
 * own newest rows, so that a program that polls does not push its orders out. Not thread-safe.
 */
public final class ProgramLog {
    static final int ROWS_PER_TOPIC = 500;

    /** An error can be cut off, so it is not parsed. The second alternative is the Text of FIX. */
    private static final Pattern MESSAGE = Pattern.compile("\"(?:msg|detail)\":\"((?:[^\"\\\\]|\\\\.)*)|\\|58=([^|]*)");

    private static final Pattern CODE = Pattern.compile("\"code\":\"?([-\\w]+)");

    private final Map<Topic, SequencedMap<Object, Row>> topics = new EnumMap<>(Topic.class);
    private final SequencedMap<Long, Requested> unanswered = new LinkedHashMap<>();
    private final SequencedMap<Long, String> orderIds = new LinkedHashMap<>();
    private long changes;
    private long requests;

    /** What a row is about. */
    public enum Topic {
        /** An order, a cancel or a replace that has not failed, or the report of a fill. */
        ORDER,
        /** A refusal, a request with an unknown outcome, or a lost connection. */
        PROBLEM,
        FAULT,
        ROUTINE
    }

    /** What a row says. The call is the protocol's name of a request, or else the protocol or the kind of fault. */
    public record Activity(long micros, String text, String symbol, String call, String outcome, String message) {}

    /** A row keeps its id when it changes. Only a query that fails in the same way again counts more than one time. */
    public record Row(long id, long change, Topic topic, long times, Activity activity) {}

    /** The rows that have changed, oldest change first, with the numbers of all changes and all requests so far. */
    public record Update(List<Row> rows, long changes, long requests) {}

    /** What has changed since an earlier update with this number of changes. */
    public Update after(long change) {
        List<Row> changed = topics.values().stream()
                .flatMap(rows -> rows.reversed().values().stream().takeWhile(row -> row.change() > change))
                .sorted(Comparator.comparingLong(Row::change))
                .toList();
        return new Update(changed, changes, requests);
    }

    void add(TranscriptEntry entry) {
        long at = entry.micros();
        switch (entry) {
            case Requested sent -> requested(sent);
            case Answered venue -> keep(orderIds, venue.call(), venue.answer().orderId());
            case Received got ->
                Optional.ofNullable(unanswered.remove(got.call())).ifPresent(sent -> end(sent, got));
            case Reported report -> append(report.report().isFill() ? Topic.ORDER : Topic.ROUTINE, activity(report));
            case Connected opened -> append(Topic.ROUTINE, connection(at, opened.protocol(), "opened"));
            case Disconnected closed
            when closed.byClient() -> append(Topic.ROUTINE, connection(at, closed.protocol(), "closed"));
            case Disconnected lost -> append(Topic.PROBLEM, connection(at, lost.protocol(), "lost"));
            case Fired fired -> {
                String kind = fired.fault().kind().wireName();
                append(
                        Topic.FAULT,
                        new Activity(at, kind, "", "", "fault", fired.fault().phrase()));
            }
        }
    }

    private void requested(Requested sent) {
        requests++;
        keep(unanswered, sent.call(), sent);
        if (trades(sent.request())) {
            put(sent.call(), Topic.ORDER, 0, activity(sent, "waiting", ""));
        }
    }

    private void end(Requested sent, Received got) {
        boolean trades = trades(sent.request());
        String outcome = ScriptItem.wireName(got.outcome());
        if (got.outcome() == Outcome.ACCEPTED) {
            String order = trades ? labelled("order ", orderIds.getOrDefault(got.call(), "")) : "";
            put(got.call(), trades ? Topic.ORDER : Topic.ROUTINE, 1, activity(sent, outcome, order));
        } else {
            Activity failed = activity(sent, outcome, message(got.text()));
            Object key = trades ? got.call() : List.of(failed.text(), failed.call(), failed.message());
            put(key, Topic.PROBLEM, 1, failed);
        }
    }

    private void append(Topic topic, Activity activity) {
        put(new Object(), topic, 1, activity);
    }

    /** Replaces the row that has the same key, if there is one. */
    private void put(Object key, Topic topic, int times, Activity activity) {
        changes++;
        Row row = new Row(changes, changes, topic, times, activity);
        for (Map<Object, Row> rows : topics.values()) {
            Row earlier = rows.remove(key);
            if (earlier != null) {
                row = new Row(earlier.id(), changes, topic, earlier.times() + times, activity);
            }
        }
        keep(topics.computeIfAbsent(topic, _ -> new LinkedHashMap<>()), key, row);
    }

    private static <K, V> void keep(SequencedMap<K, V> newest, K key, V value) {
        newest.putLast(key, value);
        if (newest.size() > ROWS_PER_TOPIC) {
            newest.pollFirstEntry();
        }
    }

    private static boolean trades(ClientRequest request) {
        return List.of(Action.ORDER, Action.CANCEL, Action.REPLACE).contains(request.action());
    }

    private static Activity activity(Requested sent, String outcome, String message) {
        ClientRequest request = sent.request();
        String order =
                labelled("order ", request.orderId().isEmpty() ? request.originalClientOrderId() : request.orderId());
        String terms = words(request.side(), terms(request.quantity(), request.symbol(), request.price()));
        String text = switch (request.action()) {
            case ORDER -> terms.isEmpty() ? "place orders" : terms;
            case CANCEL -> words("cancel", order.isEmpty() ? "orders" : order, labelled("in ", request.symbol()));
            case REPLACE -> words("replace", order, labelled("with ", terms));
            case QUERY -> words("query", order.isEmpty() ? "the account" : order);
            case MARKET_QUERY -> words("query market data", labelled("for ", request.symbol()));
            case TIME -> "query the server time";
            case OTHER -> request.name();
        };
        return new Activity(sent.micros(), text, request.symbol(), request.name(), outcome, message);
    }

    private static Activity activity(Reported entry) {
        StreamReport report = entry.report();
        String fill = "fill of " + terms(report.quantity(), "", report.price());
        return new Activity(
                entry.micros(),
                words("report:", report.isFill() ? fill : report.event()),
                "",
                entry.protocol().wireName(),
                ScriptItem.wireName(entry.handling()),
                labelled("order ", report.orderId()));
    }

    private static Activity connection(long micros, ClientProtocol protocol, String outcome) {
        return new Activity(micros, "connection", "", protocol.wireName(), outcome, "");
    }

    /** The sentence of an error with its code, or else all of it. */
    private static String message(String error) {
        String text = ClientRequest.shortened(error);
        Matcher sentence = MESSAGE.matcher(text);
        if (!sentence.find()) {
            return text;
        }
        if (sentence.group(1) == null) {
            return sentence.group(2);
        }
        Matcher code = CODE.matcher(text);
        return sentence.group(1).replaceAll("\\\\([\"\\\\])", "$1") + (code.find() ? " (" + code.group(1) + ")" : "");
    }

    private static String terms(String quantity, String symbol, String price) {
        return words(unpadded(quantity), symbol, labelled("at ", unpadded(price)));
    }

    private static String unpadded(String number) {
        return number.matches("\\d+\\.\\d+") ? number.replaceFirst("\\.?0+$", "") : number;
    }

    private static String labelled(String label, String value) {
        return value.isEmpty() ? "" : label + value;
    }

    private static String words(String... words) {
        return Stream.of(words).filter(word -> !word.isEmpty()).collect(Collectors.joining(" "));
    }
}
