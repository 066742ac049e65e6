package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import dev.bourse.platform.process.DocumentExamples;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.programs.Installer;
import dev.bourse.programs.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the cluster tutorial as printed. It has separate network and PID namespaces, so the fat jars can use their
 * default ports, cannot join a developer's cluster, and exit with the shell.
 */
class ClusterTutorialIT {
    private static final String TUTORIAL = "start/cluster.md";
    private static final String ISOLATED = "timeout -s KILL 540 unshare -Urnpf --kill-child --mount-proc ";

    /** The test is faster than a reader, so it waits for these conditions before a block that starts with the key. */
    private static final Map<String, String> PRECONDITIONS = Map.of(
            "curl -s 'localhost:8080",
            "curl -s localhost:8080/v1/analysis/signals | grep -q engine",
            "query 'sum(up)'",
            "query 'sum(up)' | grep -q '\"5\"'",
            "kill -9",
            "curl -s localhost:9092/metrics | grep -q 'held{group=\"state\"} [1-9]'"
                    + " && curl -s localhost:9081/v1/cluster | grep -q '\"safe\": *true'",
            "./bourse status",
            "./bourse status | grep -q '^state  *64 of 64 .* from state-'",
            "query 'sum(bourse_state",
            "query 'bourse_partitions_held{group=\"state\"}' | grep -q '\"64\"'");

    @Test
    void theReadmeStartsTheClusterAsTheTutorialDoes() throws IOException {
        assertThat(Command.ROOT.resolve("docs").resolve(TUTORIAL))
                .content()
                .containsSubsequence(DocumentExamples.of("../README.md", "sh")
                        .getFirst()
                        .lines()
                        .toList());
    }

    @Test
    @Tag("long")
    void theFatJarsFormAClusterThatLosesNoTickWhenAProcessIsKilled(@TempDir Path folder) throws Exception {
        Map<String, String> environment = Map.of(
                "PATH", path(),
                "JDK_JAVA_OPTIONS", String.join(" ", JavaCommand.quick("-Xmx512m")),
                "BOURSE_DATA_INSTRUMENTS", "200");
        String needs = "command -v prometheus && " + ISOLATED + "ip link set lo up";
        assumeTrue(
                Command.run(environment, "sh", "-c", needs).code() == 0,
                "there is no prometheus, no iproute2 or no user namespace");
        Files.createSymbolicLink(
                folder.resolve("verticles"), Command.ROOT.resolve("verticles").toAbsolutePath());
        Command.writeScript(folder);
        Files.writeString(folder.resolve("tutorial.sh"), script());

        assertThat(Command.shell(environment, folder, ISOLATED + "bash -e tutorial.sh"))
                .containsSubsequence(
                        "cluster bourse: 5 members",
                        "{\"signals\":[{\"id\":",
                        ",\"5\"\n",
                        "cluster bourse: 4 members",
                        " from state-",
                        ",\"0\"\n",
                        ",\"0\"\n",
                        "the client sees 4 members");
    }

    private static String script() throws IOException {
        List<String> blocks = DocumentExamples.of(TUTORIAL, "bash");
        StringBuilder script = new StringBuilder("ip link set lo up\n");
        for (String block : blocks.subList(0, blocks.size() - 1)) {
            PRECONDITIONS.forEach((start, condition) -> script.append(block.startsWith(start) ? until(condition) : ""));
            script.append(block);
        }
        return script.append(until("curl -s localhost:9081/metrics | grep -q '^bourse_cluster_members 4'"))
                .append("'" + String.join("' '", JavaCommand.of(ManagementClient.class)) + "'\n")
                .append(blocks.getLast())
                .toString();
    }

    private static String until(String condition) {
        return "until " + condition + "; do sleep 1; done\n";
    }

    /** The package of promtool also has the Prometheus server. */
    private static String path() {
        return Installer.ofThisUser(note -> {})
                        .find(Programs.PROMTOOL)
                        .map(promtool -> promtool.getParent() + ":")
                        .orElse("")
                + System.getenv("PATH") + ":/usr/sbin";
    }

    /** Connects with the name and the address that the tutorial gives for Management Center. */
    static final class ManagementClient {
        private ManagementClient() {}

        public static void main(String[] arguments) {
            ClientConfig config = new ClientConfig().setClusterName("bourse");
            config.getNetworkConfig().addAddress("127.0.0.1:5801");
            HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
            System.out.println(
                    "the client sees " + client.getCluster().getMembers().size() + " members");
            client.shutdown();
        }
    }
}
