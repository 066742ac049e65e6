package dev.bourse.cli.crashtest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.cli.Bourse;
import dev.bourse.cli.ReadmeBot;
import dev.bourse.platform.launch.Application;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrashTestCommandIT {
    private final StringWriter output = new StringWriter();

    @TempDir
    Path folder;

    @Test
    void aFailureIsShrunkToldAndReported() {
        String bot = Application.root().resolve("clients/binance/bots/chase.js").toString();
        String faults = "[{\"fault\":\"fill-crosses-cancel\"},{\"fault\":\"refusal\",\"nth\":2}]";

        int code = crashtest(
                "--paused",
                "--duration=2m",
                "--faults",
                faults,
                "--expect",
                "position <= 1",
                "--expect",
                "final open-orders == 0",
                "--",
                "node",
                bot);

        String sentence = "Seed 1: your cancel crossed a fill, you placed the order again, and hold 1.998 ETHUSDT.";
        assertThat(output.toString())
                .contains(
                        sentence,
                        "Shrunk from 2 faults to 1.",
                        "crashtest --watch --seed=1 --faults '[{",
                        "--expect 'position <= 1'");
        assertThat(folder.resolve("report.html")).content().contains(sentence, "position 0.999 ETHUSDT, 0 open");
        assertThat(folder.resolve("junit.xml")).content().contains(sentence);
        assertThat(code).isEqualTo(1);
    }

    @Test
    void theScriptOfTheReadmeTradesAndHasItsBugFound() throws IOException {
        String bot = ReadmeBot.writeTo(folder);

        // These options keep the speed of the machine out of the result.
        List<String> options = new ArrayList<>(List.of("--paused", "--duration=2m"));
        options.addAll(List.of("--jobs=1", "--", "node", bot));

        int code = crashtest(options.toArray(String[]::new));

        assertThat(output.toString()).contains("Seed 1: your order timed out but was executed", "0.01 BTCUSDT twice");
        assertThat(folder.resolve("report.html")).content().contains("bought 0.01 at");
        assertThat(code).isEqualTo(1);

        options.addAll(0, List.of("--resume", "--seeds=1"));
        assertThat(crashtest(options.toArray(String[]::new))).isEqualTo(1);
        assertThat(folder.resolve("junit.xml")).content().contains("failures=\"1\"", "0.01 BTCUSDT twice");
    }

    @Test
    void aBudgetThatEndsDuringTheBaselineGivesAnIncompleteReport() {
        assertThat(crashtest("--budget=1s", "--startup=1h", "--", "sleep", "3600"))
                .isEqualTo(3);
        assertThat(output.toString()).contains("time budget ran out", "crashtest --resume --budget=2s");
        assertThat(folder.resolve("junit.xml")).content().contains("<error type=\"incomplete\"");

        assertThat(crashtest("--resume", "--", "true")).isEqualTo(2);
        assertThat(output.toString()).contains("is from a different command");
    }

    @Test
    void aProgramThatNeverConnectsDoesNotPass() {
        assertThat(crashtest("--paused", "--", "echo", "hello")).isEqualTo(2);
        assertThat(output.toString()).contains("never connected", "| hello");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--seeds=0",
                "--budget=0s",
                "--resume=true",
                "--jobs=99",
                "--grace=0s",
                "--duration=5",
                "--faults={",
                "--faults=[1]"
            })
    void aWrongOptionIsNamed(String option) {
        assertThat(crashtest(option, "--", "true")).isEqualTo(2);
        assertThat(output.toString()).contains(option.substring(0, option.indexOf('=')), "must be");
    }

    private int crashtest(String... options) {
        String[] arguments = Stream.concat(Stream.of("crashtest", "--report=" + folder), Stream.of(options))
                .toArray(String[]::new);
        PrintWriter out = new PrintWriter(output, true);
        return Bourse.commandLine(arguments).setOut(out).setErr(out).execute(arguments);
    }
}
