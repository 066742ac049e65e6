package dev.bourse.chaos;

import dev.bourse.classification.python.PythonOptions;
import dev.bourse.classification.registry.EngineCommand;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedRedis;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** An engine of the registry for a scenario, in a Redis of its own. */
final class StoredEngine implements TestEnvironment {
    static final String ID = "stored";

    private final EmbeddedRedis redis;
    private final Path folder;
    private final Path payload;

    /** Starts Redis and stores the engine as a user does. */
    StoredEngine(Path folder, Path payload) throws IOException {
        this.payload = payload;
        this.folder = folder;
        this.redis = EmbeddedRedis.at(folder.resolve("redis"), FreePorts.tcp()).start();
        StringWriter output = new StringWriter();
        PrintWriter text = new PrintWriter(output, true);
        if (CommandLines.of(new EngineCommand())
                        .setOut(text)
                        .setErr(text)
                        .execute("put", ID, payload.toString(), "--redis.url=" + redis.url())
                != 0) {
            redis.close();
            throw new IOException(output.toString());
        }
    }

    /**
     * The model in ONNX multiplies {@code last} and {@code mean_20} by a matrix. Its class says which one is higher.
     */
    static Path writeModel(Path folder) throws IOException {
        try (InputStream model = Objects.requireNonNull(StoredEngine.class.getResourceAsStream("/trend.onnx"))) {
            return Files.write(folder.resolve(ID + ".onnx"), model.readAllBytes());
        }
    }

    /**
     * The name of the stream within which signals keep their order. Signals of the registry's engines come later than
     * the others.
     */
    static String stream(String symbol, String engine) {
        return engine.equals(ID) ? symbol + " in the stored engine" : symbol;
    }

    /** Waits until all partitions use the engine, so that it gets the first tick. */
    static void awaitInUse(ScenarioRun run) {
        run.await(
                "all partitions use the engine",
                () -> run.processes().metric("bourse_classification_registry_changes_total") >= ScenarioRun.PARTITIONS);
    }

    @Override
    public List<String> classificationSettings() {
        return List.of(
                "--redis.url=" + redis.url(),
                "--" + PythonOptions.ALLOWED + "=true",
                "--classification.payload-folder=" + folder.resolve("engines"));
    }

    @Override
    public ExpectedResult expectedResult(Path file, Path answer) {
        return ExpectedResult.of(file, answer, Optional.of(payload));
    }

    @Override
    public void close() {
        redis.close();
    }
}
