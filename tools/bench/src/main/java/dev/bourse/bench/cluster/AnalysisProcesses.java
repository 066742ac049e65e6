package dev.bourse.bench.cluster;

import dev.bourse.classification.ClassificationApplication;
import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataApplication;
import dev.bourse.data.DataGroup;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.state.StateApplication;
import dev.bourse.state.StateGroup;
import dev.bourse.web.WebApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The analysis in four processes, one for each group. The generator of data makes ticks at a fixed rate. */
final class AnalysisProcesses implements AutoCloseable {
    /** As in {@code ./bourse run}. With 64, the small batches of one process would take most of a core. */
    private static final String FEW_PARTITIONS = "--cluster.partitions=8";

    private final List<GroupJvm> groups = new ArrayList<>();
    private final String heap;
    private final int port = FreePorts.tcp();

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
            processes.start("web", WebApplication.class, List.of("--web.port=0"));
            processes.start("classification", ClassificationApplication.class, classification);
            processes.start("state", StateApplication.class, List.of());
            return processes;
        } catch (IllegalStateException notStarted) {
            processes.close();
            throw notStarted;
        }
    }

    /** @param rate ticks a second. The period of an instrument is in whole milliseconds, so the real rate can differ */
    void startTicks(long rate, int instruments) {
        start("data", DataApplication.class, ticks(rate, instruments));
    }

    /** Starts web, and one process for all other groups, which leaves more of a small machine to the browsers. */
    static AnalysisProcesses startForBrowsers(List<String> web, long rate, int instruments) {
        AnalysisProcesses processes = new AnalysisProcesses("1g");
        try {
            List<String> settings =
                    new ArrayList<>(List.of("--cluster.join=true", "--log.file=logs/bench.log", FEW_PARTITIONS));
            settings.addAll(ticks(rate, instruments));
            processes.start("state", BeforeWeb.class, settings, "-Xms1g");
            // As in k8s/base/web.yaml, web stores no data of the other groups.
            processes.start(
                    "web",
                    WebApplication.class,
                    Stream.concat(web.stream(), Stream.of(FEW_PARTITIONS)).toList(),
                    "-Dhz.lite-member.enabled=true");
            return processes;
        } catch (IllegalStateException notStarted) {
            processes.close();
            throw notStarted;
        }
    }

    /** The groups before web in one process. */
    static final class BeforeWeb {
        private BeforeWeb() {}

        static void main(String[] arguments) {
            Application.main(arguments, new ClassificationGroup(), new StateGroup(), new DataGroup());
        }
    }

    /** Waits until the state has applied a number of ticks. */
    void awaitTicks(int ticks) {
        while (applied() < ticks) {
            Pause.millis(250);
        }
    }

    private static List<String> ticks(long rate, int instruments) {
        return List.of(
                "--data.instruments=" + instruments,
                "--data.generator.period=" + Math.max(1, Math.round(1e3 * instruments / rate)) + "ms",
                "--data.generator.history=0s");
    }

    private void start(String name, Class<?> application, List<String> own, String... properties) {
        List<String> flags = new ArrayList<>(List.of(properties));
        flags.add("-Xmx" + heap);
        List<String> settings = new ArrayList<>(List.of(
                "--cluster.name=bench-" + port,
                "--cluster.port=" + port,
                "--cluster.members=127.0.0.1:" + port + ",127.0.0.1:" + (port + 1)));
        settings.addAll(own);
        groups.add(GroupJvm.start(name, application, flags, settings));
    }

    List<GroupJvm> groups() {
        return groups;
    }

    GroupJvm group(String name) {
        return groups.stream()
                .filter(group -> group.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Ticks that state has applied. */
    double applied() {
        return group("state").metric("bourse_state_ticks_total");
    }

    /** States that classification has evaluated. */
    double classified() {
        return group("classification").metric("bourse_classification_states_total");
    }

    /** Batches that a receiver has counted as lost. */
    double lost() {
        return groups.stream()
                .mapToDouble(group -> group.metric("bourse_batches_lost_total"))
                .sum();
    }

    @Override
    public void close() {
        groups.reversed().forEach(GroupJvm::close);
    }
}
