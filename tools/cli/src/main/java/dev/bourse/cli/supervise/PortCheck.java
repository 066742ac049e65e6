package dev.bourse.cli.supervise;

import dev.bourse.cli.status.StatusCommand;
import dev.bourse.platform.config.StartFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/** Checks that the ports of a cluster are free before its processes start. */
final class PortCheck {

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
                taken.add("port " + member.managementPort() + " on " + managementHost + " (management port of "
                        + member.name() + ") is in use" + byProcess(managementHost, member.managementPort()));
            }
            if (isTaken(webHost, member.webPort())) {
                taken.add("port " + member.webPort() + " on " + webHost + " (web UI of " + member.name()
                        + ") is in use. Stop the process on this port, or choose other ports with --web.port=FIRST");
            }
        }
        StartFailure.unlessEmpty(taken);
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
        String alternative = ", or choose other ports with --management.port=FIRST";
        return StatusCommand.clusterAt(host, port)
                .map(cluster -> cluster.getJsonObject("self"))
                .map(process -> " by " + process.getString("name") + " of Bourse " + process.getString("version")
                        + ", process " + process.getValue("process") + ", which is still running. Stop it with 'kill "
                        + process.getValue("process") + "'" + alternative)
                .orElse(". Stop the process on this port" + alternative);
    }
}
