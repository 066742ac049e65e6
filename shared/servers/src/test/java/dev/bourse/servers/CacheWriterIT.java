package dev.bourse.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.platform.cache.CacheOptions;
import dev.bourse.platform.cache.CacheSource;
import dev.bourse.platform.cache.CacheUpdate;
import dev.bourse.platform.cache.RedisCache;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies the values of partitions to a real Redis. */
class CacheWriterIT {
    private final TestNode node = TestNode.alone();
    private EmbeddedRedis redis;
    private RedisLink reader;

    @TempDir
    Path folder;

    @BeforeEach
    void start() {
        redis = EmbeddedRedis.at(folder, FreePorts.tcp()).start();
        RedisAddress address = RedisAddress.parse(redis.url());
        RedisAddress ofState = RedisAddress.parse(redis.url("state"));
        RedisCache.open(node.node(), new CacheOptions(Optional.of(ofState), Duration.ofMillis(10), 2));
        reader = RedisLink.open(
                node.node().vertx(), address, Duration.ofSeconds(10), connection -> Future.succeededFuture());
        await().until(reader::isConnected);
    }

    @AfterEach
    void stop() {
        node.close();
        redis.close();
    }

    @Test
    void anEarlierOwnerCannotReplaceTheValuesOfALaterOne() {
        Prices earlier = write(0, 1);
        earlier.set(1, "ACME", "10.00");
        await().until(() -> price("ACME"), equalTo("10.00"));
        Prices later = write(0, 2);
        later.set(1, "ACME", "11.00");
        await().until(() -> price("ACME"), equalTo("11.00"));

        earlier.set(9, "ACME", "12.00");
        await().until(() -> node.telemetry().counter("cache.fenced", "").count(), equalTo(1L));

        assertThat(price("ACME")).isEqualTo("11.00");
        later.set(2, "ACME", "11.50");
        await().until(() -> price("ACME"), equalTo("11.50"));
    }

    @Test
    void allValuesAreWrittenAgainIfRedisHasLostThem() {
        Prices prices = write(0, 1);
        prices.set(1, "ACME", "10.00");
        prices.set(2, "OTHER", "20.00");
        await().until(() -> price("OTHER"), equalTo("20.00"));

        call(Command.FLUSHALL);

        await().until(() -> List.of(price("ACME"), price("OTHER")), equalTo(List.of("10.00", "20.00")));
    }

    @Test
    void withoutChangesOnlyEveryTenthFlushAsksRedis() {
        Prices prices = write(0, 1);
        prices.set(1, "ACME", "10.00");
        await().until(() -> price("ACME"), equalTo("10.00"));
        long flushes = prices.flushes.get();
        long writes = prices.writes.get();

        await().until(() -> prices.writes.get() >= writes + 3);

        assertThat(prices.flushes.get() - flushes).isGreaterThanOrEqualTo(10);
    }

    @Test
    void aRemovedInstrumentIsDeletedAndOtherPartitionsStay() {
        write(1, 1).set(1, "NEXT", "30.00");
        Prices prices = write(0, 1);
        prices.set(1, "ACME", "10.00");
        prices.set(2, "OTHER", "20.00");
        await().until(() -> List.of(price("OTHER"), price("NEXT")), equalTo(List.of("20.00", "30.00")));

        prices.remove("ACME");

        await().until(() -> price("ACME"), equalTo(""));
        assertThat(List.of(price("OTHER"), price("NEXT"))).containsExactly("20.00", "30.00");
        assertThat(call(Command.EXISTS, "states:ACME")).isEqualTo("0");
    }

    @Test
    void theNewestValuesAreKeptInAList() {
        Prices prices = write(0, 1);
        for (int batch = 1; batch <= 3; batch++) {
            String price = batch + ".00";
            prices.set(batch, "ACME", price);
            await().until(() -> price("ACME"), equalTo(price));
        }

        assertThat(call(Command.LRANGE, "states:ACME", "0", "-1")).isEqualTo("[3.00, 2.00]");
    }

    private Prices write(int partition, long epoch) {
        Vertx vertx = node.node().vertx();
        Context context = vertx.getOrCreateContext();
        Prices prices = new Prices(context);
        context.runOnContext(start -> {
            var writer = RedisCache.writer(vertx, "state", partition, epoch, prices);
            assertThat(writer).isPresent();
        });
        return prices;
    }

    private String price(String symbol) {
        String price = call(Command.HGET, "state:" + symbol, "price");
        return price.equals("null") ? "" : price;
    }

    private String call(Command command, Object... arguments) {
        Response response = reader.send(Request.cmd(command, arguments)).await();
        return String.valueOf(response);
    }

    /** A partition whose instruments have only a price. Like a real one, it changes on the context of its writer. */
    private static final class Prices implements CacheSource {
        private final Context context;
        private final Map<String, Price> prices = new ConcurrentSkipListMap<>();
        private final AtomicLong flushes = new AtomicLong();
        private final AtomicLong writes = new AtomicLong();
        private volatile long batch;
        private volatile long removals;

        private record Price(long batch, String price) {}

        Prices(Context context) {
            this.context = context;
        }

        void set(long number, String symbol, String price) {
            context.runOnContext(now -> {
                prices.put(symbol, new Price(number, price));
                batch = number;
            });
        }

        void remove(String symbol) {
            context.runOnContext(now -> {
                prices.remove(symbol);
                removals = 1;
            });
        }

        @Override
        public boolean isUpToDate() {
            flushes.incrementAndGet();
            return true;
        }

        @Override
        public long batch() {
            return batch;
        }

        @Override
        public long removals() {
            return removals;
        }

        @Override
        public int countChangedAfter(long after) {
            return changedAfter(after).size();
        }

        @Override
        public void write(long after, CacheUpdate update) {
            writes.incrementAndGet();
            changedAfter(after).forEach((symbol, price) -> update.put(symbol, List.of("price", price), price));
        }

        private Map<String, String> changedAfter(long after) {
            Map<String, String> changed = new TreeMap<>();
            prices.forEach((symbol, price) -> {
                if (price.batch() > after) {
                    changed.put(symbol, price.price());
                }
            });
            return changed;
        }
    }
}
