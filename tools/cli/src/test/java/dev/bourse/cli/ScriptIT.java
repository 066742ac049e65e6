package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands and error messages of the launcher script. */
class ScriptIT {
    private static final String TRAINING = "bourse: training the JVM, which takes some seconds once after each build";

    @Test
    void helpListsEveryCommand() throws Exception {
        Command.Result help = Command.run(Map.of(), Command.script(), "help");

        assertThat(help.code()).isZero();
        assertThat(help.err()).isEmpty();
        assertThat(String.join("\n", help.out()))
                .contains(
                        "run ",
                        "start ",
                        "analyse ",
                        "match ",
                        "replay ",
                        "bench ",
                        "build ",
                        "format ",
                        "test ",
                        "help ");
    }

    @Test
    void theHelpOfABenchmarkShowsOnlyItsOptions() throws Exception {
        Command.Result help = Command.run(Map.of(), Command.script(), "bench", "core", "--help");

        assertThat(help.code()).isZero();
        assertThat(String.join("\n", help.out()))
                .contains("bench core restart [")
                .doesNotContain("sequencer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rnu              | 'rnu' is not a command, './bourse help' lists them
        start            | start needs a group after it: all data state classification web exchange marketdata \
        history gateway fix reporting
        start dta        | 'dta' is not a group, there are: data state classification web exchange marketdata \
        history gateway fix reporting
        run --feed       | --feed needs a file after it
        run --feed=/no/x | the feed '/no/x' is no file that can be read, check its name
        analyse          | analyse needs a file after it, './bourse help' shows how
        match /no/x      | the file of commands '/no/x' is no file that can be read, check its name
        replay /no/x     | the journal '/no/x' is no file that can be read, check its name
        format --chekc   | format has one option, --check, '--chekc' is none
        test --covrage   | test has one option, --coverage, '--covrage' is none
        """)
    void errorsAreReportedInOneLineWithExitCode1(String arguments, String line) throws Exception {
        List<String> command = new java.util.ArrayList<>(List.of(Command.script()));
        command.addAll(List.of(arguments.split(" ")));

        Command.Result result = Command.run(Map.of(), command.toArray(String[]::new));

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).containsExactly("bourse: " + line);
        assertThat(result.out()).isEmpty();
    }

    @Test
    void aMissingJdkIsReported(@TempDir Path home) throws Exception {
        Command.Result result = Command.run(
                Map.of("HOME", home.toString(), "JAVA_HOME", "", "JAVA25_HOME", "", "JAVA_HOME_25_X64", ""),
                withoutJdk(home).toString(),
                "run");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err())
                .containsExactly("bourse: needs a JDK 25 (javac included) and found none in JAVA_HOME, /usr/lib/jvm,"
                        + " ~/.sdkman, ~/.jdks or the PATH; install one, or point JAVA_HOME to it");
    }

    @Test
    void theTrainingOfAnAotCacheDoesNotGetTheSettingsOfTheUser(@TempDir Path folder) throws Exception {
        Map<String, String> settings = Map.of("BOURSE_EXCHANGE_ARCHIVE", "/backup", "BOURSE_CONFIG", "/settings");

        trainTwice(folder, settings, "echo archive=${BOURSE_EXCHANGE_ARCHIVE:-} config=${BOURSE_CONFIG:-}");

        assertThat(folder.resolve("cache.log")).hasContent("archive= config=");
    }

    @Test
    void anAotCacheIsMadeOnceAndUsedAtOnce(@TempDir Path folder) throws Exception {
        Command.Result result = trainTwice(folder, Map.of(), "echo trained >\"${3#*=}\"");

        assertThat(result.err()).containsExactly(TRAINING);
        assertThat(result.out()).contains("-XX:AOTCache=" + folder.resolve("cache"));
        assertThat(folder.resolve("cache")).hasContent("trained");
    }

    @Test
    void aFailedTrainingIsReportedAndNotRepeated(@TempDir Path folder) throws Exception {
        Command.Result result = trainTwice(folder, Map.of(), "echo half >\"${3#*=}\"; false");

        assertThat(result.code()).isZero();
        assertThat(result.err())
                .containsExactly(
                        TRAINING,
                        "bourse: the training failed, so this build starts more slowly, see "
                                + folder.resolve("cache.log"));
        assertThat(folder.resolve("cache")).isEmptyFile();
    }

    /** Asks twice for a cache that the given commands train, and prints the flags of the JVM. */
    private static Command.Result trainTwice(Path folder, Map<String, String> settings, String training)
            throws Exception {
        String script = """
            source "$0" help >/dev/null
            jdk=$2 stamp=$1/stamp target=none java_flags=(-Xmx1g)
            touch -d yesterday "$stamp"
            train() { %s; }
            make_aot_cache "$1/cache" train
            make_aot_cache "$1/cache" train
            use_aot_cache "$1/cache"
            printf '%%s\\n' "${java_flags[@]}"
            """.formatted(training);
        return Command.run(
                settings, "bash", "-c", script, Command.script(), folder.toString(), System.getProperty("java.home"));
    }

    /** Returns a copy of the script that finds no JDK. */
    private static Path withoutJdk(Path folder) throws IOException {
        String script = Files.readString(Path.of(Command.script())).replace("JAVA_VERSION=\"25", "JAVA_VERSION=\"none");
        Path copy = Files.writeString(folder.resolve("bourse"), script);
        assertThat(copy.toFile().setExecutable(true)).isTrue();
        return copy;
    }
}
