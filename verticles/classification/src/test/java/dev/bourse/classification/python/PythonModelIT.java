package dev.bourse.classification.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.classification.model.Model;
import dev.bourse.classification.model.TextRows;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.SharedSettings;
import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Engines in Python give exact results, whatever happens to their process. */
class PythonModelIT {
    private static final PythonOptions OPTIONS = new PythonOptions(true, "python3", Duration.ofMinutes(1));
    private static final TextRows ONE_STATE = TextRows.of("ACME 1.50");

    @TempDir
    Path folder;

    private final AtomicInteger restarts = new AtomicInteger();

    @BeforeAll
    static void needsPython() {
        Assumptions.assumeTrue(Program.run("python3", "-V").code() == 0, "python3 is missing");
    }

    @Test
    void aProgramGetsExactDecimalsAndOnlyStatesWithAllRequiredInputs() throws IOException {
        try (Model model = open(OPTIONS, """
            INPUTS = ["^INDEX.last"]
            OPTIONAL_INPUTS = ["size"]
            def classify(state):
                return "UP" if state.size is None else "DOWN", state.last - state["^INDEX.last"]
            """)) {
            TextRows rows = TextRows.of("A 900000000000000.0003 900000000000000.0001 -", "A 1 - 1", "A -0.1 0.2 1");

            assertThat(model.inputs()).containsExactly("last", "^INDEX.last", "size");
            assertThat(rows.classifiedBy(model)).containsExactly("UP 2", "-", "DOWN -3000");
        }
    }

    @Test
    void aProcessThatIsKilledDuringARequestIsReplacedAndNoResultIsLost() throws IOException {
        Path once = Files.createFile(folder.resolve("once"));
        try (Model model = open(OPTIONS, """
            def classify(state):
                if state.last == 300 and os.path.exists("%1$s"):
                    os.remove("%1$s")
                    os.kill(os.getpid(), 9)
                return "UP", state.last / 10_000
            """.formatted(once))) {
            TextRows rows =
                    TextRows.of(IntStream.range(0, 600).mapToObj(n -> "A " + n).toArray(String[]::new));

            assertThat(rows.classifiedBy(model))
                    .isEqualTo(IntStream.range(0, 600).mapToObj(n -> "UP " + n).toList());
            assertThat(restarts).hasValue(1);
        }
    }

    @Test
    void aProgramThatHangsTwiceFailsAndGetsNoFurtherProcessForSomeTime() throws IOException {
        PythonOptions impatient = new PythonOptions(true, "python3", Duration.ofMillis(20));
        try (Model model = open(impatient, "def classify(state): os.kill(os.getpid(), signal.SIGSTOP)")) {
            for (int call = 0; call < 3; call++) {
                assertThatThrownBy(() -> ONE_STATE.classifiedBy(model))
                        .hasMessage("the Python process did not answer within 20 ms");
            }
            assertThat(restarts).hasValue(1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        def classify(state): 1 / 0                     | line 3: ZeroDivisionError: division by zero, at symbol=ACME
        def classify(state): return "LEFT"             | classify returned 'LEFT', allowed are None and ['UP',
        def classify(state): return CLASSES.pop()      | the same state gave two results
        def classify(state): return "UP", float("nan") | the strength is nan
        def classify(state)                            | SyntaxError
        def evaluate(state): pass                      | the function classify(state) is missing
        """)
    void faultsOfAProgramAreNamed(String source, String message) {
        assertThatThrownBy(() -> {
                    try (Model model = open(OPTIONS, source)) {
                        ONE_STATE.classifiedBy(model);
                    }
                })
                .hasMessageContaining(message);
    }

    @Test
    void programsNeedAPermissionThatRedisCannotGive() {
        assertThatThrownBy(() -> open(PythonOptions.from(Settings.of(Map.of())), ""))
                .hasMessageContaining("--classification.python-engines=true");
        assertThat(SharedSettings.refusal(PythonOptions.ALLOWED, "true")).isPresent();
        assertThat(SharedSettings.refusal("classification.python", "sh")).isPresent();
    }

    private Model open(PythonOptions options, String source) throws IOException {
        Path file =
                Files.writeString(folder.resolve("test.py"), "import os, signal\nCLASSES = ['UP', 'DOWN']\n" + source);
        return PythonModel.open("test", file, options, () -> 0, restarts::incrementAndGet);
    }
}
