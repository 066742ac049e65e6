package dev.bourse.cli.supervise;

import dev.bourse.platform.config.StartFailure;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that the ports of a cluster are free before its processes start. */
final class PortCheck {
    private static final int TIMEOUT_MILLIS = 5_000;

    private PortCheck() {}

    /**
     * Checks all ports of a plan.
     *
     * @throws StartFailure if ports are in use. The message lists them, with the process of Bourse that uses each
     */
    static void requireFree(ClusterPlan plan, String managementHost, String webHost) {
        List<String> taken = new ArrayList<>();
        for (ClusterPlan.Member member : plan.members()) {
            if (isTaken(managementHost, member.managementPort())) {
                taken.add("port " + member.managementPort() + " on " + managementHost + " (management of "
                        + member.name() + ") is taken" + byProcess(managementHost, member.managementPort()));
            }
            if (isTaken(webHost, member.webPort())) {
                taken.add("port " + member.webPort() + " on " + webHost + " (the page of " + member.name()
                        + ") is taken. End the process on this port, or choose others with --web.port=FIRST");
            }
        }
        if (!taken.isEmpty()) {
            throw new StartFailure(String.join("\nbourse: ", taken));
        }
    }

    private static boolean isTaken(String host, int port) {
        if (port <= 0) {
            return false;
        }
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName(host))) {
            return !socket.isBound();
        } catch (IOException taken) {
            return true;
        }
    }

    private static String byProcess(String host, int port) {
        String alternative = ", or choose others with --management.port=FIRST";
        return processAt(host, port)
                .map(process -> " by " + process.getString("name") + " of Bourse " + process.getString("version")
                        + ", process " + process.getValue("process") + ", which is still running. End it with 'kill "
                        + process.getValue("process") + "'" + alternative)
                .orElse(". End the process on this port" + alternative);
    }

    /** Returns the description of a process of Bourse at a management port. */
    private static Optional<JsonObject> processAt(String host, int port) {
        try {
            URLConnection connection = URI.create("http://" + host + ":" + port + "/v1/cluster")
                    .toURL()
                    .openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            try (InputStream in = connection.getInputStream()) {
                return Optional.ofNullable(
                        new JsonObject(new String(in.readAllBytes(), StandardCharsets.UTF_8)).getJsonObject("self"));
            }
        } catch (IOException | DecodeException | ClassCastException notBourse) {
            return Optional.empty();
        }
    }
}
