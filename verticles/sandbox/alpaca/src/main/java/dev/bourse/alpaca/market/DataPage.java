package dev.bourse.alpaca.market;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaValues;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects one page of rows, which are ordered by symbol, time and id. A token names the last row of a page, so rows
 * that arrive between two requests shift nothing.
 */
final class DataPage {
    static final String TOKEN = "next_page_token";

    private static final Pattern PLACE = Pattern.compile("([^|]*)\\|(-?\\d{1,18})\\|(\\d{1,18})");

    private final Comparator<Row> order;
    private final int limit;
    private final Map<String, List<JsonObject>> found = new TreeMap<>();
    private String lastSymbol = "";
    private @Nullable Row last;
    private int count;
    private boolean more;

    /** @param json is only called for the rows of the page */
    record Row(long time, long id, Supplier<JsonObject> json) {}

    /** The microseconds from one time to before another. */
    record Span(long from, long until) {
        /** Reads {@code start} and {@code end}, which are both included. A date stands for its whole day. */
        static Span read(AlpacaFields query, ZoneId zone, Instant defaultStart) {
            Optional<Instant> start = query.time("start", zone);
            boolean wholeDay = query.text("end")
                    .filter(text -> text.length() == "2000-01-01".length())
                    .isPresent();
            Optional<Instant> end = query.time("end", zone)
                    .map(time ->
                            wholeDay ? time.atZone(zone).plusDays(1).toInstant().minusNanos(1) : time);
            if (start.isPresent() && end.filter(start.get()::isAfter).isPresent()) {
                throw AlpacaError.invalid("end should not be before start");
            }
            return new Span(
                    AlpacaValues.micros(start.orElse(defaultStart).plusNanos(999)),
                    end.map(time -> AlpacaValues.micros(time) + 1).orElse(Long.MAX_VALUE));
        }

        boolean has(long time) {
            return time >= from && time < until;
        }
    }

    /** Reads {@code sort}, {@code limit} and {@code page_token}. */
    DataPage(AlpacaFields query, String defaultSort, int defaultLimit, int maxLimit) {
        Comparator<Row> ascending = Comparator.comparingLong(Row::time).thenComparingLong(Row::id);
        order = query.choice("sort", "asc", "desc").orElse(defaultSort).equals("asc")
                ? ascending
                : ascending.reversed();
        limit = query.whole("limit", defaultLimit, 1, maxLimit);
        query.text("page_token").ifPresent(this::continueAfter);
    }

    /** Whether the page can have rows of a symbol. */
    boolean reaches(String symbol) {
        return symbol.compareTo(lastSymbol) >= 0;
    }

    /** Whether the page is full, and a row is left for the next one. */
    boolean hasMore() {
        return more;
    }

    /** Adds those rows of the next symbol that are in a span, as far as there is room. */
    void add(String symbol, Span span, Stream<Row> rows) {
        Row after = symbol.equals(lastSymbol) ? last : null;
        List<Row> due = rows.filter(row -> span.has(row.time()) && (after == null || order.compare(row, after) > 0))
                .sorted(order)
                .toList();
        more |= due.size() > limit - count;
        for (Row row : due.subList(0, Math.min(due.size(), limit - count))) {
            found.computeIfAbsent(symbol, _ -> new ArrayList<>()).add(row.json().get());
            lastSymbol = symbol;
            last = row;
            count++;
        }
    }

    /** The rows by symbol. A symbol without any is left out. */
    Map<String, List<JsonObject>> found() {
        return found;
    }

    /** Null on the last page. */
    @Nullable
    String nextToken() {
        return more && last != null
                ? Base64.getUrlEncoder()
                        .encodeToString(
                                (lastSymbol + "|" + last.time() + "|" + last.id()).getBytes(StandardCharsets.UTF_8))
                : null;
    }

    private void continueAfter(String token) {
        String text;
        try {
            text = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            text = "";
        }
        Matcher place = PLACE.matcher(text);
        if (!place.matches()) {
            throw AlpacaError.invalid("invalid page_token: it must be a " + TOKEN + ", but is '" + token + "'");
        }
        lastSymbol = place.group(1);
        last = new Row(Long.parseLong(place.group(2)), Long.parseLong(place.group(3)), JsonObject::new);
    }
}
