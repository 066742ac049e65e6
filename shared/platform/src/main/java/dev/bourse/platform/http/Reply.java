package dev.bourse.platform.http;

import dev.bourse.platform.api.ApiDocument;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * The successful answer to a call.
 *
 * @param status the HTTP status
 * @param body the JSON document, empty for status 204
 * @param csv comma-separated values to send instead of the document
 */
public record Reply(int status, JsonObject body, Optional<String> csv) {
    /** Status 204 without a document. */
    public static final Reply NOTHING = new Reply(204, new JsonObject());

    /** A reply with a JSON document. */
    public Reply(int status, JsonObject body) {
        this(status, body, Optional.empty());
    }

    /** Status 200 with a document. */
    public static Reply ok(JsonObject body) {
        return new Reply(200, body);
    }

    /** Status 200 with a document of the contract. */
    public static Reply ok(ApiDocument body) {
        return ok(body.json());
    }

    /** Status 200 with comma-separated values. */
    public static Reply csv(String text) {
        return new Reply(200, new JsonObject(), Optional.of(text));
    }

    /** Status 201 with the document of what was created. */
    public static Reply created(JsonObject body) {
        return new Reply(201, body);
    }

    /** Status 201 with a document of the contract. */
    public static Reply created(ApiDocument body) {
        return created(body.json());
    }
}
