package dev.bourse.alpaca.protocol;

import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.buffer.Buffer;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a query, or the fields of a JSON object. It notes which ones were read, so that none is ignored. A
 * null or an empty text counts as absent, and a number can be sent as a text. Not thread-safe.
 */
public final class AlpacaFields {
    private static final Pattern DECIMAL =
            Pattern.compile("-?(\\d{1,18}(\\.\\d{0,24})?|\\.\\d{1,24})([eE][-+]?[01]?\\d)?");
    /** Later times do not fit into a count of nanoseconds. */
    private static final int MAX_YEAR = 2261;

    private final String prefix;
    private final Map<String, Object> values = new TreeMap<>();
    private final Set<String> unread;
    private final List<AlpacaFields> nested = new ArrayList<>();

    private AlpacaFields(String prefix, Map<?, ?> fields) {
        this.prefix = prefix;
        fields.forEach((name, value) -> {
            if (value != null && !value.equals("")) {
                values.put(String.valueOf(name), value);
            }
        });
        unread = new TreeSet<>(values.keySet());
    }

    /** Decodes a query. The values of a repeated parameter are joined by commas. */
    public static AlpacaFields ofQuery(@Nullable String query) {
        Map<String, String> fields = new HashMap<>();
        for (String pair : Objects.toString(query, "").split("&", -1)) {
            String[] parts = pair.split("=", 2);
            fields.merge(
                    unescape(parts[0]), parts.length == 1 ? "" : unescape(parts[1]), (one, other) -> one + "," + other);
        }
        fields.remove("");
        return new AlpacaFields("", fields);
    }

    /** Parses a JSON object. No bytes are an empty one. */
    public static AlpacaFields ofBody(Buffer body) {
        try {
            return new AlpacaFields("", body.length() == 0 ? Map.of() : ExactJson.read(body));
        } catch (Problem malformed) {
            throw AlpacaError.of(400, 40010000, "request body format is invalid")
                    .because(malformed.detail());
        }
    }

    /** Decodes a part of an address. */
    static String unescape(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw AlpacaError.of(400, "invalid URL: each % needs two hexadecimal digits");
        }
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** An optional text. */
    public Optional<String> text(String name) {
        return read(name, "a text", value -> value instanceof String text ? Optional.of(text) : Optional.empty());
    }

    /** A text that must be there. */
    public String required(String name) {
        return text(name).orElseThrow(() -> missing(name));
    }

    /** The error for a field that must be there. */
    public AlpacaError missing(String name) {
        return AlpacaError.invalid(prefix + name + " is required");
    }

    /** A JSON list of texts, or texts with commas between them. Empty if it is absent. */
    public List<String> list(String name) {
        return read(name, "a list of strings", value -> switch (value) {
                    case String text ->
                        Optional.of(Stream.of(text.split(",", -1))
                                .map(String::strip)
                                .toList());
                    case List<?> list
                    when list.stream().allMatch(String.class::isInstance) ->
                        Optional.of(list.stream().map(String::valueOf).toList());
                    default -> Optional.<List<String>>empty();
                })
                .orElse(List.of());
    }

    /** An optional text that must be one of some words. */
    public Optional<String> choice(String name, String... allowed) {
        return read(
                name,
                "one of " + String.join(", ", allowed),
                value -> Stream.of(allowed).filter(value::equals).findAny());
    }

    /** True or false in any case, since Python writes {@code True}. False if it is absent. */
    public boolean flag(String name) {
        return read(
                        name,
                        "true or false",
                        value -> Optional.of(value.toString()).filter(text -> text.matches("(?i)true|false")))
                .map(Boolean::parseBoolean)
                .orElse(false);
    }

    /** An optional number of any sign. */
    public Optional<BigDecimal> decimal(String name) {
        return read(name, "a decimal number", AlpacaFields::number);
    }

    /** A whole number within limits. */
    public int whole(String name, int fallback, int min, int max) {
        return read(
                        name,
                        "an integer from " + min + " to " + max,
                        value -> number(value)
                                .filter(number -> number.scale() <= 0
                                        && number.compareTo(BigDecimal.valueOf(min)) >= 0
                                        && number.compareTo(BigDecimal.valueOf(max)) <= 0))
                .map(BigDecimal::intValue)
                .orElse(fallback);
    }

    /**
     * An optional time of RFC 3339, or a date.
     *
     * @param zone of a date, which stands for its first moment, and of a time without an offset
     */
    public Optional<Instant> time(String name, ZoneId zone) {
        return read(name, "a date or an RFC 3339 timestamp", value -> instant(value.toString(), zone));
    }

    /** An optional date. A time stands for its date in UTC. */
    public Optional<LocalDate> date(String name) {
        return time(name, ZoneOffset.UTC).map(time -> LocalDate.ofInstant(time, ZoneOffset.UTC));
    }

    /** The fields of a nested object, which are none if it is absent. */
    public AlpacaFields object(String name) {
        Map<?, ?> fields = read(
                        name,
                        "an object",
                        value -> value instanceof Map<?, ?> map
                                ? Optional.<Map<?, ?>>of(map)
                                : Optional.<Map<?, ?>>empty())
                .orElse(Map.of());
        nested.add(new AlpacaFields(prefix + name + ".", fields));
        return nested.getLast();
    }

    /** Fails if a field was not read. Alpaca ignores what it does not know, which hides a typing error. */
    public void requireAllRead() {
        if (!unread.isEmpty()) {
            String names = unread.stream().map(prefix::concat).collect(Collectors.joining(", "));
            throw AlpacaError.invalid("unknown or not supported here: " + names).lacking(names);
        }
        nested.forEach(AlpacaFields::requireAllRead);
    }

    private <T> Optional<T> read(String name, String expected, Function<Object, Optional<T>> parser) {
        unread.remove(name);
        return Optional.ofNullable(values.get(name))
                .map(value -> parser.apply(value)
                        .orElseThrow(() -> AlpacaError.invalid(
                                "invalid " + prefix + name + ": it must be " + expected + ", but is '" + value + "'")));
    }

    private static Optional<BigDecimal> number(Object value) {
        return Optional.of(value.toString())
                .filter(DECIMAL.asMatchPredicate())
                .map(BigDecimal::new)
                .map(BigDecimal::stripTrailingZeros);
    }

    private static Optional<Instant> instant(String text, ZoneId zone) {
        // A query makes a space of the plus sign of an offset, and Python prints one in place of the T.
        String time = text.replaceFirst("^(.{10}) ", "$1T").replace(' ', '+');
        try {
            TemporalAccessor parsed = DateTimeFormatter.ISO_DATE_TIME.parseBest(
                    time.contains("T") ? time : time + "T00:00", OffsetDateTime::from, LocalDateTime::from);
            return Optional.of(
                            parsed instanceof LocalDateTime local
                                    ? local.atZone(zone).toInstant()
                                    : Instant.from(parsed))
                    .filter(_ -> Math.abs(parsed.get(ChronoField.YEAR)) <= MAX_YEAR);
        } catch (DateTimeParseException malformed) {
            return Optional.empty();
        }
    }
}
