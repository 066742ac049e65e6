package dev.bourse.chaos;

import dev.bourse.classification.python.PythonOptions;
import dev.bourse.classification.registry.EngineCommand;
import dev.bourse.servers.EmbeddedRedis;
import dev.bourse.shared.process.FreePorts;
import dev.bourse.shared.process.Program;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An engine in Python for a scenario, in a Redis of its own. */
final class PythonEngine implements TestEnvironment {
    static final String ID = "python";

    private static final String RESTARTS = "bourse_classification_python_restarts_total";
    /** The class changes every few ticks, so that each batch of states matters. */
    private static final String SOURCE = """
        INPUTS = ["sequence", "mean_20"]
        CLASSES = ["A", "B", "C"]

        def classify(state):
            return CLASSES[int(state.sequence) // 5 % 3], state.last - state.mean_20
        """;

    private final EmbeddedRedis redis;
    private final Path folder;

    /** Starts Redis and stores the engine as a user does. */
    PythonEngine(Path folder) throws IOException {
        this.folder = folder;
        this.redis = EmbeddedRedis.at(folder.resolve("redis"), FreePorts.tcp()).start();
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream text = new PrintStream(output, true, StandardCharsets.UTF_8);
        if (EngineCommand.run(
                        List.of("put", ID, write(folder).toString(), "--redis.url=" + redis.url()),
                        Map.of(),
                        text,
                        text)
                != 0) {
            redis.close();
            throw new IOException(output.toString(StandardCharsets.UTF_8));
        }
    }

    private static Path write(Path folder) throws IOException {
        return Files.writeString(folder.resolve(ID + ".py"), SOURCE);
    }

    /** The name of the signals that are in order. Those of the registry's engines come later than the others. */
    static String stream(String symbol, String engine) {
        return engine.equals(ID) ? symbol + " in Python" : symbol;
    }

    /** Waits until all partitions use the engine, so that it gets the first tick. */
    static void awaitInUse(ScenarioRun run) {
        run.awaitOrThrow(
                () -> run.processes().metric("bourse_classification_registry_changes_total") >= ScenarioRun.PARTITIONS);
    }

    /** The classification process that runs the engine. A former one may still have an idle Python process. */
    static String host(ScenarioRun run) {
        return Stream.of("classification-1", "classification-2")
                .max(Comparator.comparing(name -> run.processes().get(name).children().stream()
                        .flatMap(python -> python.info().startInstant().stream())
                        .findFirst()
                        .orElse(Instant.MIN)))
                .orElseThrow();
    }

    /** Sends a signal to the engine's process and waits until it is replaced. */
    static void replace(ScenarioRun run, String signal) {
        long before = run.processes().metric(RESTARTS);
        run.processes()
                .get(host(run))
                .children()
                .forEach(python -> Program.run("kill", "-" + signal, String.valueOf(python.pid())));
        run.awaitOrThrow(() -> run.processes().metric(RESTARTS) > before);
    }

    @Override
    public List<String> classificationSettings() {
        return List.of(
                "--redis.url=" + redis.url(),
                "--" + PythonOptions.ALLOWED + "=true",
                "--classification.payload-folder=" + folder.resolve("engines"));
    }

    @Override
    public Optional<ExpectedResult> ownResult(Path file) throws IOException {
        return Optional.of(ExpectedResult.of(file, folder.resolve("answer"), Optional.of(write(folder))));
    }

    @Override
    public void close() {
        redis.close();
    }
}
