package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.http.SignalDocument;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.servers.EmbeddedSentinels;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Reads the cache in Redis like another program. */
final class CacheReader {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Node node;
    private final RedisAddress address;
    private final RedisLink link;

    CacheReader(Node node, String url) {
        this.node = node;
        this.address = RedisAddress.parse(url);
        this.link = open(node.vertx(), url);
    }

    /** Returns when each Sentinel knows the replica and the other Sentinels, so that a failover is possible. */
    static void awaitSentinels(Vertx vertx, EmbeddedSentinels servers) {
        for (int number = 0; number < EmbeddedSentinels.SENTINELS; number++) {
            RedisLink sentinel = open(vertx, servers.sentinelUrl(number));
            await().untilAsserted(() -> {
                Map<String, String> master = map(sentinel.send(Request.cmd(Command.SENTINEL, "MASTER", "bourse"))
                        .otherwise((Response) null)
                        .await());
                assertThat(master).containsEntry("num-slaves", "1").containsEntry("num-other-sentinels", "2");
            });
            sentinel.close().await();
        }
    }

    /** Returns when the master has a replica with the same data. */
    void awaitReplica() {
        await().until(() -> link.send(Request.cmd(Command.INFO, "replication"))
                .map(info -> String.valueOf(info).contains("state=online"))
                .otherwise(false)
                .await());
    }

    /** Starts to receive the channel {@code signals}. The list grows with each message. */
    List<JsonObject> subscribe() {
        List<JsonObject> messages = new CopyOnWriteArrayList<>();
        RedisLink subscriber = RedisLink.open(node.vertx(), address, TIMEOUT, connection -> {
            connection.handler(push -> {
                if (push.size() == 3 && push.get(0).toString().equals("message")) {
                    messages.add(new JsonObject(push.get(2).toString()));
                }
            });
            return connection.send(Request.cmd(Command.SUBSCRIBE, "signals"));
        });
        await().until(subscriber::isConnected);
        return messages;
    }

    /** The instruments whose state in Redis is not the live one, each with both states. */
    Map<String, String> differences(Map<String, Map<String, String>> live) {
        return differences("state:", live);
    }

    /** The instruments whose signal in Redis is not their newest one, each with both signals. */
    Map<String, String> otherSignals(Map<String, List<Signal>> published) {
        Map<String, Map<String, String>> newest = new TreeMap<>();
        published.forEach((symbol, signals) -> {
            Map<String, String> fields = new TreeMap<>();
            SignalDocument.of(signals.getLast())
                    .json()
                    .forEach(field -> fields.put(field.getKey(), String.valueOf(field.getValue())));
            newest.put(symbol, fields);
        });
        return differences("signal:", newest);
    }

    /** The instruments whose messages are not their signals in the same order, each with the numbers of both. */
    static Map<String, String> differences(Map<String, List<Signal>> published, List<JsonObject> messages) {
        Map<String, String> differences = new TreeMap<>();
        published.forEach((symbol, signals) -> {
            List<JsonObject> expected = signals.stream()
                    .map(signal -> SignalDocument.of(signal).json())
                    .toList();
            List<JsonObject> received = messages.stream()
                    .filter(message -> message.getString("symbol").equals(symbol))
                    .toList();
            if (!received.equals(expected)) {
                differences.put(symbol, received.size() + " messages for " + expected.size() + " signals");
            }
        });
        return differences;
    }

    private Map<String, String> differences(String prefix, Map<String, Map<String, String>> live) {
        Map<String, String> differences = new TreeMap<>();
        for (Instrument instrument : node.instruments().universe().instruments()) {
            String symbol = instrument.symbol();
            Map<String, String> expected = live.getOrDefault(symbol, Map.of());
            Map<String, String> cached = hash(prefix + symbol);
            if (!cached.equals(expected)) {
                differences.put(symbol, "live " + expected + ", in Redis " + cached);
            }
        }
        return differences;
    }

    private Map<String, String> hash(String key) {
        return map(link.send(Request.cmd(Command.HGETALL, key))
                .otherwise((Response) null)
                .await());
    }

    private static Map<String, String> map(Response response) {
        Map<String, String> map = new TreeMap<>();
        if (response != null) {
            response.getKeys().forEach(key -> map.put(key, response.get(key).toString()));
        }
        return map;
    }

    private static RedisLink open(Vertx vertx, String url) {
        return RedisLink.open(vertx, RedisAddress.parse(url), TIMEOUT, connection -> Future.succeededFuture());
    }
}
