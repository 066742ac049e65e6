package dev.bourse.platform.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sample calls for each operation of a contract. They are generated from the schemas, so that no test has to list the
 * operations.
 */
public final class ContractCalls {
    private static final List<String> TEXTS = List.of(
            "1", "1.5", "abcd-1234", "CH", "2030-01-31", "0a".repeat(32), "10.0.0.0/8", "09:30", "https://example.org");

    private ContractCalls() {}

    /**
     * A sample call.
     *
     * @param path with the names of parameters in braces
     * @param parameters required path and query parameters
     * @param optional optional parameters
     * @param body null if the operation takes none
     * @param nullable fields of the body that can be null
     * @param roles roles that may make the call, according to the contract
     */
    public record Made(
            String operation,
            String method,
            String path,
            JsonObject parameters,
            JsonObject optional,
            @Nullable JsonObject body,
            Set<String> nullable,
            List<String> roles) {
        /** A copy with other parameters. */
        public Made with(JsonObject others) {
            return new Made(operation, method, path, others, optional, body, nullable, roles);
        }

        /** A copy with another body. */
        public Made withBody(@Nullable JsonObject other) {
            return new Made(operation, method, path, parameters, optional, other, nullable, roles);
        }

        /**
         * Invalid variants of this call by the expected error: status, code and field. Spaces at the end distinguish
         * variants with the same error.
         */
        public Map<String, Made> slips() {
            Map<String, Made> slips = new LinkedHashMap<>();
            slips.put("400 unknown-parameter symbl", with(changed(parameters, "symbl", "ACME")));
            for (String name : parameters.fieldNames()) {
                if (!path.contains("{" + name + "}")) {
                    JsonObject without = parameters.copy();
                    without.remove(name);
                    slips.put("400 missing-parameter " + name, with(without));
                }
            }
            for (String name : optional.fieldNames()) {
                slips.put("400 invalid-parameter " + name, with(changed(parameters, name, "")));
            }
            if (body == null) {
                slips.put("400 unexpected-body", withBody(new JsonObject()));
                slips.put("400 unexpected-body ", withBody(new JsonObject().put("symbol", "ACME")));
                return slips;
            }
            slips.put("400 missing-body", withBody(null));
            slips.put("400 unknown-field symbl", withBody(changed(body, "symbl", "ACME")));
            for (String name : body.fieldNames()) {
                JsonObject wrong = nullable.contains(name) ? new JsonObject() : null;
                slips.put("400 invalid-field " + name, withBody(changed(body, name, wrong)));
            }
            return slips;
        }

        private static JsonObject changed(JsonObject fields, String name, @Nullable Object value) {
            return fields.copy().put(name, value);
        }

        /** Path and query for REST. */
        public String target() {
            String filled = path;
            List<String> query = new ArrayList<>();
            for (String name : parameters.fieldNames()) {
                String value = URLEncoder.encode(String.valueOf(parameters.getValue(name)), StandardCharsets.UTF_8);
                if (path.contains("{" + name + "}")) {
                    filled = filled.replace("{" + name + "}", value);
                } else {
                    query.add(name + "=" + value);
                }
            }
            return query.isEmpty() ? filled : filled + "?" + String.join("&", query);
        }

        @Override
        public String toString() {
            return operation;
        }
    }

    /** A valid call for each operation of a contract. */
    public static List<Made> all(JsonObject document) {
        List<Made> calls = new ArrayList<>();
        JsonObject paths = document.getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            for (String method : paths.getJsonObject(path).fieldNames()) {
                calls.add(call(document, path, method, paths.getJsonObject(path).getJsonObject(method)));
            }
        }
        return calls;
    }

    /** Sends a GET request to a server. */
    @FunctionalInterface
    public interface SurveyQuery {
        /** Returns the document at a path. */
        JsonObject ask(String target) throws Exception;
    }

    /**
     * Sends all invalid variants without a body. Returns those that got another error than expected, with that error.
     */
    public static Map<String, String> unexpectedErrors(JsonObject document, SurveyQuery survey) throws Exception {
        Map<String, String> unexpected = new LinkedHashMap<>();
        for (Made made : all(document)) {
            for (Map.Entry<String, Made> slip : made.slips().entrySet()) {
                if (made.method().equals("GET") && slip.getValue().body() == null) {
                    JsonObject problem = survey.ask(slip.getValue().target());
                    String actual = "%s %s %s"
                            .formatted(problem.getValue("status"), problem.getValue("code"), problem.getValue("field"));
                    if (!actual.equals(slip.getKey())) {
                        unexpected.put(made + ": " + slip.getKey(), actual);
                    }
                }
            }
        }
        return unexpected;
    }

    private static Made call(JsonObject document, String path, String method, JsonObject operation) {
        JsonObject parameters = new JsonObject();
        JsonObject optional = new JsonObject();
        for (JsonObject given : objects(operation.getJsonArray("parameters", new JsonArray()))) {
            JsonObject parameter = given.containsKey("$ref") ? referred(document, given.getString("$ref")) : given;
            (parameter.getBoolean("required", false) ? parameters : optional)
                    .put(parameter.getString("name"), value(document, parameter.getJsonObject("schema")));
        }
        JsonObject body = operation.getJsonObject("requestBody");
        JsonObject schema = body == null
                ? new JsonObject()
                : resolved(
                        document,
                        body.getJsonObject("content")
                                .getJsonObject("application/json")
                                .getJsonObject("schema"));
        return new Made(
                operation.getString("operationId"),
                method.toUpperCase(Locale.ROOT),
                path,
                parameters,
                optional,
                body == null ? null : (JsonObject) value(document, schema),
                nullable(document, schema.getJsonObject("properties", new JsonObject())),
                operation.getJsonArray("x-roles", new JsonArray()).stream()
                        .map(String::valueOf)
                        .toList());
    }

    private static Set<String> nullable(JsonObject document, JsonObject properties) {
        Set<String> names = new HashSet<>();
        for (String name : properties.fieldNames()) {
            Object type = resolved(document, properties.getJsonObject(name)).getValue("type");
            if (type instanceof JsonArray several && several.contains("null")) {
                names.add(name);
            }
        }
        return names;
    }

    private static JsonObject resolved(JsonObject document, JsonObject given) {
        return given.containsKey("$ref")
                ? referred(document, given.getString("$ref")).copy().mergeIn(given)
                : given;
    }

    /** A value that a schema allows. Objects have all of their properties. */
    private static Object value(JsonObject document, JsonObject given) {
        JsonObject schema = resolved(document, given);
        Object type = schema.getValue("type");
        return switch (type instanceof JsonArray several ? several.getString(0) : String.valueOf(type)) {
            case "object" -> {
                JsonObject object = new JsonObject();
                JsonObject properties = schema.getJsonObject("properties", new JsonObject());
                properties
                        .fieldNames()
                        .forEach(name -> object.put(name, value(document, properties.getJsonObject(name))));
                yield object;
            }
            case "array" -> new JsonArray().add(value(document, schema.getJsonObject("items")));
            case "boolean" -> true;
            case "integer", "number" ->
                schema.containsKey("enum")
                        ? schema.getJsonArray("enum").getInteger(0)
                        : Math.max(1, schema.getLong("minimum", 1L));
            default -> text(schema);
        };
    }

    static JsonObject referred(JsonObject document, String reference) {
        JsonObject found = document;
        for (String part : reference.substring("#/".length()).split("/")) {
            found = found.getJsonObject(part);
        }
        return found;
    }

    /** A text that a schema allows. */
    public static String text(JsonObject schema) {
        JsonArray words = schema.getJsonArray("enum");
        if (words != null) {
            return words.getString(0);
        }
        String pattern = schema.getString("pattern", "");
        return Stream.concat(TEXTS.stream(), Stream.of("none"))
                .filter(text -> Pattern.compile(pattern).matcher(text).find())
                .filter(text -> text.length() >= schema.getInteger("minLength", 0)
                        && text.length() <= schema.getInteger("maxLength", 1_000))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("add a text to TEXTS that matches " + schema));
    }

    private static List<JsonObject> objects(JsonArray array) {
        return Stream.iterate(0, place -> place < array.size(), place -> place + 1)
                .map(array::getJsonObject)
                .collect(Collectors.toList());
    }
}
