package dev.bourse.platform.api;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object that a schema of the contract describes. {@link Api} has a subclass for each schema, with a setter and
 * a getter for each field. An optional field that is set to null is left out.
 *
 * <pre>{@code
 * new Api.FiringDelivery().status(Status.PENDING).attempts(2).result(unlessEmpty(result))
 * }</pre>
 */
public abstract class ApiDocument {
    private final JsonObject json;

    ApiDocument(JsonObject json) {
        this.json = json;
    }

    /** The object itself, and not a copy. */
    public final JsonObject json() {
        return json;
    }

    /** Leaves an optional field out if its text is empty. */
    public static @Nullable String unlessEmpty(String text) {
        return text.isEmpty() ? null : text;
    }

    /** Leaves an optional field out if its number is 0. */
    public static @Nullable Long unlessZero(long number) {
        return number == 0 ? null : Long.valueOf(number);
    }

    /** Leaves an optional field out if it is false. */
    public static @Nullable Boolean unlessFalse(boolean flag) {
        return flag ? Boolean.TRUE : null;
    }

    /** The array of some documents. */
    public static JsonArray array(List<? extends ApiDocument> documents) {
        JsonArray array = new JsonArray();
        documents.forEach(document -> array.add(document.json()));
        return array;
    }

    final void put(String name, @Nullable Object value) {
        json.put(name, value == null ? null : encode(value));
    }

    final void putOptional(String name, @Nullable Object value) {
        if (value == null) {
            json.remove(name);
        } else {
            put(name, value);
        }
    }

    /** A decimal is a text, so that no client rounds it. */
    static @Nullable String text(@Nullable BigDecimal decimal) {
        return decimal == null ? null : decimal.toPlainString();
    }

    /** Uses the Java types that a JSON parser would choose, so that a document equals its stored copy. */
    private static Object encode(Object value) {
        return switch (value) {
            case Long number when number == number.intValue() -> Integer.valueOf(number.intValue());
            case Enum<?> constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
            case ApiDocument document -> document.json;
            case List<?> items -> {
                JsonArray array = new JsonArray();
                items.forEach(item -> array.add(encode(item)));
                yield array;
            }
            default -> value;
        };
    }

    final <T> T required(String name, Function<Object, T> decode) {
        return optional(name, decode)
                .orElseThrow(() -> new IllegalStateException(getClass().getSimpleName() + " lacks the field " + name));
    }

    final <T> Optional<T> optional(String name, Function<Object, T> decode) {
        return Optional.ofNullable(json.getValue(name)).map(decode);
    }

    /** Empty if the field is missing. */
    final <T> List<T> list(String name, Function<Object, T> decode) {
        List<T> items = new ArrayList<>();
        json.getJsonArray(name, new JsonArray()).forEach(item -> items.add(decode.apply(item)));
        return items;
    }

    @Override
    public final String toString() {
        return json.encode();
    }
}
