package dev.bourse.platform.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.openapi.contract.OpenAPIContract;
import io.vertx.openapi.validation.ResponseValidator;
import io.vertx.openapi.validation.ValidatableResponse;

/** Checks contracts and responses with the OpenAPI library of Vert.x, independently of {@link Contract}. */
public final class OpenApiLibrary {
    private OpenApiLibrary() {}

    /** Reads a contract from the class path. Fails if it is not valid OpenAPI. */
    public static Future<OpenAPIContract> read(Vertx vertx, String group) {
        return Contract.read(vertx, group)
                .compose(contract -> OpenAPIContract.from(vertx, readable(contract.document())));
    }

    /** Fails if a response does not match the contract. */
    public static Future<?> check(Vertx vertx, String group, String operation, Buffer answer) {
        return read(vertx, group)
                .compose(contract -> ResponseValidator.create(vertx, contract)
                        .validate(ValidatableResponse.create(200, answer, "application/json"), operation));
    }

    /** Removes what the library does not support: the media type of problem details, and security requirements. */
    private static JsonObject readable(JsonObject document) {
        JsonObject readable =
                new JsonObject(document.encode().replace("\"application/problem+json\"", "\"application/json\""));
        readable.remove("security");
        JsonObject paths = readable.getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            JsonObject operations = paths.getJsonObject(path);
            operations
                    .fieldNames()
                    .forEach(method -> operations.getJsonObject(method).remove("security"));
        }
        return readable;
    }
}
