package dev.bourse.chaos;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** HTTP requests to processes that may be dead, frozen or disconnected. */
final class HttpProbe {
    private static final int TIMEOUT_MILLIS = 3_000;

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
            try (InputStream in = connection.getInputStream()) {
                return Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException none) {
            return Optional.empty();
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
