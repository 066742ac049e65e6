package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.classification.ClassificationGroup;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.cluster.TestNode.TestCluster;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.Processes;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.servers.EmbeddedRedis;
import dev.bourse.servers.EmbeddedSentinels;
import dev.bourse.state.StateGroup;
import dev.bourse.state.StateOptions.Pacing;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Real Redis servers fail under load. The analysis must go on without them. Afterwards, Redis must have exactly the
 * live state and the newest signal of each instrument.
 */
class CacheIT {
    private static final Logger LOG = LoggerFactory.getLogger(CacheIT.class);
    private static final int INSTRUMENTS = 24;

    private final TestCluster cluster = TestNode.cluster().with("cluster.partitions", "4");
    private final List<TestNode> running = new ArrayList<>();
    private Node node;
    private SimulatedData data;
    private FollowedSignals signals;

    @TempDir
    Path folder;

    @BeforeEach
    void start() {
        TestNode observer = cluster.start("test");
        running.add(observer);
        node = observer.node();
        List<Instrument> instruments = node.instruments()
                .addAll(IntStream.range(0, INSTRUMENTS)
                        .mapToObj(number -> new InstrumentDraft("S" + number, 2, 0, 1, 1, 0))
                        .toList())
                .await();
        data = new SimulatedData(node, instruments);
        signals = new FollowedSignals(node);
    }

    @AfterEach
    void stop() {
        running.reversed().forEach(TestNode::close);
    }

    @Test
    void theCacheIsCompleteAfterTheMasterAndASentinelWereKilled() {
        try (EmbeddedSentinels servers = EmbeddedSentinels.start(folder)) {
            CacheReader cache = new CacheReader(node, servers.url());
            CacheReader.awaitSentinels(node.vertx(), servers);
            analyse(servers.url());
            data.send(20);
            assertSame(cache);

            servers.killSentinel(0);
            assertSameAfter("the kill of the master and a Sentinel", cache, () -> {
                servers.master().kill();
                sendAndAwaitStates();
            });

            RedisLink reader = RedisLink.open(
                    node.vertx(),
                    RedisAddress.parse(servers.readerUrl()),
                    Duration.ofSeconds(5),
                    opened -> Future.succeededFuture());
            await().until(reader::isConnected);
            reader.close().await();

            // The former master returns as a replica, and is promoted again.
            servers.master().start();
            cache.awaitReplica();
            assertSameAfter("the kill of the second master", cache, () -> {
                servers.replica().kill();
                sendAndAwaitStates();
            });
        }
    }

    @Test
    void theCacheIsCompleteAfterRedisHasLostItsData() {
        try (EmbeddedRedis redis =
                EmbeddedRedis.at(folder, FreePorts.tcp(), "appendonly no").start()) {
            analyse(redis.url());
            data.send(20);
            CacheReader cache = new CacheReader(node, redis.url());
            assertSame(cache);

            redis.kill();
            sendAndAwaitStates();
            assertSameAfter("the start of an empty Redis", cache, redis::start);
        }
    }

    @Test
    @Tag("long")
    void theCacheIsCompleteAfterTheNetworkWasCut() {
        try (EmbeddedRedis redis = EmbeddedRedis.at(folder, FreePorts.tcp()).start();
                NetworkProxy network = NetworkProxy.to(node.vertx(), redis.port())) {
            analyse(redis.url().replace(":" + redis.port(), ":" + network.port()));
            data.send(20);
            CacheReader cache = new CacheReader(node, redis.url());
            assertSame(cache);

            network.cut();
            sendAndAwaitStates();
            assertSameAfter("the return of the network", cache, network::restore);
        }
    }

    @Test
    void theCacheIsCompleteAfterRedisWasPaused() throws IOException, InterruptedException {
        try (EmbeddedRedis redis = EmbeddedRedis.at(folder, FreePorts.tcp()).start()) {
            TestNode owner = analyse(redis.url());
            data.send(20);
            CacheReader cache = new CacheReader(node, redis.url());
            assertSame(cache);

            signal(redis, "STOP");
            long before = failures(owner);
            sendAndAwaitStates();
            await().until(() -> failures(owner) > before);
            assertSameAfter("the end of the pause", cache, () -> signal(redis, "CONT"));
        }
    }

    @Test
    void theCacheIsCompleteAfterTheOwnerWasKilledAndEachSignalIsPublishedOnce() {
        try (EmbeddedRedis redis = EmbeddedRedis.at(folder, FreePorts.tcp()).start()) {
            CacheReader cache = new CacheReader(node, redis.url());
            List<JsonObject> messages = cache.subscribe();
            TestNode first = analyse(redis.url());
            analyse(redis.url());
            data.send(20);
            assertSame(cache);

            await().until(() -> node.hazelcast().getPartitionService().isClusterSafe());
            running.remove(first);
            assertSameAfter("the kill of the owner", cache, () -> {
                first.kill();
                sendAndAwaitStates();
            });
            await().until(() -> CacheReader.differences(signals.bySymbol(), messages), equalTo(Map.of()));
        }
    }

    private TestNode analyse(String url) {
        TestNode started = cluster.start("test");
        running.add(started);
        Pacing pacing = new Pacing(Pacing.DEFAULT.windowBatches(), Duration.ofMillis(20));
        for (Group group : List.of(new StateGroup(pacing), new ClassificationGroup())) {
            group.deploy(started.node(), Settings.of(Map.of("redis.url", url, "cache.flush-interval", "50ms")))
                    .await();
        }
        return started;
    }

    /** Sends more ticks than fit into all windows, and waits until they are in the live states. */
    private void sendAndAwaitStates() {
        data.send(100);
        awaitStates();
    }

    private void awaitStates() {
        for (int partition = 0; partition < node.partitions().count(); partition++) {
            int number = partition;
            await().until(() ->
                    LiveStates.batch(node, number) >= data.sent(number).size());
        }
    }

    /** The time depends on the machine, so it is only logged. Tests show no level below that of warnings. */
    private void assertSameAfter(String name, CacheReader cache, Runnable event) {
        long began = System.nanoTime();
        event.run();
        assertSame(cache);
        LOG.warn("the cache equals the live state {} ms after {}", (System.nanoTime() - began) / 1_000_000, name);
    }

    /** An empty cache equals an analysis that has not begun, and the signals come later than the states. */
    private void assertSame(CacheReader cache) {
        awaitStates();
        await().until(() -> cache.differences(LiveStates.of(node)), equalTo(Map.of()));
        await().until(() -> signals.bySymbol().size() >= INSTRUMENTS);
        await().until(() -> cache.otherSignals(signals.bySymbol()), equalTo(Map.of()));
    }

    private static long failures(TestNode owner) {
        return owner.telemetry().counter("cache.failures", "").count();
    }

    private static void signal(EmbeddedRedis redis, String name) {
        assertThat(Processes.signal(redis.pid(), name)).isTrue();
    }
}
