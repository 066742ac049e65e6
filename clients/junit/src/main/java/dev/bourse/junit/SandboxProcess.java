package dev.bourse.junit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A running {@code bourse sandbox}. It ends with its input, so it cannot outlive the tests even if they are killed. */
final class SandboxProcess implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int STOP_SECONDS = 10;

    /** Held by the test that uses the market, since a reset would spoil a test that runs beside it. */
    final Semaphore turn = new Semaphore(1);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final Path log;
    private final Process process;
    private final JsonNode announcement;

    /** Blocks until the sandbox is ready. */
    SandboxProcess(List<String> options) {
        List<String> command = new ArrayList<>(List.of(program(), "sandbox", "--json", "--until-eof"));
        if (options.stream().noneMatch(option -> option.matches("--port(=.*)?"))) {
            command.add("--port=0");
        }
        command.addAll(options);
        try {
            log = Files.createTempFile("bourse-sandbox", ".log");
            log.toFile().deleteOnExit();
            process = new ProcessBuilder(command).redirectError(log.toFile()).start();
            announcement = JSON.readTree(process.inputReader(StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("{"))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("the sandbox failed to start: " + errors())));
        } catch (IOException missing) {
            throw new UncheckedIOException(
                    "'" + command.get(0) + "' cannot be started: set BOURSE to the path of bin/bourse", missing);
        }
    }

    private static String program() {
        String nearby = Files.isRegularFile(Path.of("bourse")) ? "./bourse" : "bourse";
        return System.getProperty("bourse.program", System.getenv().getOrDefault("BOURSE", nearby));
    }

    /** The addresses and the keys. */
    JsonNode announcement() {
        return announcement;
    }

    JsonNode get(String path) {
        return send(request(path).GET());
    }

    JsonNode post(String path, Map<String, ?> fields) {
        return send(request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        JSON.valueToTree(fields).toString())));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(announcement.path("url").asText() + "/v1/sandbox" + path))
                .header("Authorization", "Bearer " + announcement.path("token").asText());
    }

    private JsonNode send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            JsonNode answer = JSON.readTree(response.body());
            if (response.statusCode() >= 400) {
                throw new IllegalArgumentException(answer.path("code").asText() + ": "
                        + answer.path("detail").asText());
            }
            return answer;
        } catch (IOException lost) {
            throw new UncheckedIOException("the sandbox is not responding. " + errors(), lost);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the sandbox", interrupted);
        }
    }

    private String errors() {
        try {
            return Files.readString(log).strip();
        } catch (IOException unreadable) {
            return "its log cannot be read: " + unreadable;
        }
    }

    @Override
    public void close() throws IOException {
        try {
            process.getOutputStream().close();
            process.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroyForcibly();
        }
    }
}
