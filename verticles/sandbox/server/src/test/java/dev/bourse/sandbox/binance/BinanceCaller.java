package dev.bourse.sandbox.binance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.access.Secret;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A plain client of Binance's API, which sends whatever it is given. */
final class BinanceCaller {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final AtomicLong REQUESTS = new AtomicLong();

    private final String url;
    private final String key;
    private final String secret;
    private final Clock clock;
    private final Map<String, String> furtherHeaders = new HashMap<>();

    record Response(int status, String text, java.net.http.HttpHeaders headers) {
        JsonObject json() {
            assertThat(status).as(text).isBetween(200, 201);
            return new JsonObject(text);
        }

        List<JsonObject> list() {
            return objects(new JsonArray(text));
        }

        /** Status, code and message. */
        String error() {
            return status + " " + fields(new JsonObject(text), "code msg");
        }
    }

    BinanceCaller(String url, String key, String secret, Clock clock) {
        this.url = url;
        this.key = key;
        this.secret = secret;
        this.clock = clock;
    }

    static BinanceCaller of(Sandbox sandbox, int index) {
        SandboxTrader trader = sandbox.traders().get(index);
        return new BinanceCaller(sandbox.url(), trader.key(), trader.secret(), Clock.SYSTEM);
    }

    BinanceCaller at(int port, Clock other) {
        return new BinanceCaller("http://127.0.0.1:" + port, key, secret, other);
    }

    BinanceCaller withHeader(String name, String value) {
        furtherHeaders.put(name, value);
        return this;
    }

    Response get(String target) {
        return send("GET", "/api/v3/" + target, "");
    }

    Response signed(String method, String path, String query) {
        return send(method, "/api/v3/" + path + "?" + sign(query), "");
    }

    /** No two requests get the same timestamp, since the second would be a replay. */
    String sign(String query) {
        String payload =
                query + "&recvWindow=60000&timestamp=" + (clock.millis() * 1_000 + REQUESTS.incrementAndGet() % 1_000);
        return payload + "&signature=" + URLEncoder.encode(signature(payload), StandardCharsets.UTF_8);
    }

    JsonObject sign(JsonObject parameters) {
        parameters.put("apiKey", key).put("recvWindow", 60_000).put("timestamp", clock.millis());
        return parameters.put(
                "signature",
                signature(new TreeMap<>(parameters.getMap())
                        .entrySet().stream().map(Object::toString).collect(Collectors.joining("&"))));
    }

    /** With Ed25519 if the secret is a private key. */
    String signature(String payload) {
        if (secret.startsWith("-----")) {
            return ed25519(payload);
        }
        return HexFormat.of()
                .formatHex(Base64.getUrlDecoder()
                        .decode(Secret.of(secret.getBytes(StandardCharsets.UTF_8))
                                .sign(payload)));
    }

    private String ed25519(String payload) {
        byte[] encoded = Base64.getDecoder().decode(secret.lines().toList().get(1));
        try {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(encoded)));
            signature.update(payload.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(signature.sign());
        } catch (GeneralSecurityException malformed) {
            throw new IllegalStateException(malformed);
        }
    }

    Response send(String method, String target, String form) {
        return exchange(method, target, form, "X-MBX-APIKEY", key, "Content-Type", "application/x-www-form-urlencoded");
    }

    /** Calls Bourse's own API. */
    Response own(String method, String target, String token, String json) {
        return exchange(
                method,
                target,
                json.replace('\'', '"'),
                "Authorization",
                "Bearer " + token,
                "Content-Type",
                "application/json");
    }

    Messages connect(String target) {
        return new Messages(URI.create(url.replace("http", "ws") + target), furtherHeaders);
    }

    Messages userData() {
        Messages api = connect("/ws-api/v3");
        assertThat(api.call("userDataStream.subscribe.signature", sign(new JsonObject()))
                        .getInteger("status"))
                .isEqualTo(200);
        return api;
    }

    /** The values of some fields, with decimals cut short. */
    static String fields(JsonObject json, String names) {
        return brief(Stream.of(names.split(" "))
                .map(name -> String.valueOf(json.getValue(name)))
                .collect(Collectors.joining(" ")));
    }

    static String brief(String text) {
        return text.replaceAll("(\\.\\d*[1-9])0+\\b|\\.0+\\b", "$1").replace("\"", "");
    }

    static List<JsonObject> objects(JsonArray array) {
        return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
    }

    private Response exchange(String method, String target, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + target))
                .headers(headers)
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        furtherHeaders.forEach(request::header);
        HttpResponse<String> response = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        return new Response(response.statusCode(), response.body(), response.headers());
    }

    /** A WebSocket, whose end is a last message with the field {@code closed}. */
    static final class Messages implements WebSocket.Listener {
        private final BlockingQueue<JsonObject> received = new LinkedBlockingQueue<>();
        private final StringBuilder parts = new StringBuilder();
        private final WebSocket socket;

        Messages(URI address, Map<String, String> headers) {
            WebSocket.Builder builder = HTTP.newWebSocketBuilder();
            headers.forEach(builder::header);
            socket = builder.buildAsync(address, this).join();
        }

        JsonObject call(String method, Object parameters) {
            return ask(JsonObject.of("id", 1, "method", method, "params", parameters)
                    .encode());
        }

        void send(String text) {
            socket.sendText(text, true).join();
        }

        JsonObject ask(String text) {
            send(text);
            return until(message -> message.containsKey("id")).getLast();
        }

        /** The messages up to and with the first that is wanted. */
        List<JsonObject> until(Predicate<JsonObject> wanted) {
            List<JsonObject> messages = new ArrayList<>();
            do {
                messages.add(next());
            } while (!wanted.test(messages.getLast()));
            return messages;
        }

        /** All events of the user data so far. */
        List<JsonObject> events() {
            socket.sendText("{\"id\":0,\"method\":\"ping\"}", true).join();
            return until(message -> message.containsKey("id")).stream()
                    .map(message -> message.getJsonObject("event"))
                    .filter(Objects::nonNull)
                    .toList();
        }

        JsonObject next() {
            try {
                return Objects.requireNonNull(received.poll(1, TimeUnit.MINUTES), "no message came");
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            parts.append(part);
            if (last) {
                received.add(new JsonObject(parts.toString()));
                parts.setLength(0);
            }
            return WebSocket.Listener.super.onText(from, part, last);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            received.add(JsonObject.of("closed", code));
            return CompletableFuture.completedFuture(code);
        }
    }
}
