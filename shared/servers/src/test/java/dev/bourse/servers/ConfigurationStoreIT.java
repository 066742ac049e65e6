package dev.bourse.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.SettingsReview;
import dev.bourse.platform.config.store.ChangeResult;
import dev.bourse.platform.config.store.ChangeResult.Changed;
import dev.bourse.platform.config.store.ChangeResult.Conflict;
import dev.bourse.platform.config.store.ChangeResult.Refused;
import dev.bourse.platform.config.store.Configuration;
import dev.bourse.platform.config.store.ConfigurationService;
import dev.bourse.platform.config.store.ProcessConfiguration;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The configuration in a real Redis server, which is killed and started again. */
@Timeout(120)
@ExtendWith(VertxExtension.class)
class ConfigurationStoreIT {
    private static final String RATE = "participants.rate";

    private final List<ProcessConfiguration> processes = new ArrayList<>();
    private final BlockingQueue<Integer> rates = new LinkedBlockingQueue<>();

    @TempDir
    Path folder;

    private EmbeddedRedis server;
    private ConfigurationService configuration;
    private ConfigurationService unchecked;

    @BeforeEach
    void start(Vertx vertx) {
        server = EmbeddedRedis.at(folder.resolve("redis"), FreePorts.tcp()).start();
        RedisLink link = RedisLink.open(
                vertx,
                RedisAddress.parse(server.url("gateway")),
                Duration.ofSeconds(5),
                opened -> Future.succeededFuture());
        await().until(link::isConnected);
        unchecked = new ConfigurationService(vertx, link, Clock.SYSTEM, Optional.empty());
        // Stands for a program that knows all groups, and accepts any value of those that do not run.
        configuration = new ConfigurationService(
                vertx,
                link,
                Clock.SYSTEM,
                Optional.of((before, after, changed) -> new SettingsReview(List.of(), changed, Set.of(), Map.of())));
    }

    @AfterEach
    void close() {
        processes.forEach(process -> process.close().await());
        server.close();
    }

    @Test
    void aChangeReachesARunningProcessAlsoAfterACrashOfRedis() throws InterruptedException {
        process(Settings.of(Map.of()));

        assertThat(set(RATE, "200")).isEqualTo(new Changed(1, List.of()));
        assertThat(rates.poll(30, TimeUnit.SECONDS)).isEqualTo(200);

        server.kill();
        server.start();
        assertThat(setWhenConnected(RATE, "300")).isInstanceOf(Changed.class);
        assertThat(rates.poll(30, TimeUnit.SECONDS)).isEqualTo(300);
    }

    @Test
    void anInvalidValueIsRefusedWithAllFaultsAndNothingChanges() {
        process(Settings.of(Map.of()));

        ChangeResult result = configuration
                .change(
                        Map.of(
                                RATE,
                                Optional.of("-1"),
                                "participants.stocks",
                                Optional.of("many"),
                                "participants.seed",
                                Optional.of("7"),
                                "participants.sed",
                                Optional.of("7"),
                                "database.url",
                                Optional.of("postgresql://localhost/bourse")),
                        "anna",
                        OptionalLong.empty())
                .await();

        assertThat(((Refused) result).faults())
                .hasSize(4)
                .anySatisfy(fault -> assertThat(fault).startsWith("database.url cannot be changed remotely"))
                .anySatisfy(fault -> assertThat(fault).endsWith("did you mean participants.seed?"))
                .anySatisfy(
                        fault -> assertThat(fault).matches("participants.rate: .*'-1' \\(configuration in Redis\\)"))
                .anySatisfy(fault -> assertThat(fault).matches("participants.stocks: .*'many'.*"));
        assertThat(configuration.read().await()).isEqualTo(Configuration.EMPTY);
        assertThat(rates).isEmpty();
    }

    @Test
    void aValueThatNobodyCanCheckIsRefused() {
        process(Settings.of(Map.of()));

        assertThat(unchecked
                        .change(
                                Map.of("web.max-sockets", Optional.of("none"), RATE, Optional.of("200")),
                                "anna",
                                OptionalLong.empty())
                        .await())
                .isEqualTo(new Refused(
                        List.of("web.max-sockets cannot be validated, because no running process reads it. Start"
                                + " one, or use './bourse config set'")));
        assertThat(unchecked.read().await()).isEqualTo(Configuration.EMPTY);
    }

    @Test
    void whatCannotChangeNowSaysSo() {
        process(Settings.of(Map.of("participants.seed", "3")));

        assertThat(set("participants.stocks", "50"))
                .isEqualTo(new Changed(1, List.of("participants.stocks takes effect at the next start of test-1")));
        assertThat(set("participants.seed", "4"))
                .isEqualTo(new Changed(
                        2,
                        List.of("participants.seed does not change in test-1, which overrides it with a value"
                                + " from --participants.seed")));
        assertThat(set("web.max-sockets", "8081"))
                .isEqualTo(new Changed(
                        3,
                        List.of("web.max-sockets takes effect at the next start, because no running process"
                                + " reads it")));
    }

    @Test
    void changesOfManyUsersAtTheSameTimeFollowOneAfterTheOther() {
        List<Future<ChangeResult>> changes = new ArrayList<>();
        for (int user = 1; user <= 20; user++) {
            changes.add(configuration.change(
                    Map.of(RATE, Optional.of("" + user), "participants.seed", Optional.of("" + user)),
                    "user " + user,
                    OptionalLong.empty()));
        }
        Future.all(changes).await();

        Configuration last = configuration.read().await();
        assertThat(last.version()).isEqualTo(20);
        assertThat(last.values().get(RATE)).isEqualTo(last.values().get("participants.seed"));
        assertThat(configuration.history(0, 100).await())
                .hasSize(20)
                .allSatisfy(change -> assertThat(change.values())
                        .hasSize(2)
                        .allSatisfy(value -> assertThat("user " + value.after().orElseThrow())
                                .isEqualTo(change.author())));
    }

    @Test
    void aChangeOfAnOldVersionIsAConflict() {
        set(RATE, "200");
        set(RATE, "300");

        assertThat(configuration
                        .change(Map.of(RATE, Optional.of("400")), "anna", OptionalLong.of(1))
                        .await())
                .isEqualTo(new Conflict(1, 2));
        assertThat(configuration.read().await().values()).containsEntry(RATE, "300");
    }

    @Test
    void aProcessStartsFromTheLastCopyWithoutRedisAndFollowsWhenItReturns() throws InterruptedException {
        set(RATE, "200");
        open();
        server.kill();

        ProcessConfiguration process = open();
        Configuration last = process.start().join();

        assertThat(last.values()).containsEntry(RATE, "200");
        assertThat(process.source()).startsWith(folder.resolve("copy.json") + ", because Redis at 127.0.0.1:");
        server.start();
        follow(process, Settings.of(SettingSources.read(List.of(), Map.of()).withShared(last.values())));
        assertThat(setWhenConnected(RATE, "300")).isInstanceOf(Changed.class);
        assertThat(rates.poll(30, TimeUnit.SECONDS)).isEqualTo(300);
    }

    private void process(Settings settings) {
        follow(open(), settings);
        await().until(() -> configuration.processes().await().contains("test-1"));
    }

    private ProcessConfiguration open() {
        ProcessConfiguration process =
                ProcessConfiguration.open(RedisAddress.parse(server.url("web")), folder.resolve("copy.json"));
        process.start().join();
        processes.add(process);
        return process;
    }

    private void follow(ProcessConfiguration process, Settings settings) {
        settings.follow(ConfigurationStoreIT::rate, rates::add);
        process.follow(settings.live(), "test-1", read -> {
            rate(read);
            read.integer("participants.stocks", 100, 1, 1_000);
            read.integer("participants.seed", 1, 1, 1_000);
        });
    }

    private static int rate(Settings settings) {
        return settings.integer(RATE, 100, 0, 1_000);
    }

    private ChangeResult set(String key, String value) {
        return configuration
                .change(Map.of(key, Optional.of(value)), "anna", OptionalLong.empty())
                .await();
    }

    private ChangeResult setWhenConnected(String key, String value) {
        return await().ignoreExceptions().until(() -> set(key, value), Objects::nonNull);
    }
}
