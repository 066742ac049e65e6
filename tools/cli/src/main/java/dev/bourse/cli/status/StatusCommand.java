package dev.bourse.cli.status;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bourse status}: reads the state of a cluster from one process and prints it as tables. */
@Command(
        name = "status",
        exitCodeOnInvalidInput = 1,
        description = {
            "Show cluster members, partition owners, lag, replay logs and failovers.",
            "The exit code is 1 if no process responds."
        })
public final class StatusCommand implements Runnable {

    private static final int TIMEOUT_MILLIS = 10_000;

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private ManagementPort process = new ManagementPort();

    @Option(names = "--partitions", description = "List individual partitions.")
    private boolean partitions;

    @Option(names = "--json", description = "Print the response as JSON.")
    private boolean json;

    @Override
    public void run() {
        JsonObject cluster = process.find().cluster();
        (json ? List.of(cluster.encodePrettily()) : StatusTables.of(cluster, partitions))
                .forEach(Objects.requireNonNull(spec).commandLine().getOut()::println);
    }

    /** The cluster as the process at a management port sees it. Empty if no process of Bourse responds there. */
    public static Optional<JsonObject> clusterAt(String host, int port) {
        try {
            URLConnection connection = URI.create("http://" + host + ":" + port + "/v1/cluster")
                    .toURL()
                    .openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            try (InputStream in = connection.getInputStream()) {
                return Optional.of(new JsonObject(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
            }
        } catch (DecodeException | IOException notBourse) {
            return Optional.empty();
        }
    }
}
