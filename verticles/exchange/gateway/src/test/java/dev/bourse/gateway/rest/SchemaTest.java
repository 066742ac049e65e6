package dev.bourse.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractCalls;
import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.OpenApiLibrary;
import dev.bourse.platform.http.Schema;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.Validator;
import io.vertx.junit5.VertxExtension;
import io.vertx.openapi.contract.OpenAPIContract;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the schemas of all bodies in the contract with the OpenAPI library, with valid and invalid bodies. */
@ExtendWith(VertxExtension.class)
class SchemaTest {
    private static final int BODIES = Boolean.getBoolean("bourse.all") ? 1_500 : 100;
    private static final Object[] JUNK = {
        null,
        true,
        "",
        " ",
        "x".repeat(40),
        "x".repeat(2_000),
        "-1",
        "1.5",
        0,
        -7,
        1.5,
        1e300,
        12345678901234567L,
        new JsonObject().put("a", 1),
        new JsonArray().add(1).add("b"),
        new JsonArray(),
        "\uD83D\uDE00".repeat(20)
    };

    private static Vertx vertx;
    private static Contract contract;
    private static OpenAPIContract library;

    @BeforeAll
    static void read(Vertx started) throws Exception {
        vertx = started;
        contract = Contract.read(vertx, GatewayApi.GROUP).await(60, TimeUnit.SECONDS);
        library = OpenApiLibrary.read(vertx, GatewayApi.GROUP).await(60, TimeUnit.SECONDS);
    }

    @Test
    void allInvalidBodiesAreRejectedAndAlmostAllValidOnesAreAccepted() {
        Random random = new Random(Long.getLong("bourse.seed", 1));
        Map<String, JsonObject> schemas = bodies();
        assertThat(schemas).hasSizeGreaterThan(12);
        // The library does not know the second forms of values.
        JsonObject declared = contract.document().copy();
        OpenApiLibrary.visit(declared, object -> object.remove("x-also"));
        int valid = 0;
        int admitted = 0;
        for (Map.Entry<String, JsonObject> entry : schemas.entrySet()) {
            Schema schema = Schema.of(declared, entry.getValue());
            Validator validator = validator(entry.getKey());
            for (int i = 0; i < BODIES; i++) {
                String text = Json.encode(value(entry.getValue(), random, i % 3 == 0 ? 0 : 0.08));
                Map<String, @Nullable Object> fields = read(text);
                boolean allowed = validator.validate(Json.decodeValue(text)).getValid();
                boolean certain = fields != null && schema.admits(fields);
                assertThat(certain && !allowed)
                        .as(entry.getKey() + " admits " + text)
                        .isFalse();
                Problem fault = fields == null ? null : schema.fault("", fields);
                assertThat(fault == null)
                        .as(entry.getKey() + " finds " + fault + " in " + text)
                        .isEqualTo(fields == null || certain);
                valid += allowed && fields != null ? 1 : 0;
                admitted += certain ? 1 : 0;
            }
        }
        assertThat(valid).isGreaterThan(BODIES);
        assertThat((double) admitted / valid).isGreaterThan(0.9);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {"symbol":"A","side":"up","orderType":"limit","quantity":1}\
        |side|invalid-field|\
        side must be one of [buy, sell], but is "up"
        {"symbol":"A","side":"buy","type":"limit","quantity":1}\
        |type|unknown-field|\
        The field type is unknown, expected one of [symbol, side, orderType,
        {"symbol":"A","side":"buy"}\
        |orderType|missing-field|\
        orderType is missing, the required fields are [symbol, side, orderType]
        {"symbol":"","side":"buy","orderType":"limit","quantity":1}\
        |symbol|invalid-field|\
        symbol must be 1 to 16 characters, but is 0 characters long
        {"symbol":"A","side":"buy","orderType":"limit","quantity":true}\
        |quantity|invalid-field|\
        quantity must be of type string or number, but is true
        {"symbol":"A","side":null,"orderType":"limit","quantity":1}\
        |side|invalid-field|\
        side must be of type string, but is null
        """)
    void anErrorHasTheFieldItsValueAndWhatIsAllowed(String order, String field, String code, String detail) {
        Problem fault = fault("placeOrder", order);

        assertThat(fault.field()).isEqualTo(field);
        assertThat(fault.code().wireName()).isEqualTo(code);
        assertThat(fault.getMessage()).startsWith(detail);
    }

    @Test
    void anErrorInsideAListHasItsPath() {
        assertThat(fault(
                                "openAccount",
                                "{\"legalName\":\"Ada\",\"documents\":[{\"type\":\"passport\",\"country\":\"de\"}]}")
                        .getMessage())
                .startsWith("documents.0.fileName is missing");
        assertThat(fault("openAccount", "{\"legalName\":\"Ada\",\"documents\":[]}")
                        .getMessage())
                .isEqualTo("documents must be 1 to 10 entries, but is 0 entries long");
    }

    @Test
    void anErrorNeverHasThePassword() {
        Problem fault = fault("register", "{\"user\":\"alice\",\"password\":7}");

        assertThat(fault.field()).isEqualTo("password");
        assertThat(fault.getMessage()).isEqualTo("password must be of type string, but is invalid");
    }

    private static Problem fault(String operation, String body) {
        Schema schema = Schema.of(contract.document(), Objects.requireNonNull(bodies().get(operation)));
        return Objects.requireNonNull(schema.fault("", ExactJson.read(Buffer.buffer(body))));
    }

    private static Map<String, JsonObject> bodies() {
        Map<String, JsonObject> schemas = new LinkedHashMap<>();
        for (Object path : contract.document().getJsonObject("paths").getMap().values()) {
            JsonObject operations = path instanceof JsonObject json ? json : new JsonObject(asMap(path));
            for (String method : operations.fieldNames()) {
                JsonObject body = operations.getJsonObject(method).getJsonObject("requestBody");
                if (body != null) {
                    schemas.put(
                            operations.getJsonObject(method).getString("operationId"),
                            body.getJsonObject("content")
                                    .getJsonObject("application/json")
                                    .getJsonObject("schema"));
                }
            }
        }
        return schemas;
    }

    @SuppressWarnings("unchecked") // JSON has only texts as names.
    private static Map<String, Object> asMap(Object path) {
        return (Map<String, Object>) path;
    }

    private static Validator validator(String operationId) {
        return library.getSchemaRepository()
                .validator(library.operation(operationId)
                        .getRequestBody()
                        .determineContentType("application/json")
                        .getSchema());
    }

    private static @Nullable Map<String, @Nullable Object> read(String text) {
        try {
            return ExactJson.read(Buffer.buffer(text));
        } catch (Problem tooMuch) {
            return null;
        }
    }

    /** A random value that a schema allows. With the given probability, it or a value inside it is invalid. */
    private static @Nullable Object value(JsonObject given, Random random, double wrong) {
        String reference = given.getString("$ref", "");
        JsonObject schema = reference.isEmpty()
                ? given
                : contract.document()
                        .getJsonObject("components")
                        .getJsonObject("schemas")
                        .getJsonObject(reference.substring(reference.lastIndexOf('/') + 1));
        if (random.nextDouble() < wrong / 2 && !schema.containsKey("properties")) {
            return JUNK[random.nextInt(JUNK.length)];
        }
        Object type = schema.getValue("type");
        String kind = type instanceof JsonArray several
                ? several.getString(random.nextInt(several.size()))
                : String.valueOf(type);
        return switch (kind) {
            case "object" -> object(schema, random, wrong);
            case "array" -> {
                JsonArray array = new JsonArray();
                for (int i = random.nextInt(3) + schema.getInteger("minItems", 0); i > 0; i--) {
                    array.add(value(schema.getJsonObject("items"), random, wrong));
                }
                yield array;
            }
            case "boolean" -> random.nextBoolean();
            case "integer" -> Math.max(schema.getInteger("minimum", 0), random.nextInt(1_000));
            case "number" -> 0.01 + random.nextInt(100_000) / 100.0;
            default -> text(schema, random);
        };
    }

    private static JsonObject object(JsonObject schema, Random random, double wrong) {
        JsonObject object = new JsonObject();
        JsonObject properties = schema.getJsonObject("properties", new JsonObject());
        JsonArray required = schema.getJsonArray("required", new JsonArray());
        for (String name : properties.fieldNames()) {
            if (required.contains(name) ? random.nextDouble() >= wrong / 2 : random.nextInt(3) > 0) {
                object.put(name, value(properties.getJsonObject(name), random, wrong));
            }
        }
        return random.nextDouble() < wrong ? object.put("unknown", 1) : object;
    }

    private static String text(JsonObject schema, Random random) {
        JsonArray words = schema.getJsonArray("enum");
        if (words != null) {
            return words.getString(random.nextInt(words.size()));
        }
        return schema.containsKey("pattern") ? ContractCalls.text(schema) : "a" + random.nextInt(100);
    }
}
