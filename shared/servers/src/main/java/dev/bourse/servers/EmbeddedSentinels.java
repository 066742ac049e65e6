package dev.bourse.servers;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.process.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A Redis master, its replica and three Sentinels on loopback. If the master fails, the Sentinels promote the replica
 * about two seconds later. Blocks. Used by one thread.
 */
public final class EmbeddedSentinels implements AutoCloseable {
    /** Number of Sentinels. Two of them must agree that the master has failed. */
    public static final int SENTINELS = 3;

    private static final String NAME = "bourse";
    private static final String CONFIGURATION = "sentinel.conf";

    private final Path folder;
    private final EmbeddedRedis master;
    private final EmbeddedRedis replica;
    private final List<Integer> ports;
    private final List<ServerProcess> sentinels = new ArrayList<>();

    private EmbeddedSentinels(Path folder) {
        this.folder = folder.toAbsolutePath();
        this.master = EmbeddedRedis.at(folder.resolve("master"), FreePorts.tcp());
        this.replica = replicaOf(master, folder.resolve("replica"));
        this.ports = IntStream.range(0, SENTINELS)
                .mapToObj(number -> FreePorts.tcp())
                .toList();
    }

    /** Starts all five servers with their data in a folder. They accept connections some moments later. */
    public static EmbeddedSentinels start(Path folder) {
        EmbeddedSentinels started = new EmbeddedSentinels(folder);
        started.master.start();
        started.replica.start();
        started.ports.forEach(started::startSentinel);
        return started;
    }

    /** The address of the Sentinels, for the setting {@code redis.url}. */
    public String url() {
        return "sentinel://:" + master.password() + "@"
                + ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")) + "/" + NAME;
    }

    /** As {@link #url}, with the user that only reads the configuration. */
    public String readerUrl() {
        return url().replace(":" + master.password(), master.login(EmbeddedRedis.READER));
    }

    /** The address of one Sentinel, from 0. */
    public String sentinelUrl(int number) {
        return "redis://:" + master.password() + "@127.0.0.1:" + ports.get(number);
    }

    /** The server that is the master at the start. */
    public EmbeddedRedis master() {
        return master;
    }

    /** The server that is the replica at the start. */
    public EmbeddedRedis replica() {
        return replica;
    }

    /** Kills a Sentinel, from 0, as a crash does. */
    public void killSentinel(int number) {
        sentinels.get(number).kill();
    }

    @Override
    public void close() {
        sentinels.forEach(ServerProcess::kill);
        replica.close();
        master.close();
    }

    private static EmbeddedRedis replicaOf(EmbeddedRedis master, Path folder) {
        try {
            // All servers have the same password, because each one can become the master.
            ServerPassword.write(PrivateFiles.folder(folder), master.password());
        } catch (IOException failed) {
            throw new StartFailure("cannot use " + folder + " for Redis: " + failed.getMessage(), failed);
        }
        return EmbeddedRedis.at(folder, FreePorts.tcp(), "replicaof 127.0.0.1 " + master.port());
    }

    private void startSentinel(int port) {
        try {
            // A Sentinel stores the current master in its configuration, so it needs a file.
            Path data = ServerUser.REDIS.folder(folder.resolve("sentinel-" + port));
            PrivateFiles.replace(data.resolve(CONFIGURATION), configuration(port, data));
            ServerUser.REDIS.own(data.resolve(CONFIGURATION));
            List<String> command = List.of(
                    ServerPrograms.redis().toString(), ServerUser.pathOf(data) + "/" + CONFIGURATION, "--sentinel");
            sentinels.add(ServerProcess.start(
                    "a Sentinel",
                    ServerUser.REDIS.command(data, command),
                    "",
                    folder.resolve("sentinel-" + port + ".log")));
        } catch (IOException failed) {
            throw new StartFailure("cannot use " + folder + " for a Sentinel: " + failed.getMessage(), failed);
        }
    }

    private String configuration(int port, Path data) {
        return String.join(
                "\n",
                "port " + port,
                "bind 127.0.0.1",
                "requirepass " + master.password(),
                "dir \"" + ServerUser.pathOf(data) + "\"",
                "user " + master.login(EmbeddedRedis.READER).replace(":", " on >")
                        + " &* +hello +ping +subscribe +sentinel|get-master-addr-by-name"
                        + " +sentinel|sentinels +sentinel|slaves",
                "sentinel monitor " + NAME + " 127.0.0.1 " + master.port() + " 2",
                "sentinel auth-pass " + NAME + " " + master.password(),
                "sentinel down-after-milliseconds " + NAME + " 1000",
                "sentinel failover-timeout " + NAME + " 5000",
                "");
    }
}
