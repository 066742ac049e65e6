package dev.bourse.files.format;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A part of a venue's message. Each method throws {@link IllegalArgumentException} if the value has another type. */
public final class JsonValue {
    /** Arithmetic with a number such as 1e999999999 would not end. */
    private static final int LONGEST_NUMBER = 48;

    private final String name;
    private final @Nullable Object value;

    private JsonValue(String name, @Nullable Object value) {
        this.name = name;
        this.value = value;
    }

    /** @param parsed maps, lists, strings, booleans and exact numbers */
    public static JsonValue of(@Nullable Object parsed) {
        return new JsonValue("message", parsed);
    }

    public JsonValue get(String field) {
        return new JsonValue(field, value instanceof Map<?, ?> fields ? fields.get(field) : null);
    }

    public JsonValue get(int index) {
        return new JsonValue(name, value instanceof List<?> items && index < items.size() ? items.get(index) : null);
    }

    /** The items of a list, or the values of an object. */
    public Stream<JsonValue> items() {
        Collection<?> items = switch (value) {
            case List<?> list -> list;
            case Map<?, ?> fields -> fields.values();
            case null, default -> throw expected("a list");
        };
        return items.stream().map(item -> new JsonValue(name, item));
    }

    public boolean isPresent() {
        return value != null;
    }

    public boolean isList() {
        return value instanceof List;
    }

    public boolean is(Object other) {
        return other.equals(value);
    }

    /** Empty if the value is absent. */
    public String text() {
        return value == null ? "" : value.toString();
    }

    /** A number or its text, with the decimals that it was written with. */
    public BigDecimal decimal() {
        try {
            if (text().length() <= LONGEST_NUMBER) {
                BigDecimal number = new BigDecimal(text());
                if (Math.abs(number.scale()) <= LONGEST_NUMBER) {
                    return number;
                }
            }
        } catch (NumberFormatException invalid) {
            throw expected("a number");
        }
        throw expected("a number of up to " + LONGEST_NUMBER + " digits");
    }

    public long whole() {
        return decimal().longValue();
    }

    /** A time in ISO 8601 as milliseconds since 1970. */
    public long millis() {
        try {
            return Instant.parse(text()).toEpochMilli();
        } catch (DateTimeException invalid) {
            throw expected("a time");
        }
    }

    private IllegalArgumentException expected(String allowed) {
        return new IllegalArgumentException("%s must be %s, but is '%.60s'".formatted(name, allowed, text()));
    }
}
