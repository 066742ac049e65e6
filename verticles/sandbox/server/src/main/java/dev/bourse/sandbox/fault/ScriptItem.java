package dev.bourse.sandbox.fault;

import dev.bourse.market.calendar.Durations;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The fields of one fault, as a parser of JSON or YAML has read them. A wrong one is a {@code Problem} with its name.
 *
 * @param path where the item stands, such as {@code script[2]}
 */
record ScriptItem(String path, Map<?, ?> fields) {
    private static final Duration MAX_DURATION = Duration.ofHours(1);

    static String wireName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Fills in defaults for missing fields. Refuses unknown fields, which are those without a default. */
    ScriptItem completedBy(Map<String, Object> defaults) {
        for (Object name : fields.keySet()) {
            if (!defaults.containsKey(String.valueOf(name))) {
                String allowed = String.join(", ", new TreeSet<>(defaults.keySet()));
                throw Problem.of(
                                ErrorCode.UNKNOWN_FIELD,
                                "%s.%s is not a field of %s, expected one of %s"
                                        .formatted(path, name, fields.get("fault"), allowed))
                        .field(path + "." + name);
            }
        }
        Map<Object, Object> all = new HashMap<>(defaults);
        all.putAll(fields);
        return new ScriptItem(path, all);
    }

    boolean has(String name) {
        return fields.containsKey(name);
    }

    <E extends Enum<E>> E choice(String name, List<E> allowed) {
        return choice(name, allowed, ScriptItem::wireName);
    }

    <T> T choice(String name, List<T> allowed, Function<T, String> naming) {
        return allowed.stream()
                .filter(each -> naming.apply(each).equals(fields.get(name)))
                .findFirst()
                .orElseThrow(() ->
                        invalid(name, allowed.stream().map(naming).collect(Collectors.joining(", ", "one of ", ""))));
    }

    /** A number in a range. A range with both signs does not include 0. */
    int whole(String name, int min, int max) {
        String allowed = "an integer from " + min + " to " + max + (min < 0 ? " other than 0" : "");
        int value = Integer.parseInt(text(name, "-?\\d{1,9}", allowed));
        if ((value == 0 && min < 0) || value < min || value > max) {
            throw invalid(name, allowed);
        }
        return value;
    }

    BigDecimal quantity(String name) {
        return new BigDecimal(text(name, "(?=.*[1-9])\\d{1,12}(\\.\\d{1,12})?", "a decimal above 0, such as 0.5"));
    }

    String text(String name, String form, String allowed) {
        Object value = fields.get(name);
        if (value == null || !value.toString().matches(form)) {
            throw invalid(name, allowed);
        }
        return value.toString();
    }

    Duration duration(String name) {
        try {
            Duration duration = Durations.parse(String.valueOf(fields.get(name)));
            if (duration.compareTo(MAX_DURATION) <= 0) {
                return duration;
            }
        } catch (IllegalArgumentException ignored) {
            // The error thrown below covers this case.
        }
        throw invalid(name, "a duration of up to 1h, such as 300ms");
    }

    Problem invalid(String name, String allowed) {
        String value = has(name) ? "'" + fields.get(name) + "'" : "missing";
        return Problem.of(
                        has(name) ? ErrorCode.INVALID_FIELD : ErrorCode.MISSING_FIELD,
                        "%s.%s must be %s, but is %s".formatted(path, name, allowed, value))
                .field(path + "." + name);
    }
}
