package dev.bourse.sandbox.front;

import dev.bourse.dialect.WireFormat;
import dev.bourse.dialect.wire.VenueAnswer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Counts the calls that an API has refused because it lacks something. Thread-safe. */
final class UnsupportedCalls {
    private static final int MAX_CALLS = 100;
    private static final int MAX_LENGTH = 200;
    private static final String OTHERS = "other requests";

    /** A client can put a key into a path, or into the name of a stream. No name of a call has so long a word. */
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9]{32,}");

    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    private final Map<String, Long> counts = new TreeMap<>();

    void note(WireFormat format, String call, VenueAnswer answer) {
        if (answer.outcome() == VenueAnswer.Outcome.REFUSED) {
            format.unsupported(call, WireFormat.parse(answer.text())).ifPresent(this::count);
        }
    }

    private synchronized void count(String call) {
        String shown = UNPRINTABLE.matcher(KEY.matcher(call).replaceAll("***")).replaceAll("?");
        shown = shown.substring(0, Math.min(shown.length(), MAX_LENGTH));
        counts.merge(counts.size() < MAX_CALLS || counts.containsKey(shown) ? shown : OTHERS, 1L, Long::sum);
    }

    synchronized List<String> lines() {
        return counts.entrySet().stream()
                .map(call -> call.getKey() + (call.getValue() == 1 ? "" : " (" + call.getValue() + " times)"))
                .toList();
    }
}
