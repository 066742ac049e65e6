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
            return call("GET", path, bearer(known.get()), "");
        }
        String token = new JsonObject(logIn(login)).getString("accessToken");
        try {
            return call("GET", path, bearer(token), "");
        } finally {
            call("DELETE", SESSION, bearer(token), "");
        }
    }

    private String logIn(Login login) throws IOException {
        String credentials = JsonObject.of("user", login.user(), "password", login.password())
                .encode();
        try {
            return call("POST", SESSION, Map.of(), credentials);
        } catch (CodeRequiredException asked) {
            return call("POST", SESSION, Map.of("Bourse-Code", login.code().strip()), credentials);
        }
    }

    private static Map<String, String> bearer(String token) {
        return Map.of("Authorization", "Bearer " + token);
    }

    private String call(String method, String path, Map<String, String> headers, String body) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(address + path).toURL().openConnection();
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(READ_MILLIS);
        connection.setRequestMethod(method);
        headers.forEach(connection::setRequestProperty);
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
                    "no response from " + address + " (" + unreachable.getMessage()
                            + "); use --url=URL for a different address",
                    unreachable);
        }
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            if (status >= 400) {
                throw refusal(status, text);
            }
            return text;
        }
    }

    private static IOException refusal(int status, String text) {
        try {
            JsonObject problem = new JsonObject(text);
            String detail = problem.getString("detail", "status " + status);
            return "code-required".equals(problem.getString("code"))
                    ? new CodeRequiredException(detail)
                    : new IOException(detail);
        } catch (DecodeException noJson) {
            return new IOException("the server responded with status " + status);
        }
    }

    /** The user has a second factor. */
    private static final class CodeRequiredException extends IOException {
        private static final long serialVersionUID = 1L;

        CodeRequiredException(String detail) {
            super(detail);
        }
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
