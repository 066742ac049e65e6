package dev.bourse.cli.status;

import dev.bourse.platform.config.StartFailure;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The options by which a command finds a process of the cluster. */
final class ManagementPort {
    /** Default management ports of the first process of each group. */
    private static final List<Integer> DEFAULT_PORTS = List.of(9081, 9082, 9083, 9084, 9080, 9085, 9086, 9087);

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Management port of any process (default: the first port from 9080 to 9087 that responds).")
    private List<Integer> ports = DEFAULT_PORTS;

    @Option(names = "--host", paramLabel = "HOST", description = "Address of the process (default: ${DEFAULT-VALUE}).")
    private String host = "127.0.0.1";

    /** A process, and its response to {@code GET /v1/cluster}. */
    record Found(URI address, JsonObject cluster) {}

    Found find() {
        return ports.stream()
                .flatMap(port -> StatusCommand.clusterAt(host, port)
                        .map(cluster -> new Found(URI.create("http://" + host + ":" + port), cluster))
                        .stream())
                .findFirst()
                .orElseThrow(() -> new StartFailure("no Bourse process is responding at " + host + ", port "
                        + ports.stream().map(String::valueOf).collect(Collectors.joining(", "))
                        + ". Start one, or set its management port with --port=PORT"));
    }
}
