package dev.bourse.platform.request;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a request: strings, exact numbers ({@link java.math.BigDecimal}), booleans, lists and nested objects.
 * Read them through the generated subclasses, {@link Parameters} and those in {@link Body}, so that the compiler checks
 * their names.
 */
public class Fields {
    /** No object was sent, as opposed to an object without fields. */
    public static final Fields ABSENT = new Fields(Map.of());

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
    public Map<String, @Nullable Object> asMap() {
        return values;
    }

    /** Returns true if the field was sent and is not null. */
    public boolean has(String name) {
        return values.get(name) != null;
    }

    /** Looks up a field whose name comes from a table, or from a contract other than {@code openapi.yaml}. */
    public Field get(String name) {
        return get(name, 0);
    }

    /** Looks up a field with a maximum length, where 0 means no limit. */
    final Field get(String name, int maxSize) {
        return new Field(values, name, maxSize == 0 ? Integer.MAX_VALUE : maxSize);
    }

    /** These fields. Fails if there is none. */
    public Fields notEmpty() {
        if (values.isEmpty()) {
            throw Problem.of(ErrorCode.MISSING_FIELD, "The body must contain at least one field");
        }
        return this;
    }

    /** The name of a constant in the API, in lower case with hyphens. */
    @SuppressWarnings("EnumOrdinal") // The list has the order of the constants.
    public static String wireName(Enum<?> constant) {
        return WIRE_NAMES.get(constant.getDeclaringClass()).get(constant.ordinal());
    }
}
