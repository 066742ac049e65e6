package dev.bourse.chaos;

import dev.bourse.platform.process.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

/** An engine in Python for a scenario, and the faults of its process. */
final class PythonEngine {
    private static final String RESTARTS = "bourse_classification_python_restarts_total";
    /** The class changes every few ticks, so that each batch of states matters. */
    private static final String SOURCE = """
        INPUTS = ["sequence", "mean_20"]
        CLASSES = ["A", "B", "C"]

        def classify(state):
            return CLASSES[int(state.sequence) // 5 % 3], state.last - state.mean_20
        """;

    private PythonEngine() {}

    static Path write(Path folder) throws IOException {
        return Files.writeString(folder.resolve(StoredEngine.ID + ".py"), SOURCE);
    }

    /** The classification process that runs the engine. The previous host may still have an idle Python process. */
    static String host(ScenarioRun run) {
        return Stream.of("classification-1", "classification-2")
                .max(Comparator.comparing(name -> run.processes()
                        .get(name)
                        .process()
                        .children()
                        .flatMap(python -> python.info().startInstant().stream())
                        .findFirst()
                        .orElse(Instant.MIN)))
                .orElseThrow();
    }

    /** Sends a signal to the engine's process and waits until it is replaced. */
    static void replace(ScenarioRun run, String signal) {
        long before = run.processes().metric(RESTARTS);
        run.processes().get(host(run)).process().children().forEach(python -> Processes.signal(python.pid(), signal));
        run.await("Python is replaced", () -> run.processes().metric(RESTARTS) > before);
    }
}
