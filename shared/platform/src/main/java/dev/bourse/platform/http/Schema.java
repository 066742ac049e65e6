package dev.bourse.platform.http;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A JSON schema of a contract. {@link #admits} is the fast check, and {@link #fault} explains what is wrong. A schema
 * with an unsupported keyword cannot be read, so no restriction is ever ignored. Values are exact numbers, texts,
 * booleans, maps and lists. Thread-safe.
 *
 * <p>Two rules go beyond JSON Schema. An object that lists its properties allows no others, even if the contract leaves
 * it open for clients that read responses. And {@code x-also} names a second form of a value: a JSON {@code number} in
 * place of a text, or a {@code string} of digits or a {@code date-time} in place of an integer.
 */
public final class Schema {
    private static final Set<String> KEYWORDS = Set.of(
            "description",
            "examples",
            "x-also",
            "default",
            "format",
            "type",
            "enum",
            "pattern",
            "minLength",
            "maxLength",
            "minimum",
            "exclusiveMinimum",
            "maximum",
            "required",
            "properties",
            "additionalProperties",
            "items",
            "minItems",
            "maxItems");

    private static final String SCHEMAS = "#/components/schemas/";
    private static final String DATE_TIME = "date-time";
    private static final int MAX_DEPTH = 16;
    private static final int MAX_SCALE = 40;
    private static final int LONG_BITS = 63;
    private static final int MAX_SHOWN = 40;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,20}(\\.\\d{1,20})?");
    /** Names of fields whose values never appear in error messages. */
    private static final Pattern SECRET = Pattern.compile("(?i)password|token|secret");

    private final @Nullable String description;
    private final Set<String> types;
    private final @Nullable Set<String> allowed;
    private final @Nullable String expression;
    private final @Nullable Pattern pattern;
    private final int minLength;
    private final int maxLength;
    private final @Nullable BigDecimal minimum;
    private final @Nullable BigDecimal above;
    private final @Nullable BigDecimal maximum;
    private final Set<String> required;
    private final Map<String, Schema> properties = new LinkedHashMap<>();
    private final boolean closed;
    private final @Nullable Schema others;
    private final String also;
    /** The properties that may contain a time for {@link #convert}. */
    private final List<String> convertible;

    private final @Nullable Schema items;
    private final int minItems;
    private final int maxItems;

    /** Reads a schema, which can refer to other schemas of the document. */
    public static Schema of(JsonObject document, JsonObject schema) {
        return of(document, schema, 0);
    }

    private static Schema of(JsonObject document, JsonObject schema, int depth) {
        String reference = schema.getString("$ref", "");
        if (depth == MAX_DEPTH) {
            throw new IllegalArgumentException("the schemas are more than " + MAX_DEPTH + " deep: " + schema);
        }
        if (reference.startsWith(SCHEMAS)) {
            JsonObject target = document.getJsonObject("components")
                    .getJsonObject("schemas")
                    .getJsonObject(reference.substring(SCHEMAS.length()))
                    .copy();
            JsonObject overrides = schema.copy();
            if (expectation(schema) == null) {
                overrides.remove("description");
            }
            target.mergeIn(overrides).remove("$ref");
            return of(document, target, depth + 1);
        }
        return new Schema(document, schema, depth);
    }

    /** The words that follow "must be" in an error: a lowercase description up to its colon, such as "a date". */
    private static @Nullable String expectation(JsonObject schema) {
        String text = schema.getString("description", "");
        return text.isEmpty() || Character.isUpperCase(text.charAt(0)) ? null : text.split(": ", 2)[0];
    }

    private Schema(JsonObject document, JsonObject schema, int depth) {
        Object additional = schema.getValue("additionalProperties", !schema.containsKey("properties"));
        if (!KEYWORDS.containsAll(schema.fieldNames())) {
            throw new IllegalArgumentException("the contract has a schema with an unsupported keyword: " + schema);
        }
        description = expectation(schema);
        closed = Boolean.FALSE.equals(additional);
        others = additional instanceof JsonObject each ? of(document, each, depth + 1) : null;
        also = schema.getString("x-also", "");
        Object type = schema.getValue("type");
        JsonArray kinds = type instanceof JsonArray several ? several.copy() : JsonArray.of(type);
        types = texts(also.equals("number") ? kinds.add(also) : kinds);
        JsonArray values = schema.getJsonArray("enum");
        allowed = values == null ? null : texts(values);
        expression = schema.getString("pattern");
        // In Java, unlike JSON Schema, $ also matches before a trailing line break.
        pattern = expression == null ? null : Pattern.compile(expression.replaceFirst("\\$$", "\\\\z"));
        minLength = schema.getInteger("minLength", 0);
        maxLength = schema.getInteger("maxLength", Integer.MAX_VALUE);
        minimum = number(schema, "minimum");
        above = number(schema, "exclusiveMinimum");
        maximum = number(schema, "maximum");
        required = texts(schema.getJsonArray("required", new JsonArray()));
        JsonObject named = schema.getJsonObject("properties", new JsonObject());
        named.fieldNames().forEach(name -> properties.put(name, of(document, named.getJsonObject(name), depth + 1)));
        JsonObject each = schema.getJsonObject("items");
        items = each == null ? null : of(document, each, depth + 1);
        minItems = schema.getInteger("minItems", 0);
        maxItems = schema.getInteger("maxItems", Integer.MAX_VALUE);
        convertible = properties.entrySet().stream()
                .filter(field -> field.getValue().converts())
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean converts() {
        return also.equals(DATE_TIME) || !convertible.isEmpty() || (items != null && items.converts());
    }

    /**
     * Replaces the times that are given as text by their microseconds, so that no handler has to know ISO 8601. Maps
     * are changed in place. A text that cannot be read stays, and {@link #fault} then names it.
     */
    @SuppressWarnings("unchecked") // JSON has only texts as names.
    @Nullable
    Object convert(@Nullable Object value) {
        if (value instanceof String text && also.equals(DATE_TIME)) {
            return NUMBER.matcher(text).matches() ? new BigDecimal(text) : micros(text);
        }
        if (value instanceof Map<?, ?> object) {
            for (String name : convertible) {
                Object given = object.get(name);
                Object converted = Objects.requireNonNull(properties.get(name)).convert(given);
                if (given instanceof String && !given.equals(converted)) {
                    ((Map<String, @Nullable Object>) object).put(name, converted);
                }
            }
        } else if (value instanceof List<?> list && items != null) {
            list.forEach(items::convert);
        }
        return value;
    }

    /**
     * Converts a time with an offset, or a date in UTC, to microseconds. A space is read as a plus, because query
     * strings decode it that way. Returns the text unchanged if it is invalid or would need rounding.
     */
    private static Object micros(String text) {
        try {
            Instant time = text.contains("T")
                    ? OffsetDateTime.parse(text.replace(' ', '+')).toInstant()
                    : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
            return time.equals(time.truncatedTo(ChronoUnit.MICROS))
                    ? BigDecimal.valueOf(ChronoUnit.MICROS.between(Instant.EPOCH, time))
                    : text;
        } catch (DateTimeException | ArithmeticException noTime) {
            return text;
        }
    }

    /** Returns true if the schema allows a value. */
    public boolean admits(@Nullable Object value) {
        return (allowed == null || allowed.contains(String.valueOf(value)))
                && switch (value) {
                    case String text
                    when also.equals("string") -> parse(text) instanceof BigDecimal number && number(number);
                    case String text -> types.contains("string") && text(text);
                    case BigDecimal number -> number(number);
                    case Boolean flag -> types.contains("boolean");
                    case Map<?, ?> object -> types.contains("object") && object(object);
                    case List<?> list -> types.contains("array") && list(list);
                    case null -> types.contains("null");
                    default -> false;
                };
    }

    /**
     * The first error in a value: the field, its value and what is allowed. Null if the value is allowed.
     *
     * @param field path of the value with points between its parts, empty for a whole body
     */
    public @Nullable Problem fault(String field, @Nullable Object value) {
        if (admits(value)) {
            return null;
        }
        return switch (value) {
            case Map<?, ?> object when types.contains("object") -> fieldFault(field, object);
            case List<?> list when types.contains("array") -> entryFault(field, list);
            case String text when types.contains("string") -> textFault(field, text);
            case BigDecimal number
            when types.contains("number") || types.contains("integer") -> invalid(field, number.toString(), range());
            case null, default -> typeFault(field, value);
        };
    }

    /** The error in a parameter, which can be text even if the schema expects a number or a boolean. */
    @Nullable
    Problem parameterFault(String name, @Nullable Object value) {
        Problem fault = fault(name, value instanceof String text && !types.contains("string") ? parse(text) : value);
        return fault == null ? null : fault.code(ErrorCode.INVALID_PARAMETER);
    }

    private Object parse(String text) {
        if (types.contains("boolean") && (text.equals("true") || text.equals("false"))) {
            return text.equals("true");
        }
        return NUMBER.matcher(text).matches() ? new BigDecimal(text) : text;
    }

    private String range() {
        if (allowed != null) {
            return "one of " + allowed;
        }
        if (also.equals("number") && description != null) {
            return description;
        }
        String kind = types.contains("number") ? "a number" : "an integer";
        String range = bounds();
        return also.equals(DATE_TIME)
                ? "a time such as 2026-03-02T14:30:00Z, or whole microseconds since 1970 UTC" + range
                : kind + range;
    }

    private String bounds() {
        if (above != null) {
            return " greater than " + above + (maximum == null ? "" : " and at most " + maximum);
        }
        if (minimum == null) {
            return maximum == null ? "" : " up to " + maximum;
        }
        return maximum == null ? ", " + minimum + " or more" : " from " + minimum + " to " + maximum;
    }

    private Problem typeFault(String field, @Nullable Object value) {
        boolean number = types.contains("number") || types.contains("integer");
        return invalid(
                field.isEmpty() ? "The body" : field,
                shown(field, value),
                number && !types.contains("string") ? range() : "of type " + String.join(" or ", types));
    }

    private @Nullable Problem fieldFault(String path, Map<?, ?> object) {
        String before = path.isEmpty() ? "" : path + ".";
        for (Object name : object.keySet()) {
            if (closed && !properties.containsKey(String.valueOf(name))) {
                return Problem.of(
                                ErrorCode.UNKNOWN_FIELD,
                                "The field %s is unknown, expected one of %s"
                                        .formatted(before + brief(name), properties.keySet()))
                        .field(before + brief(name));
            }
        }
        for (String name : required) {
            if (!object.containsKey(name)) {
                return Problem.of(
                                ErrorCode.MISSING_FIELD,
                                "%s is missing, the required fields are %s".formatted(before + name, required))
                        .field(before + name);
            }
        }
        for (Map.Entry<?, ?> field : object.entrySet()) {
            Schema property = properties.getOrDefault(String.valueOf(field.getKey()), others);
            Problem fault = property == null ? null : property.fault(before + field.getKey(), field.getValue());
            if (fault != null) {
                return fault;
            }
        }
        return null;
    }

    private @Nullable Problem entryFault(String field, List<?> list) {
        if (list.size() < minItems || list.size() > maxItems) {
            return invalid(field, list.size() + " entries long", minItems + " to " + maxItems + " entries");
        }
        for (int i = 0; i < list.size(); i++) {
            Problem fault = items == null ? null : items.fault(field + "." + i, list.get(i));
            if (fault != null) {
                return fault;
            }
        }
        return null;
    }

    private Problem textFault(String field, String text) {
        int length = text.codePointCount(0, text.length());
        if (length < minLength || length > maxLength) {
            String max = maxLength == Integer.MAX_VALUE ? " or more" : " to " + maxLength;
            return invalid(field, length + " characters long", minLength + max + " characters");
        }
        String matching = description == null ? "a string that matches " + expression : description;
        String form = pattern == null ? "a string without U+0000" : matching;
        return invalid(field, shown(field, text), allowed != null ? "one of " + allowed : form);
    }

    /** The error for a value that is not allowed. */
    static Problem invalid(String field, String value, String allowed) {
        return Problem.of(ErrorCode.INVALID_FIELD, field + " must be " + allowed + ", but is " + value)
                .field(field)
                .allowed(allowed);
    }

    private static String shown(String field, @Nullable Object value) {
        return SECRET.matcher(field).find() ? "invalid" : brief(Json.encode(value));
    }

    /** Shortens a client's text for an error message. */
    static String brief(Object text) {
        String whole = String.valueOf(text);
        return whole.length() <= MAX_SHOWN ? whole : whole.substring(0, MAX_SHOWN) + "...";
    }

    private boolean text(String text) {
        int length = text.codePointCount(0, text.length());
        return length >= minLength
                && text.indexOf('\0') < 0
                && length <= maxLength
                && (pattern == null || pattern.matcher(text).find());
    }

    private boolean number(BigDecimal number) {
        if (also.equals("number")) {
            return Math.abs((long) number.scale()) <= MAX_SCALE && text(number.toPlainString());
        }
        boolean whole = number.scale() == 0 && number.unscaledValue().bitLength() <= LONG_BITS;
        return (types.contains("number") || (whole && types.contains("integer")))
                && (minimum == null || number.compareTo(minimum) >= 0)
                && (above == null || number.compareTo(above) > 0)
                && (maximum == null || number.compareTo(maximum) <= 0);
    }

    private boolean object(Map<?, ?> object) {
        if (!object.keySet().containsAll(required)) {
            return false;
        }
        for (Map.Entry<?, ?> field : object.entrySet()) {
            Schema property = properties.getOrDefault(String.valueOf(field.getKey()), others);
            if (property == null ? closed : !property.admits(field.getValue())) {
                return false;
            }
        }
        return true;
    }

    private boolean list(List<?> list) {
        Schema each = items;
        return list.size() >= minItems
                && list.size() <= maxItems
                && (each == null || list.stream().allMatch(each::admits));
    }

    private static Set<String> texts(JsonArray array) {
        return array.stream()
                .map(String::valueOf)
                .collect(Collectors.collectingAndThen(
                        Collectors.toCollection(LinkedHashSet::new), Collections::unmodifiableSet));
    }

    private static @Nullable BigDecimal number(JsonObject schema, String name) {
        Number number = schema.getNumber(name);
        return number == null ? null : new BigDecimal(number.toString());
    }
}
