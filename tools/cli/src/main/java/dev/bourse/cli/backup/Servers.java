package dev.bourse.cli.backup;

import dev.bourse.cli.site.Site;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.database.SchemaDump;
import dev.bourse.platform.cluster.Membership;
import dev.bourse.platform.cluster.member.ProcessIdentity;
import dev.bourse.platform.cluster.store.StoreExport;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisDump;
import dev.bourse.platform.telemetry.Logging;
import dev.bourse.platform.telemetry.LoggingOptions;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.servers.EmbeddedPostgres;
import dev.bourse.servers.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reaches the PostgreSQL and the Redis of a site: those that its settings name, or those in its folders. If one of
 * these does not run, it runs until this is closed. It also joins a signal service's cluster. Not thread-safe. Methods
 * block.
 */
final class Servers implements AutoCloseable {
    private static final Duration MIN_WAIT = Duration.ofSeconds(10);

    private final Site site;
    private final Deque<Runnable> ends = new ArrayDeque<>();
    private final Map<String, DatabaseOptions> logins = new TreeMap<>();
    private @Nullable RedisDump redis;

    Servers(Site site) {
        this.site = site;
        Application.prepareLibraries();
        Logging.configure(LoggingOptions.from(Settings.of(Map.of("log.level", "error")), true));
    }

    boolean hasDatabase() {
        return !site.databases().isEmpty() || EmbeddedPostgres.exists(site.postgres());
    }

    boolean hasRedis() {
        return site.redis().isPresent() || Files.isDirectory(site.redisFolder().resolve("data"));
    }

    /** Returns the logins by schema. It creates the server if the site has none. */
    Map<String, DatabaseOptions> database() throws SQLException {
        if (logins.isEmpty() && site.databases().isEmpty()) {
            EmbeddedPostgres server = EmbeddedPostgres.running(site.postgres()).orElseGet(this::startPostgres);
            EmbeddedPostgres.GROUPS.forEach(group -> logins.put(group, new DatabaseOptions(server.url(group), 1)));
        }
        logins.putAll(site.databases());
        return logins;
    }

    /** Returns the logins of the schemas that have tables. */
    Map<String, DatabaseOptions> filledSchemas() throws SQLException {
        Map<String, DatabaseOptions> filled = new TreeMap<>();
        for (Map.Entry<String, DatabaseOptions> login : (hasDatabase() ? database() : filled).entrySet()) {
            try (Connection connection = login.getValue().connect()) {
                if (SchemaDump.hasTables(connection, login.getKey())) {
                    filled.put(login.getKey(), login.getValue());
                }
            }
        }
        return filled;
    }

    /** Returns the connection to Redis. It creates the server if the site has none. */
    RedisDump redis() {
        if (redis == null) {
            redis = new RedisDump(site.redis()
                    .orElseGet(() -> RedisAddress.parse(
                            EmbeddedRedis.running(site.redisFolder()).orElseGet(this::startRedis))));
            ends.push(redis::close);
        }
        return redis;
    }

    /** Joins the site's cluster as a lite member until this is closed. */
    StoreExport pipeline(Duration wait) throws IOException {
        Duration timeout = Collections.max(List.of(wait, MIN_WAIT));
        ProcessIdentity identity = ProcessIdentity.ofThisProcess(Optional.empty(), List.of(ProcessIdentity.BACKUP));
        // A lite member blocks until it finds a member with data.
        FutureTask<Membership> joining = new FutureTask<>(() -> Membership.join(
                        site.cluster().orElseThrow(),
                        identity,
                        new PrometheusTelemetry(),
                        Clock.SYSTEM,
                        UnaryOperator.identity())
                .await());
        Thread.ofPlatform().name("join").daemon().start(joining);
        try {
            Membership member = joining.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            ends.push(() -> member.leave().otherwiseEmpty().await());
            return new StoreExport(
                    member.node().vertx(),
                    member.store().orElseThrow(),
                    member.node().logs().ticks(),
                    timeout);
        } catch (TimeoutException | InterruptedException alone) {
            throw new IOException(
                    "found no cluster member with pipeline state within " + timeout.toSeconds()
                            + " s. Start the cluster, check the cluster.* settings, or use --skip=analysis",
                    alone);
        } catch (ExecutionException failed) {
            throw new IOException(Objects.requireNonNull(failed.getCause()).getMessage(), failed);
        }
    }

    private EmbeddedPostgres startPostgres() {
        EmbeddedPostgres own =
                EmbeddedPostgres.at(site.postgres(), FreePorts.tcp()).start();
        ends.push(own::close);
        return own;
    }

    private String startRedis() {
        EmbeddedRedis own =
                EmbeddedRedis.at(site.redisFolder(), FreePorts.tcp()).start();
        ends.push(own::close);
        return own.url();
    }

    /** Returns a failure of PostgreSQL as one that a command prints in a line. */
    static IOException failure(SQLException failed) {
        return new IOException(
                "PostgreSQL: " + String.valueOf(failed.getMessage()).replace('\n', ' '), failed);
    }

    @Override
    public void close() {
        ends.forEach(Runnable::run);
    }
}
