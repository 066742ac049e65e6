package dev.bourse.binance.protocol;

import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The parameters of a request, as texts. It notes which ones were read, so that none is ignored. Not thread-safe. */
public final class BinanceParameters {
    private static final Pattern DECIMAL = Pattern.compile("^([0-9]{1,20})(\\.[0-9]{1,20})?$");
    private static final Pattern WHOLE = Pattern.compile("^[0-9]{1,20}$");

    /**
     * Times from this value on are microseconds. As milliseconds it is in the year 5138, and as microseconds in 1973.
     */
    private static final long MIN_MICROS = 100_000_000_000_000L;

    /** Values that Binance has, and that Bourse does not take everywhere. */
    private static final Set<String> PARTLY_SUPPORTED =
            Set.of("NONE", "DECREMENT", "TRANSFER", "ONLY_NEW", "CANCEL_ONLY", "IOC", "FOK");

    private final Map<String, String> values;
    private final Set<String> unread;

    private BinanceParameters(Map<String, String> values) {
        this.values = values;
        unread = new TreeSet<>(values.keySet());
    }

    /** Decodes the query and the form of a REST request. The query wins. */
    public static BinanceParameters ofForms(String query, String body) {
        Map<String, String> values = decode(body);
        values.putAll(decode(query));
        return new BinanceParameters(values);
    }

    /** Takes the {@code params} of a message of the WebSocket API. */
    public static BinanceParameters ofJson(Map<?, ?> fields) {
        Map<String, String> values = new TreeMap<>();
        fields.forEach((name, value) -> values.put(
                String.valueOf(name),
                switch (value) {
                    case null -> "";
                    case String text -> text;
                    // Limits the scale, because a few bytes with a huge exponent would expand to a huge string.
                    case BigDecimal number when number.scale() >= 0 && number.scale() <= 20 -> number.toPlainString();
                    default -> Json.encode(value);
                }));
        return new BinanceParameters(values);
    }

    /** What a client of the WebSocket API signs: all other parameters in alphabetical order. */
    public String sortedPayload() {
        return values.entrySet().stream()
                .filter(entry -> !entry.getKey().equals("signature"))
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining("&"));
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** A text that can be absent or empty. */
    public String textOrEmpty(String name) {
        unread.remove(name);
        return values.getOrDefault(name, "");
    }

    /** A mandatory text. */
    public String text(String name) {
        String value = textOrEmpty(name);
        if (value.isEmpty()) {
            throw BinanceError.missing(name);
        }
        return value;
    }

    /** An optional text, which must not be empty if it is sent. */
    public String text(String name, String fallback) {
        if ("".equals(values.get(name))) {
            throw BinanceError.of(-1105, "Parameter '" + name + "' was empty.");
        }
        return has(name) ? text(name) : fallback;
    }

    /** A mandatory text of a certain form. */
    public String matching(String name, Pattern legal) {
        String value = text(name);
        if (!legal.matcher(value).matches()) {
            throw BinanceError.of(
                    -1100, "Illegal characters found in parameter '" + name + "'; legal range is '" + legal + "'.");
        }
        return value;
    }

    public BigDecimal decimal(String name) {
        return new BigDecimal(matching(name, DECIMAL));
    }

    /** A mandatory number from 0 on. */
    public long whole(String name) {
        BigInteger number = new BigInteger(matching(name, WHOLE));
        if (number.bitLength() >= Long.SIZE) {
            throw overflow(name);
        }
        return number.longValue();
    }

    public long whole(String name, long fallback) {
        return has(name) ? whole(name) : fallback;
    }

    /** The parameter {@code limit}. A larger one gets the maximum, as at Binance. */
    public int limit(int fallback, int max) {
        long limit = whole("limit", fallback);
        if (limit == 0) {
            throw BinanceError.invalid("limit").because("limit must be from 1 to " + max + ", but is 0");
        }
        return (int) Math.min(limit, max);
    }

    /** A mandatory time in milliseconds. The client can also send microseconds. */
    public long millis(String name) {
        long time = whole(name);
        long millis = time < MIN_MICROS ? time : time / 1_000;
        if (millis >= MIN_MICROS) {
            throw overflow(name);
        }
        return millis;
    }

    /** True or false in any case, since Python writes {@code True}. */
    public boolean flag(String name, boolean fallback) {
        return switch (text(name, String.valueOf(fallback)).toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw BinanceError.invalid(name).because(name + " must be true or false");
        };
    }

    /** Reads a mandatory parameter that must be one of the given words. */
    public String choice(String name, BinanceError otherwise, String... allowed) {
        String value = text(name);
        if (!List.of(allowed).contains(value)) {
            BinanceError error =
                    otherwise.because(name + " must be one of " + String.join(", ", allowed) + ", but is " + value);
            throw PARTLY_SUPPORTED.contains(value) ? error.lacking(name + "=" + value) : error;
        }
        return value;
    }

    public String choice(String name, String... allowed) {
        return choice(name, BinanceError.invalid(name), allowed);
    }

    /** A mandatory JSON list of texts. */
    public List<String> texts(String name) {
        BinanceError malformed = BinanceError.of(-1135, "JSON sent for parameter '" + name + "' is not valid");
        try {
            if (ExactJson.parse(Buffer.buffer(text(name))) instanceof List<?> list
                    && !list.isEmpty()
                    && list.stream().allMatch(String.class::isInstance)) {
                return list.stream().map(String::valueOf).toList();
            }
        } catch (Problem notJson) {
            throw malformed.because(notJson.detail());
        }
        throw malformed;
    }

    /** Fails if one of these parameters was sent but not read, because the other parameters make it unnecessary. */
    public void refuseUnread(String... names) {
        for (String name : names) {
            if (unread.contains(name)) {
                throw BinanceError.of(-1106, "Parameter '" + name + "' sent when not required.");
            }
        }
    }

    /** Fails if a parameter was not read. */
    public void requireAllRead() {
        if (!unread.isEmpty()) {
            throw BinanceError.of(
                            -1104,
                            "Not all sent parameters were read; read '%d' parameter(s) but was sent '%d'."
                                    .formatted(values.size() - unread.size(), values.size()))
                    .because("Unknown or not supported: " + String.join(", ", unread))
                    .lacking(String.join(", ", unread));
        }
    }

    /** Fails if a client asks for times in another unit than milliseconds. */
    public static void requireMillis(@Nullable String unit) {
        if (unit != null && !unit.equalsIgnoreCase("MILLISECOND")) {
            throw unit.equalsIgnoreCase("MICROSECOND")
                    ? BinanceError.unsupported("The time unit must be MILLISECOND, but is MICROSECOND")
                            .lacking("times in microseconds")
                    : BinanceError.of(
                            -1194, "Invalid value for time unit; expected either MICROSECOND or MILLISECOND.");
        }
    }

    private static BinanceError overflow(String name) {
        return BinanceError.of(-1108, "Parameter '" + name + "' overflowed.");
    }

    private static Map<String, String> decode(String form) {
        Map<String, String> values = new TreeMap<>();
        for (String pair : form.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()
                    && values.put(unescape(parts[0]), parts.length == 1 ? "" : unescape(parts[1])) != null) {
                throw BinanceError.of(-1101, "Duplicate values for a parameter detected.")
                        .because(parts[0] + " was sent twice");
            }
        }
        return values;
    }

    /** Whether a value can be the id of a request on a WebSocket: a text, a whole number or null. */
    public static boolean isId(@Nullable Object id) {
        return id == null || id instanceof String || (id instanceof BigDecimal number && number.scale() == 0);
    }

    /** Decodes a part of an address or a form. */
    public static String unescape(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw BinanceError.illegalCharacters().because("Each % needs two hexadecimal digits");
        }
    }
}
