package dev.bourse.chaos;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** HTTP requests to processes that may be dead, frozen or disconnected. */
final class HttpProbe {
    private static final int TIMEOUT_MILLIS = 3_000;

    /** @param status 0 if there was no response */
    record Response(int status, String body) {
        boolean isOk() {
            return status / 100 == 2;
        }

        /** The body of a successful response, otherwise an empty object. */
        JsonObject json() {
            return isOk() ? new JsonObject(body) : new JsonObject();
        }
    }

    private HttpProbe() {}

    /** The body of the response to a GET, empty if the request failed. */
    static Optional<String> get(String address) {
        return call("GET", address, "", "", TIMEOUT_MILLIS);
    }

    /** Posts JSON with a token. Returns whether the request succeeded. */
    static boolean post(String address, String token, String json) {
        return call("POST", address, token, json, TIMEOUT_MILLIS).isPresent();
    }

    /** The body of the response, empty if the request failed. The token and the JSON may be empty. */
    static Optional<String> call(String method, String address, String token, String json, int timeoutMillis) {
        return Optional.of(send(method, address, token, json, timeoutMillis))
                .filter(Response::isOk)
                .map(Response::body);
    }

    /** The response to a GET, whatever its status. */
    static Response send(String address) {
        return send("GET", address, "", "", TIMEOUT_MILLIS);
    }

    static Response send(String method, String address, String token, String json, int timeoutMillis) {
        try {
            HttpURLConnection connection = open(address);
            connection.setRequestMethod(method);
            connection.setReadTimeout(timeoutMillis);
            if (!token.isEmpty()) {
                connection.setRequestProperty("Authorization", "Bearer " + token);
            }
            if (!json.isEmpty()) {
                connection.setDoOutput(true);
                connection.setRequestProperty("Content-Type", "application/json");
                connection.getOutputStream().write(json.getBytes(StandardCharsets.UTF_8));
            }
            int status = connection.getResponseCode();
            try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                return new Response(status, in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException none) {
            return new Response(0, none.toString());
        }
    }

    private static HttpURLConnection open(String address) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(address).toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        return connection;
    }
}
