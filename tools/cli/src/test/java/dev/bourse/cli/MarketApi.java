package dev.bourse.cli;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The REST API of a running market, as one caller sees it. Paths are those below {@code /v1/}, and bodies have
 * apostrophes for quotation marks. A refusal is an answer like any other.
 *
 * @param page address of the page, without a slash at the end
 * @param token the caller's access token, or empty
 */
record MarketApi(String page, String token) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** A caller who has not logged in. */
    MarketApi(String page) {
        this(page, "");
    }

    /** Opens a demo account. */
    MarketApi demoUser() {
        return new MarketApi(page, post("demo", "").getString("accessToken"));
    }

    /** Logs in with the first password, which the gateway has written to its folder. */
    MarketApi operator(Path gatewayFolder) throws IOException {
        String password = Files.readString(gatewayFolder.resolve("operator-password"));
        JsonObject session = post("session", "{'user':'operator','password':'" + password.strip() + "'}");
        return new MarketApi(page, session.getString("accessToken"));
    }

    JsonObject get(String path) {
        return call("GET", path, "");
    }

    JsonObject post(String path, String body) {
        return call("POST", path, body);
    }

    JsonObject call(String method, String path, String body) {
        return new JsonObject(send(method, path, body).body());
    }

    /** The list with this name in the answer. It is empty if the call was refused. */
    List<JsonObject> rows(String path, String name) {
        return get(path).getJsonArray(name, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    HttpResponse<String> send(String method, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(page + "/v1/" + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }
}
