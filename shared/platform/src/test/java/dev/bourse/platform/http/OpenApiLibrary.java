package dev.bourse.platform.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.openapi.contract.OpenAPIContract;
import io.vertx.openapi.validation.ResponseValidator;
import io.vertx.openapi.validation.ValidatableResponse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks contracts and responses with the OpenAPI library of Vert.x, independently of {@link Contract}. */
public final class OpenApiLibrary {
    /** The library needs up to several seconds to read a contract. */
    private static final Map<String, OpenAPIContract> READ = new ConcurrentHashMap<>();

    private OpenApiLibrary() {}

    /** Reads a contract from the class path. Fails if it is not valid OpenAPI. */
    public static Future<OpenAPIContract> read(Vertx vertx, String group) {
        OpenAPIContract known = READ.get(group);
        if (known != null) {
            return Future.succeededFuture(known);
        }
        return Contract.read(vertx, group)
                .compose(contract -> OpenAPIContract.from(vertx, readable(contract.document())))
                .map(contract -> READ.computeIfAbsent(group, first -> contract));
    }

    /** Fails if a response does not match the contract. */
    public static Future<?> check(Vertx vertx, String group, String operation, Buffer answer) {
        return read(vertx, group)
                .compose(contract -> ResponseValidator.create(vertx, contract)
                        .validate(ValidatableResponse.create(200, answer, "application/json"), operation));
    }

    /**
     * Removes what the library does not support: the media types of problem details and CSV, and security requirements.
     * Closes the objects of answers, so that a field that the contract does not describe fails a test.
     */
    public static JsonObject readable(JsonObject document) {
        JsonObject readable =
                new JsonObject(document.encode().replace("\"application/problem+json\"", "\"application/json\""));
        visit(readable, object -> {
            object.remove("security");
            object.remove("text/csv");
            if (object.getValue("type") instanceof JsonArray) {
                // The library takes null for a number of the wrong format.
                object.remove("format");
            }
            if (object.containsKey("properties")) {
                object.put("additionalProperties", false);
            }
        });
        return readable;
    }

    /** Shows each object of a document to a visitor, outer ones first. */
    public static void visit(@Nullable Object value, Consumer<JsonObject> visitor) {
        if (value instanceof JsonObject object) {
            visitor.accept(object);
            object.forEach(field -> visit(field.getValue(), visitor));
        } else if (value instanceof JsonArray array) {
            array.forEach(entry -> visit(entry, visitor));
        }
    }
}
