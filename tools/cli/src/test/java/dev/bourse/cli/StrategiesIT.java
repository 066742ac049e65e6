package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.platform.process.DocumentExamples;
import dev.bourse.platform.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Strategies in Python, from the command line and from Python. */
class StrategiesIT {
    private static final String GUIDE = "guides/strategies.md";
    private static final String BACKTEST = "./bourse backtest days.csv --strategy own.py --format csv ";

    @TempDir
    static Path folder;

    @BeforeAll
    static void prepare() throws IOException {
        assumeTrue(System.getenv("PANDAS_PYTHON") != null, "PANDAS_PYTHON is not set; ./bourse test sets it");
        Path script = Files.writeString(
                folder.resolve("bourse"),
                "#!/bin/sh\ncommand=$1\nshift\nexec '"
                        + String.join("' '", JavaCommand.of(Bourse.class, JavaCommand.quick()))
                        + "' $command $SHORTER \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        Files.copy(
                Command.ROOT.resolve("docs/examples/dip.py"),
                Files.createDirectories(folder.resolve("docs/examples")).resolve("dip.py"));
    }

    @Test
    void aStrategyMeetsFilesAReplayAndTheCrowd() throws Exception {
        Command.Result result = shell("\"$PANDAS_PYTHON\" -B -m unittest test_strategies");

        assertThat(result.code()).as("%s", result).isZero();
    }

    @Test
    void targetsTheWarmProcessAndASteppedSandboxWorkFromPython() throws Exception {
        Command.Result result = shell("\"$PANDAS_PYTHON\" -B -m unittest test_research_loop");

        assertThat(result.code()).as("%s", result).isZero();
    }

    @Test
    @Tag("long")
    void theExamplesOfTheGuideRun() throws Exception {
        Files.writeString(folder.resolve("guide.py"), String.join("", DocumentExamples.of(GUIDE, "python")));

        // An hour of the crowd shows as much as the guide's day.
        Command.Result result = shell("export SHORTER=--to=2025-01-06T01:05\n"
                + String.join("", DocumentExamples.of(GUIDE, "bash")) + "\"$PANDAS_PYTHON\" -B guide.py");

        assertThat(result.code()).as("%s", result).isZero();
        assertThat(String.join("\n", result.out()))
                .containsSubsequence("dip.py window=20", "Mean profit", "window=10", "Name: equity", "50000 ");
        assertThat(folder.resolve("sweep/sweep.csv")).content().hasLineCount(1 + 3 * 2);
        assertThat(Command.ROOT.resolve("docs/examples/dip.py"))
                .content()
                .endsWith(DocumentExamples.of(GUIDE, "py").getFirst());
    }

    @Test
    void aSweepGivesTheSameBytesOnOneCoreAndOnAll() throws Exception {
        write(
                "size = 1",
                "def on_bar(self, bar):",
                "    import numpy",
                "    self.target(self.symbols[0], (random.randint(0, 9) + numpy.random.randint(9)) * self.size)");

        sweep("one", 1);
        sweep("all", 4);

        assertThat(folder.resolve("one/sweep.csv")).hasSameBinaryContentAs(folder.resolve("all/sweep.csv"));
        assertThat(Files.readAllLines(folder.resolve("one/sweep.csv")).stream().map(row -> row.split(",", 3)[2]))
                .hasSize(1 + 4)
                .doesNotHaveDuplicates();
    }

    @Test
    void aStrategyThatThrowsEndsTheRunWithItsOwnTraceback() throws Exception {
        write("def on_bar(self, bar):", "    return 1 / 0");

        Command.Result result = shell(BACKTEST + "--out thrown 2>&1");

        assertThat(result.code()).isOne();
        assertThat(String.join("\n", result.out()))
                .containsSubsequence("own.py\", line 5, in on_bar", "ZeroDivisionError", "own.py exited")
                .doesNotContain("simulation.py");
        assertThat(folder.resolve("thrown")).isEmptyDirectory();
    }

    @Test
    void aStrategyThatHangsEndsTheRunWithItsOwnTraceback() throws Exception {
        write("def on_bar(self, bar):", "    while self.equity: time.sleep(0.1)");

        // The limit is also that for the start of Python.
        Command.Result result = shell(BACKTEST + "--timeout 10s 2>&1");

        assertThat(result.code()).isOne();
        assertThat(String.join("\n", result.out()))
                .containsSubsequence("own.py\", line 5 in on_bar", "own.py did not respond within 10 s");
    }

    private static void sweep(String out, int jobs) {
        Command.bourse(
                "backtest",
                folder.resolve("days.csv").toString(),
                "--strategy=" + folder.resolve("own.py"),
                "--python=" + System.getenv("PANDAS_PYTHON"),
                "--format=csv",
                "--param=size=1,10",
                "--seeds=1..2",
                "--jobs=" + jobs,
                "--out=" + folder.resolve(out));
    }

    private static void write(String... body) throws IOException {
        StringBuilder days = new StringBuilder("date,symbol,close\n");
        for (int day = 1; day <= 28; day++) {
            days.append("2025-02-%02d,ACME,%d%n".formatted(day, 100 + day * day % 17));
        }
        Files.writeString(folder.resolve("days.csv"), days);
        Files.writeString(
                folder.resolve("own.py"),
                "import random, time\nfrom bourse_client import Strategy\nclass Own(Strategy):\n    "
                        + String.join("\n    ", body) + "\n");
    }

    private static Command.Result shell(String commands) throws IOException, InterruptedException {
        List<String> path = List.of("clients/python/src", "tools/cli/src/test/resources/strategy", "docs/examples");
        String modules = String.join(
                ":",
                path.stream()
                        .map(each -> Command.ROOT.resolve(each).toAbsolutePath().toString())
                        .toList());
        return Command.run(
                Map.of("FOLDER", folder.toString(), "PYTHONPATH", modules, "PYTHONDONTWRITEBYTECODE", "1"),
                "bash",
                "-ec",
                "cd \"$FOLDER\"; PATH=$(dirname \"$PANDAS_PYTHON\"):$PATH\n" + commands);
    }
}
