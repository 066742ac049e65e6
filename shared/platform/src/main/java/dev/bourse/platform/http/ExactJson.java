package dev.bourse.platform.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON objects with exact numbers: every number is a {@link BigDecimal}, never a double. Nesting depth and the
 * length of numbers and names are limited. Duplicate fields are errors.
 */
public final class ExactJson {
    private static final int MAX_DEPTH = 8;
    private static final int MAX_DIGITS = 48;
    private static final int MAX_NAME_LENGTH = 64;
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNumberLength(MAX_DIGITS)
                    .maxNameLength(MAX_NAME_LENGTH)
                    .build())
            .build();

    private ExactJson() {}

    /** Parses a JSON object and returns its fields. */
    public static Map<String, @Nullable Object> read(Buffer buffer) {
        try (JsonParser parser = FACTORY.createParser(buffer.getBytes())) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw malformed("expected an object");
            }
            Map<String, @Nullable Object> fields = object(parser);
            if (parser.nextToken() != null) {
                throw malformed("unexpected text after the object");
            }
            return fields;
        } catch (IOException failure) {
            throw malformed(firstLine(String.valueOf(failure.getMessage())));
        }
    }

    /** Parses any JSON value to maps, lists, strings, booleans and numbers. */
    public static @Nullable Object parse(Buffer buffer) {
        try (JsonParser parser = FACTORY.createParser(buffer.getBytes())) {
            parser.nextToken();
            return value(parser);
        } catch (IOException failure) {
            throw malformed(firstLine(String.valueOf(failure.getMessage())));
        }
    }

    private static Map<String, @Nullable Object> object(JsonParser parser) throws IOException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            fields.put(name, value(parser));
        }
        return fields;
    }

    private static @Nullable Object value(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> list(parser);
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getDecimalValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case null, default -> null;
        };
    }

    private static List<@Nullable Object> list(JsonParser parser) throws IOException {
        List<@Nullable Object> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (parser.currentToken() == null) {
                throw malformed("an array is not closed");
            }
            items.add(value(parser));
        }
        return items;
    }

    private static RuntimeException malformed(String reason) {
        return Problem.of(ErrorCode.MALFORMED_BODY, "Invalid JSON: " + reason);
    }

    private static String firstLine(String message) {
        return message.lines().findFirst().orElse("");
    }
}
