package dev.bourse.gateway.order;

import dev.bourse.gateway.model.Step;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a request: texts, exact numbers ({@link BigDecimal}), booleans, lists and nested fields. The contract
 * was checked before. The getters check what the contract cannot express. Their errors have the field, its value and
 * what is allowed.
 */
public final class Fields {
    /** No object was sent, as opposed to an object without fields. */
    public static final Fields ABSENT = new Fields(Map.of());

    private static final int MAX_CLIENT_ID = 36;

    private static final ClassValue<List<String>> WIRE_NAMES = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
            return Stream.of((Enum<?>[]) type.getEnumConstants())
                    .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .toList();
        }
    };

    private final Map<String, @Nullable Object> values;

    public Fields(Map<String, @Nullable Object> values) {
        this.values = values;
    }

    /** The fields of a body, {@link #ABSENT} if there is none. */
    public static Fields of(@Nullable Map<String, @Nullable Object> body) {
        return body == null ? ABSENT : new Fields(body);
    }

    /** All fields by name. The map must not be changed. */
    public Map<String, @Nullable Object> all() {
        return values;
    }

    /** Returns true if the field was sent and is not null. */
    public boolean has(String name) {
        return values.get(name) != null;
    }

    /** Fails if the field is absent. */
    public void require(String name) {
        value(name);
    }

    /** These fields. Fails if there is none. */
    public Fields notEmpty() {
        if (values.isEmpty()) {
            throw Problem.of(ErrorCode.MISSING_FIELD, "The body must contain at least one field");
        }
        return this;
    }

    /** The value of a required field. */
    public Object value(String name) {
        Object value = values.get(name);
        if (value == null) {
            throw missing(name);
        }
        return value;
    }

    /** A text with the given maximum length. It must not be blank or contain control characters. */
    public String text(String name, int max) {
        if (value(name) instanceof String text
                && !text.isBlank()
                && text.length() <= max
                && text.chars().noneMatch(Character::isISOControl)) {
            return text;
        }
        throw invalid(name, "a string of 1 to " + max + " characters");
    }

    /** A text, or {@code fallback} if the field is absent. */
    public String text(String name, int max, String fallback) {
        return has(name) ? text(name, max) : fallback;
    }

    /** A whole number, which can be sent as text. */
    public long whole(String name, long min, long max) {
        try {
            long number = Step.number(name, value(name)).longValueExact();
            if (number >= min && number <= max) {
                return number;
            }
        } catch (ArithmeticException notWhole) {
            throw invalid(name, "a whole number from " + min + " to " + max);
        }
        throw invalid(name, "a whole number from " + min + " to " + max);
    }

    /** A whole number, or {@code fallback} if the field is absent. */
    public long whole(String name, long min, long max, long fallback) {
        return has(name) ? whole(name, min, max) : fallback;
    }

    /** The parameter {@code limit} of a list: 1 to 1,000 items, and 100 if it is absent. */
    public int pageLimit() {
        return (int) whole("limit", 1, 1_000, 100);
    }

    /** A decimal number above 0 as a number of steps, 0 if the field is absent. */
    public long steps(String name, Step step) {
        if (!has(name)) {
            return 0;
        }
        long count = step.count(name, value(name));
        if (count == 0) {
            throw invalid(name, "a multiple of " + step + " above 0");
        }
        return count;
    }

    /** An id that the client chose: 1 to 36 printable ASCII characters. */
    public String clientId(String name) {
        return clientId(name, "");
    }

    /** An id that the client chose, after a prefix. */
    String clientId(String name, String prefix) {
        if (value(name) instanceof String text) {
            String id = text.substring(prefix.length());
            if (isClientId(id)) {
                return id;
            }
        }
        throw invalid(name, prefix + "a string of 1 to 36 printable ASCII characters");
    }

    /** Returns true for 1 to 36 printable ASCII characters. */
    public static boolean isClientId(CharSequence id) {
        for (int i = 0; i < id.length(); i++) {
            if (id.charAt(i) < ' ' || id.charAt(i) > '~') {
                return false;
            }
        }
        return !id.isEmpty() && id.length() <= MAX_CLIENT_ID;
    }

    /** A decimal number. */
    public BigDecimal decimal(String name) {
        return Step.number(name, value(name));
    }

    /** True or false, and false if the field is absent. */
    public boolean flag(String name) {
        if (!has(name)) {
            return false;
        }
        if (value(name) instanceof Boolean flag) {
            return flag;
        }
        throw invalid(name, "true or false");
    }

    /** One of the constants, written in lower case with hyphens. */
    public <E extends Enum<?>> E choice(String name, List<E> allowed) {
        Object value = value(name);
        for (E constant : allowed) {
            if (wireName(constant).equals(value)) {
                return constant;
            }
        }
        throw invalid(name, "one of " + allowed.stream().map(Fields::wireName).toList());
    }

    /** One of the constants, or {@code fallback} if the field is absent. */
    public <E extends Enum<?>> E choice(String name, List<E> allowed, E fallback) {
        return has(name) ? choice(name, allowed) : fallback;
    }

    /** The fields of an object, {@link #ABSENT} if the field is absent. */
    @SuppressWarnings("unchecked") // JSON has only texts as names.
    public Fields fields(String name) {
        if (!values.containsKey(name)) {
            return ABSENT;
        }
        if (value(name) instanceof Map<?, ?> map) {
            return new Fields((Map<String, @Nullable Object>) map);
        }
        throw invalid(name, "an object");
    }

    /** A list of objects, each of which is read by {@code reader}. */
    @SuppressWarnings("unchecked")
    public <T> List<T> list(String name, int max, Function<Fields, T> reader) {
        if (!(value(name) instanceof List<?> list) || list.isEmpty() || list.size() > max) {
            throw invalid(name, "a list of 1 to " + max + " objects");
        }
        return list.stream()
                .map(item -> {
                    if (item instanceof Map<?, ?> map) {
                        // JSON has only texts as names.
                        return reader.apply(new Fields((Map<String, @Nullable Object>) map));
                    }
                    throw invalid(name, "a list of objects");
                })
                .toList();
    }

    /** A list of whole numbers, empty if the field is absent. */
    public List<Long> wholes(String name, long min, long max) {
        if (!has(name)) {
            return List.of();
        }
        if (value(name) instanceof List<?> list) {
            return list.stream()
                    .map(item -> new Fields(Collections.singletonMap(name, item)).whole(name, min, max))
                    .toList();
        }
        throw invalid(name, "a list of whole numbers");
    }

    /** A list of texts, each of at most 64 characters. */
    public List<String> texts(String name, int max) {
        if (value(name) instanceof List<?> list
                && list.size() <= max
                && list.stream().allMatch(item -> item instanceof String text && text.length() <= 64)) {
            return list.stream().map(String::valueOf).toList();
        }
        throw invalid(name, "a list of at most " + max + " strings");
    }

    /** The name of a constant in the API, in lower case with hyphens. */
    @SuppressWarnings("EnumOrdinal") // The list has the order of the constants.
    public static String wireName(Enum<?> constant) {
        return WIRE_NAMES.get(constant.getDeclaringClass()).get(constant.ordinal());
    }

    /** The error for a required field that was not sent. */
    static Problem missing(String name) {
        return Problem.of(ErrorCode.MISSING_FIELD, name + " is missing").field(name);
    }

    /** The error for a field with a value that is not allowed. */
    public RuntimeException invalid(String name, String allowed) {
        Object value = values.get(name);
        String shown = value instanceof String || value instanceof Number || value instanceof Boolean
                ? ", but is '" + shortened(value.toString()) + "'"
                : "";
        return Problem.of(ErrorCode.INVALID_FIELD, name + " must be " + allowed + shown)
                .field(name);
    }

    private static String shortened(String text) {
        return text.length() <= 40 ? text : text.substring(0, 40) + "...";
    }
}
