package dev.bourse.cli.report;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Requests reports by REST. Blocks. */
final class ReportClient {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int READ_MILLIS = 60_000;
    private static final String SESSION = "/v1/session";

    private final String address;

    /** @param address the API, such as {@code http://localhost:8080} */
    ReportClient(String address) {
        this.address = address.replaceAll("/+$", "");
    }

    /** Gets a report as text. Logs in before and out afterwards, unless the login has a token. */
    String report(String name, Map<String, String> parameters, Login login) throws IOException {
        String path = "/v1/reports/" + name + "?"
                + parameters.entrySet().stream()
                        .map(parameter -> encode(parameter.getKey()) + "=" + encode(parameter.getValue()))
                        .collect(Collectors.joining("&"));
        Optional<String> known = login.token();
        if (known.isPresent()) {
            return call("GET", path, known.get(), "");
        }
        JsonObject credentials = new JsonObject().put("user", login.user()).put("password", login.password());
        String token = new JsonObject(call("POST", SESSION, "", credentials.encode())).getString("accessToken");
        try {
            return call("GET", path, token, "");
        } finally {
            call("DELETE", SESSION, token, "");
        }
    }

    private String call(String method, String path, String token, String body) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(address + path).toURL().openConnection();
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(READ_MILLIS);
        connection.setRequestMethod(method);
        if (!token.isEmpty()) {
            connection.setRequestProperty("Authorization", "Bearer " + token);
        }
        if (!body.isEmpty()) {
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body.getBytes(StandardCharsets.UTF_8));
            }
        }
        int status;
        try {
            status = connection.getResponseCode();
        } catch (IOException unreachable) {
            throw new IOException(
                    "no answer from " + address + " (" + unreachable.getMessage()
                            + "); --url=URL names another address",
                    unreachable);
        }
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            if (status >= 400) {
                throw new IOException(detail(status, text));
            }
            return text;
        }
    }

    private static String detail(int status, String text) {
        try {
            return new JsonObject(text).getString("detail", "status " + status);
        } catch (DecodeException noJson) {
            return "the server answered with status " + status;
        }
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
