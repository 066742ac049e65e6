package dev.bourse.platform.request;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One field of a request that has passed contract validation. The getters convert its value and check what the contract
 * cannot express. Their errors give the field, its value and what was expected.
 */
public final class Field {
    private static final Pattern PLAIN = Pattern.compile("\\d{1,20}(\\.\\d{1,20})?");

    private static final int MAX_CLIENT_ID = 36;

    private final Map<String, @Nullable Object> values;
    private final String name;
    private final int maxSize;

    Field(Map<String, @Nullable Object> values, String name, int maxSize) {
        this.values = values;
        this.name = name;
        this.maxSize = maxSize;
    }

    /** The field's name in the contract. */
    public String name() {
        return name;
    }

    /** Returns true if the field was sent and is not null. */
    public boolean isPresent() {
        return orNull() != null;
    }

    /** Returns true if the field was sent, even as null. In a partial update, null removes a limit. */
    public boolean isSent() {
        return values.containsKey(name);
    }

    /** The value, or null if the field is absent. */
    public @Nullable Object orNull() {
        return values.get(name);
    }

    /** The value of a required field. */
    public Object value() {
        Object value = orNull();
        if (value == null) {
            throw missing(name);
        }
        return value;
    }

    /** The value of a required field as a string, without further checks. */
    public String string() {
        return value().toString();
    }

    /** The value of an optional field as a string, without further checks. */
    public Optional<String> optional() {
        return Optional.ofNullable(orNull()).map(String::valueOf);
    }

    /** Fails if the field is absent. */
    public void require() {
        value();
    }

    /** As {@link #text(int)}, with the maximum length from the contract. */
    public String text() {
        return text(maxSize);
    }

    /** As {@link #text()}, or {@code fallback} if the field is absent. */
    public String textOr(String fallback) {
        return text(maxSize, fallback);
    }

    /** A text with the given maximum length. It must not be blank or contain control characters. */
    public String text(int max) {
        if (value() instanceof String text
                && !text.isBlank()
                && text.length() <= max
                && text.chars().noneMatch(Character::isISOControl)) {
            return text;
        }
        throw invalid("a string of 1 to " + max + " characters");
    }

    /** A text, or {@code fallback} if the field is absent. */
    public String text(int max, String fallback) {
        return isPresent() ? text(max) : fallback;
    }

    /** A whole number, which can be sent as text. */
    public long whole(long min, long max) {
        try {
            long number = decimal().longValueExact();
            if (number >= min && number <= max) {
                return number;
            }
        } catch (ArithmeticException notWhole) {
            throw invalid("an integer from " + min + " to " + max);
        }
        throw invalid("an integer from " + min + " to " + max);
    }

    /** A whole number, or {@code fallback} if the field is absent. */
    public long whole(long min, long max, long fallback) {
        return isPresent() ? whole(min, max) : fallback;
    }

    /** A non-negative {@code long}, or {@code fallback} if the field is absent. */
    public long wholeOr(long fallback) {
        return whole(0, Long.MAX_VALUE, fallback);
    }

    /** A non-negative {@code int}, or {@code fallback} if the field is absent. */
    public int intOr(int fallback) {
        return isPresent() ? integer() : fallback;
    }

    /** A non-negative {@code int}. */
    public int integer() {
        return (int) whole(0, Integer.MAX_VALUE);
    }

    /** A positive {@code long}, such as an ID. */
    public long positive() {
        return whole(1, Long.MAX_VALUE);
    }

    /** An id that the client chose: 1 to 36 printable ASCII characters. */
    public String clientId() {
        return clientId("");
    }

    /** An id that the client chose, after a prefix. */
    public String clientId(String prefix) {
        if (value() instanceof String text) {
            String id = text.substring(prefix.length());
            if (isClientId(id)) {
                return id;
            }
        }
        throw invalid(prefix + "a string of 1 to 36 printable ASCII characters");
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
    public BigDecimal decimal() {
        return decimal(name, value());
    }

    /** Reads a decimal number with at most 20 digits before the point and 20 after it. */
    public static BigDecimal decimal(String field, Object value) {
        if (value instanceof String text && PLAIN.matcher(text).matches()) {
            return new BigDecimal(text);
        }
        // A number with an exponent of millions is short to send and slow to calculate with.
        if (value instanceof BigDecimal number && Math.abs((long) number.scale()) <= 20 && number.precision() <= 40) {
            return number;
        }
        throw Problem.of(
                        ErrorCode.INVALID_FIELD,
                        field + " is not a decimal number with at most 20 digits before the point and 20 after it")
                .field(field);
    }

    /** True or false, and false if the field is absent. */
    public boolean flag() {
        if (!isPresent()) {
            return false;
        }
        if (value() instanceof Boolean flag) {
            return flag;
        }
        throw invalid("true or false");
    }

    /** One of the constants, written in lower case with hyphens. */
    public <E extends Enum<?>> E choice(List<E> allowed) {
        Object value = value();
        for (E constant : allowed) {
            if (Fields.wireName(constant).equals(value)) {
                return constant;
            }
        }
        throw invalid("one of " + allowed.stream().map(Fields::wireName).toList());
    }

    /** One of the constants, or {@code fallback} if the field is absent. */
    public <E extends Enum<?>> E choice(List<E> allowed, E fallback) {
        return isPresent() ? choice(allowed) : fallback;
    }

    /** The fields of an object, {@link Fields#ABSENT} if the field is absent. */
    @SuppressWarnings("unchecked") // JSON has only texts as names.
    public Fields fields() {
        if (!isSent()) {
            return Fields.ABSENT;
        }
        if (value() instanceof Map<?, ?> map) {
            return new Fields((Map<String, @Nullable Object>) map);
        }
        throw invalid("an object");
    }

    /** A list of objects, each of which is read by {@code reader}. */
    @SuppressWarnings("unchecked")
    public <T> List<T> list(Function<Fields, T> reader) {
        if (!(value() instanceof List<?> list) || list.isEmpty() || list.size() > maxSize) {
            throw invalid("a list of 1 to " + maxSize + " objects");
        }
        return list.stream()
                .map(item -> {
                    if (item instanceof Map<?, ?> map) {
                        // JSON has only texts as names.
                        return reader.apply(new Fields((Map<String, @Nullable Object>) map));
                    }
                    throw invalid("a list of objects");
                })
                .toList();
    }

    /** A list of whole numbers, empty if the field is absent. */
    public List<Long> wholes(long min, long max) {
        if (!isPresent()) {
            return List.of();
        }
        if (value() instanceof List<?> list) {
            return list.stream()
                    .map(item -> new Fields(Collections.singletonMap(name, item))
                            .get(name)
                            .whole(min, max))
                    .toList();
        }
        throw invalid("a list of integers");
    }

    /** As {@link #texts(int)}, with the maximum size from the contract. */
    public List<String> texts() {
        return texts(maxSize);
    }

    /** A list of texts, each of at most 64 characters. */
    public List<String> texts(int max) {
        if (value() instanceof List<?> list
                && list.size() <= max
                && list.stream().allMatch(item -> item instanceof String text && text.length() <= 64)) {
            return list.stream().map(String::valueOf).toList();
        }
        throw invalid("a list of at most " + max + " strings");
    }

    /** The error for a required field that was not sent. */
    public static Problem missing(String name) {
        return Problem.of(ErrorCode.MISSING_FIELD, name + " is missing").field(name);
    }

    /** The error for a field with a value that is not allowed. */
    public RuntimeException invalid(String allowed) {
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
