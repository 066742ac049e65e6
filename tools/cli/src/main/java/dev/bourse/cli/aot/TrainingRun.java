package dev.bourse.cli.aot;

import dev.bourse.exchange.access.SharedMemory;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The workload that the JVM records for the AOT cache: each command that uses the cache, on built-in input. It writes
 * only to its working directory, and listens only on free loopback ports.
 */
public final class TrainingRun {
    private static final String PROPERTY = "bourse.aot.training";

    /** Selects this workload, and keeps its temporary files and shared memory in its working directory. */
    static final List<String> FLAGS =
            List.of("-D" + PROPERTY + "=true", "-Djava.io.tmpdir=.", "-D" + SharedMemory.PARENT_PROPERTY + "=.");

    private static final int TICKS = 2_000;

    private TrainingRun() {}

    /** Whether a {@link Trainer} started this JVM to record it. */
    public static boolean isRequested() {
        return Boolean.getBoolean(PROPERTY);
    }

    /**
     * Runs the commands, and returns the exit code of the training.
     *
     * @param bourse executes a command line in this JVM
     */
    public static int run(ToIntFunction<String[]> bourse) throws IOException {
        List<String> run = new ArrayList<>(List.of("run", "--exchange.port=" + FreePorts.firstOf(NodePorts.OF_A_NODE)));
        run.add("--cluster.port=" + FreePorts.tcp());
        Stream.of("management", "web", "gateway", "fix", "marketdata", "reporting", "history")
                .forEach(server -> run.add("--" + server + ".port=0"));
        if (bourse.applyAsInt(run.toArray(String[]::new)) != Application.RUNNING) {
            return 1;
        }
        Files.writeString(Path.of("ticks.csv"), ticks());
        System.setIn(InputStream.nullInputStream());
        int code = bourse.applyAsInt(new String[] {"backtest", "ticks.csv", "--engine=crossover"});
        return code != 0 ? code : bourse.applyAsInt(new String[] {"sandbox", "--port=0", "--until-eof"});
    }

    private static String ticks() {
        return IntStream.range(0, TICKS)
                .mapToObj(i -> String.format(
                        Locale.ROOT, "%d,ACME,%.2f,100\n", 1_772_461_800 + 10 * i, 100 + 5 * Math.sin(i / 50.0)))
                .collect(Collectors.joining("", "timestamp,symbol,price,size\n", ""));
    }
}
