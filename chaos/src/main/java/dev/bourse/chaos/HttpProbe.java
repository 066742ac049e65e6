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
        try {
            HttpURLConnection connection = open(address);
            try (InputStream in = connection.getInputStream()) {
                return connection.getResponseCode() == HttpURLConnection.HTTP_OK
                        ? Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                        : Optional.empty();
            }
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    /** The body of the response, whatever its status. */
    static String text(String address) {
        try {
            HttpURLConnection connection = open(address);
            boolean good = connection.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST;
            try (InputStream in = good ? connection.getInputStream() : connection.getErrorStream()) {
                return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException none) {
            return "no response";
        }
    }

    /** Posts JSON with a token. Returns whether the response has status 200. */
    static boolean post(String address, String token, String json) {
        try {
            HttpURLConnection connection = open(address);
            connection.setDoOutput(true);
            connection.setRequestProperty("Authorization", "Bearer " + token);
            connection.setRequestProperty("Content-Type", "application/json");
            connection.getOutputStream().write(json.getBytes(StandardCharsets.UTF_8));
            connection.getInputStream().close();
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException none) {
            return false;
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
