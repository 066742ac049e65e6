package dev.bourse.bench.cluster;

import dev.bourse.classification.ClassificationGroup;
import dev.bourse.cli.cluster.GroupName;
import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.cli.cluster.LocalCluster;
import dev.bourse.data.DataGroup;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.state.StateGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The analysis in four processes, one for each group. The generator of data makes ticks at a fixed rate. */
final class AnalysisProcesses implements AutoCloseable {
    /** As in {@code ./bourse run}. With 64 partitions, the small batches of one process would take most of a core. */
    private static final String FEW_PARTITIONS = "--cluster.partitions=8";

    private static final String COMPACT_HEADERS = "-XX:+UseCompactObjectHeaders";
    private static final Path LOGS = Path.of("logs", "bench");

    private final LocalCluster cluster = new LocalCluster(LOGS);
    private final List<String> members = SettingSources.asArguments(LocalCluster.isolated(List.of("127.0.0.1")));
    private final Path folder = LOGS.resolve("cluster-" + UUID.randomUUID());
    private final String heap;

    private AnalysisProcesses(String heap) {
        this.heap = heap;
    }

    /**
     * Starts all processes but data.
     *
     * @param heap heap of each process
     * @param classification further settings of classification
     */
    static AnalysisProcesses start(String heap, List<String> classification) {
        AnalysisProcesses processes = new AnalysisProcesses(heap);
        try {
            processes.start(GroupName.WEB, List.of("--web.port=0"));
            processes.start(GroupName.CLASSIFICATION, classification);
            processes.start(GroupName.STATE, List.of());
            return processes;
        } catch (IllegalStateException notStarted) {
            processes.close();
            throw notStarted;
        }
    }

    /** @param rate ticks a second. The period of an instrument is in whole milliseconds, so the real rate can differ */
    void startTicks(long rate, int instruments) {
        start(GroupName.DATA, ticks(rate, instruments));
    }

    /** Starts web, and one process for all other groups, which leaves more of a small machine to the browsers. */
    static AnalysisProcesses startForBrowsers(List<String> web, long rate, int instruments) {
        AnalysisProcesses processes = new AnalysisProcesses("1g");
        try {
            List<String> settings =
                    new ArrayList<>(List.of("--cluster.join=true", "--log.console=true", FEW_PARTITIONS));
            settings.addAll(ticks(rate, instruments));
            List<String> command = JavaCommand.of(BeforeWeb.class, "-Xms1g", "-Xmx1g", COMPACT_HEADERS);
            command.addAll(settings);
            processes.launch("state", command);
            // As in k8s/base/web.yaml, web stores no data of the other groups.
            processes.start(
                    GroupName.WEB,
                    Stream.concat(web.stream(), Stream.of(FEW_PARTITIONS)).toList(),
                    "-Dhz.lite-member.enabled=true");
            return processes;
        } catch (IllegalStateException notStarted) {
            processes.close();
            throw notStarted;
        }
    }

    /** Runs all groups except web in one process. */
    static final class BeforeWeb {
        private BeforeWeb() {}

        static void main(String[] arguments) {
            Application.main(arguments, new ClassificationGroup(), new StateGroup(), new DataGroup());
        }
    }

    /** Waits until the state has applied a number of ticks. */
    void awaitTicks(int ticks) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(10);
        while (applied() < ticks) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("only " + applied() + " of " + ticks + " ticks were applied in time");
            }
            Pause.millis(250);
        }
    }

    private static List<String> ticks(long rate, int instruments) {
        return List.of(
                "--data.instruments=" + instruments,
                "--data.generator.period=" + Math.max(1, Math.round(1e3 * instruments / rate)) + "ms",
                "--data.generator.history=0s");
    }

    private void start(GroupName group, List<String> settings, String... properties) {
        List<String> flags = new ArrayList<>(List.of(properties));
        flags.addAll(List.of("-Xmx" + heap, COMPACT_HEADERS));
        launch(group.toString(), group.command(flags, settings));
    }

    private void launch(String name, List<String> command) {
        command.addAll(members);
        command.add("--log.folder=" + folder);
        command.add("--management.port=0");
        cluster.start(name, command).awaitUp();
    }

    LocalCluster cluster() {
        return cluster;
    }

    GroupProcess group(String name) {
        return cluster.get(name);
    }

    int webPort() {
        return URI.create(group("web").awaitPage()).getPort();
    }

    /** Ticks that state has applied. */
    double applied() {
        return group("state").metric("bourse_state_ticks_total");
    }

    /** States that classification has evaluated. */
    double classified() {
        return group("classification").metric("bourse_classification_states_total");
    }

    @Override
    public void close() {
        cluster.close();
        try (Stream<Path> files = Files.walk(Files.createDirectories(folder))) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        } catch (IOException undeletable) {
            throw new UncheckedIOException(undeletable);
        }
    }
}
