package dev.bourse.sandbox.alpaca;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A plain client of Alpaca's API, which sends whatever it is given. JSON can have single quotes. */
record AlpacaCaller(String url, String key, String secret) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    record Answer(int status, String text, HttpHeaders headers) {
        JsonObject json() {
            assertThat(status).as(text).isBetween(200, 207);
            return new JsonObject(text);
        }

        List<JsonObject> list() {
            assertThat(status).as(text).isBetween(200, 207);
            return objects(new JsonArray(text));
        }

        /** Status, code and message. */
        String error() {
            return status + " " + fields(new JsonObject(text), "code message");
        }
    }

    /** A WebSocket whose messages are JSON, in text or in binary frames. */
    static final class Socket implements WebSocket.Listener {
        private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        private final StringBuilder partial = new StringBuilder();
        private final WebSocket socket;

        Socket(String url) {
            socket =
                    HTTP.newWebSocketBuilder().buildAsync(URI.create(url), this).join();
        }

        Socket send(String json) {
            socket.sendText(json.replace('\'', '"'), true).join();
            return this;
        }

        /** Waits for the next message. The end of the connection is the message "closed". */
        String next() {
            try {
                return Objects.requireNonNull(messages.poll(60, TimeUnit.SECONDS), "no message came");
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            partial.append(part);
            if (last) {
                messages.add(partial.toString());
                partial.setLength(0);
            }
            from.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer part, boolean last) {
            return onText(from, StandardCharsets.UTF_8.decode(part), last);
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            messages.add("closed");
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            messages.add("closed");
        }
    }

    /** The trader of a sandbox with this index. */
    static AlpacaCaller of(Sandbox sandbox, int index) {
        SandboxTrader trader = sandbox.traders().get(index);
        return new AlpacaCaller(sandbox.url() + "/alpaca", trader.key(), trader.secret());
    }

    Answer get(String path) {
        return send("GET", path, "");
    }

    Answer send(String method, String path, String body) {
        return send(url + path, method, body, "APCA-API-KEY-ID", key, "APCA-API-SECRET-KEY", secret);
    }

    /** A call of Bourse's own API, or one that drives the sandbox. */
    static Answer own(Sandbox sandbox, String token, String method, String path, String body) {
        return send(sandbox.url() + path, method, body, "Authorization", "Bearer " + token);
    }

    static JsonObject drive(Sandbox sandbox, String call, String body) {
        return own(sandbox, sandbox.token(), "POST", "/v1/sandbox/" + call, body)
                .json();
    }

    Socket socket(String path) {
        return new Socket(url.replace("http", "ws") + path);
    }

    private static Answer send(String address, String method, String body, String... headers) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address))
                .headers(headers)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        HttpResponse<String> response =
                HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        return new Answer(response.statusCode(), response.body(), response.headers());
    }

    static List<JsonObject> objects(JsonArray array) {
        return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
    }

    /** The values of some fields. Names and values have spaces between them. */
    static String fields(JsonObject object, String names) {
        return Stream.of(names.split(" ", -1))
                .map(name -> String.valueOf(object.getValue(name)))
                .collect(Collectors.joining(" "));
    }

    static List<String> each(List<JsonObject> objects, String names) {
        return objects.stream().map(object -> fields(object, names)).toList();
    }
}
