package dev.bourse.platform.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The contract of the WebSockets, {@code asyncapi.yaml}. Each channel names the group that serves it in
 * {@code x-group}. Thread-safe.
 */
public final class AsyncApi {
    private static final Pattern SCHEMA = Pattern.compile("#/components/schemas/(\\w+)");

    private final JsonObject document;

    /** Copies the schemas that the document takes from {@code openapi.yaml} into it, so that it stands alone. */
    AsyncApi(JsonObject source, JsonObject openApi) {
        document = new JsonObject(source.encode().replace("openapi.yaml#", "#"));
        borrow(document, schemasOf(openApi));
    }

    /** The whole document as JSON. Callers must not change it. */
    public JsonObject document() {
        return document;
    }

    /** The schemas of the messages that a group receives, by the values of their field {@code type}. */
    Map<String, Schema> requestsOf(String group) {
        Map<String, Schema> requests = new LinkedHashMap<>();
        for (Map.Entry<String, Object> each : document.getJsonObject("operations")) {
            JsonObject operation = (JsonObject) each.getValue();
            if (operation.getString("action").equals("receive")
                    && group.equals(resolved(operation.getJsonObject("channel")).getString("x-group"))) {
                for (Object message : operation.getJsonArray("messages")) {
                    JsonObject payload = resolved((JsonObject) message).getJsonObject("payload");
                    JsonArray types = (JsonArray) at("/properties/type/enum", payload);
                    types.forEach(type -> requests.put(type.toString(), Schema.of(document, payload)));
                }
            }
        }
        return requests;
    }

    private void borrow(JsonObject user, JsonObject schemas) {
        SCHEMA.matcher(user.encode()).results().map(found -> found.group(1)).forEach(name -> {
            if (!schemasOf(document).containsKey(name)) {
                schemasOf(document).put(name, schemas.getJsonObject(name));
                borrow(schemas.getJsonObject(name), schemas);
            }
        });
    }

    private JsonObject resolved(JsonObject object) {
        String reference = object.getString("$ref");
        return reference == null ? object : resolved((JsonObject) at(reference.substring(1), document));
    }

    private static JsonObject schemasOf(JsonObject document) {
        return (JsonObject) at("/components/schemas", document);
    }

    private static Object at(String pointer, JsonObject object) {
        return JsonPointer.from(pointer).queryJson(object);
    }
}
