package dev.bourse.web.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.cluster.registry.SharedTexts;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A map and its copy in a real PostgreSQL. */
class WriteBehindIT {
    private static final Vertx VERTX = Vertx.vertx();
    private static final Context CONTEXT = VERTX.getOrCreateContext();

    private static EmbeddedPostgres server;
    private static Database database;

    private final PlainTexts map = new PlainTexts();

    @BeforeAll
    static void start(@TempDir Path folder) {
        server = EmbeddedPostgres.at(folder, FreePorts.tcp()).start();
        database = Database.of(VERTX, new DatabaseOptions(server.url("web"), 2));
        database.migrate("web").await();
    }

    @AfterAll
    static void stop() {
        VERTX.close().await();
        server.close();
    }

    @Test
    void anEmptyMapGetsWhatAnotherHadWhenItWasLost() {
        MapWriteBehind copy = copyOf("lost", map);
        for (int i = 0; i < 1_200; i++) {
            map.put("key " + i, "first");
        }
        map.put("zero \0 and ü", "text");
        run(copy::write);
        map.put("key 1", "second");
        map.remove("key 2");
        run(copy::write);

        assertThat(restored("lost")).isEqualTo(map.texts).hasSize(1_200).containsEntry("key 1", "second");
        assertThat(restored("another")).isEmpty();
    }

    @Test
    void aMapThatIsNewerThanTheDatabaseKeepsItsTexts() {
        map.put("a", "old");
        map.put("b", "old");
        run(copyOf("newer", map)::write);
        PlainTexts newer = new PlainTexts();
        newer.put("a", "new");

        MapWriteBehind copy = copyOf("newer", newer);
        run(copy::load);
        run(copy::write);

        assertThat(restored("newer")).isEqualTo(newer.texts).isEqualTo(Map.of("a", "new", "b", "old"));
    }

    @Test
    void aProcessThatLagsWritesNoOldText() {
        MapWriteBehind slow = copyOf("lag", map);
        map.put("a", "old");
        map.put("b", "old");
        map.listeners.clear();
        MapWriteBehind quick = copyOf("lag", map);
        run(quick::write);
        map.put("a", "new");
        map.remove("b");

        run(quick::write);
        run(slow::write);

        assertThat(restored("lag")).isEqualTo(Map.of("a", "new"));
    }

    @Test
    void anOutageLosesNoChangeAndRemembersNoKeyThatCameAndWent() {
        MapWriteBehind copy = copyOf("outage", map);
        map.put("gone", "text");
        run(copy::write);
        database.pool().query("ALTER TABLE web.texts RENAME TO away").execute().await();
        map.remove("gone");
        map.put("kept", "text");
        assertThat(call(copy::write)
                        .transform(result -> Future.succeededFuture(result.failed()))
                        .await())
                .isTrue();
        for (int i = 0; i < 100; i++) {
            map.put("brief " + i, "text");
            map.remove("brief " + i);
        }
        assertThat(copy.waiting()).isEqualTo(2);

        database.pool().query("ALTER TABLE web.away RENAME TO texts").execute().await();
        run(copy::write);

        assertThat(restored("outage")).isEqualTo(Map.of("kept", "text"));
    }

    private static MapWriteBehind copyOf(String name, SharedTexts texts) {
        MapWriteBehind copy = new MapWriteBehind(name, texts, database.pool());
        run(copy::follow);
        return copy;
    }

    private static Map<String, String> restored(String name) {
        PlainTexts empty = new PlainTexts();
        run(copyOf(name, empty)::load);
        return empty.texts;
    }

    private static void run(Supplier<Future<Void>> step) {
        call(step).await();
    }

    private static Future<Void> call(Supplier<Future<Void>> step) {
        Promise<Void> done = Promise.promise();
        CONTEXT.runOnContext(now -> step.get().onComplete(done));
        return done.future();
    }

    private static final class PlainTexts implements SharedTexts {
        final Map<String, String> texts = new TreeMap<>();
        final List<Listener> listeners = new ArrayList<>();

        void put(String key, String text) {
            texts.put(key, text);
            listeners.forEach(listener -> listener.changed(key, text));
        }

        @Override
        public Future<Void> follow(Listener listener) {
            texts.forEach(listener::changed);
            listeners.add(listener);
            return Future.succeededFuture();
        }

        @Override
        public Future<Optional<String>> get(String key) {
            return Future.succeededFuture(Optional.ofNullable(texts.get(key)));
        }

        @Override
        public Future<String> replace(String key, @Nullable String expected, String text) {
            String before = texts.get(key);
            String after = before == null || before.equals(expected) ? text : before;
            put(key, after);
            return Future.succeededFuture(after);
        }

        @Override
        public Future<Void> remove(String key) {
            texts.remove(key);
            listeners.forEach(listener -> listener.changed(key, null));
            return Future.succeededFuture();
        }
    }
}
