package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The program as a whole: its help, its completion, and what it says about a wrong command line. */
class BourseIT {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    static Stream<String> commands() {
        return names(Bourse.commandLine());
    }

    private static Stream<String> names(CommandLine line) {
        return line.getSubcommands().entrySet().stream()
                .flatMap(command -> Stream.concat(
                        Stream.of(command.getKey()),
                        names(command.getValue()).map(name -> command.getKey() + " " + name)));
    }

    @Test
    void theHelpListsEveryCommandWithItsPurpose() {
        assertThat(run("help")).isZero();

        assertThat(Bourse.commandLine().getSubcommands().keySet())
                .contains("run", "start", "config", "analyse", "replay", "completion")
                .allSatisfy(name -> assertThat(out.toString()).containsPattern("\n  " + name + " +[A-Z]"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandHasAHelp(String command) {
        CommandLine line = Bourse.commandLine();
        for (String name : command.split(" ")) {
            line = Objects.requireNonNull(line.getSubcommands().get(name));
        }

        assertThat(line.getCommandSpec().findOption("--help")).isNotNull();
        assertThat(line.getCommandSpec().usageMessage().description()).isNotEmpty();
        assertThat(line.getCommandSpec().args())
                .allSatisfy(option ->
                        assertThat(option.description()).as("%s", option).isNotEmpty());
    }

    @Test
    void theHelpOfAGroupListsItsSettingsOnly() {
        assertThat(run("start web --help")).isZero();

        assertThat(out.toString())
                .startsWith("Usage: bourse start GROUP")
                .contains("\n--web.port=8080\n")
                .doesNotContain("--data.feed");
    }

    @Test
    void aCommandLoadsNoOther() {
        assertThat(Bourse.commandLine("status", "--json").getSubcommands()).containsOnlyKeys("status");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bourse conf                    | config
        ./bourse start de              | demo
        ./bourse start marketd         | marketdata
        bourse config imp              | import
        bourse analyse x --indic       | --indicators
        bourse run --web.max-sock      | --web.max-sockets
        bourse start all --cluster.min | --cluster.minimum
        """)
    void bashCompletesCommandsOptionsAndSettings(String typed, String completed, @TempDir Path folder)
            throws IOException {
        assertThat(run("completion")).isZero();
        Path script = Files.writeString(folder.resolve("completion"), out.toString());

        Program.Result result = Program.run("bash", "-c", """
            source "$0"
            COMP_LINE=$1 COMP_WORDS=($1)
            COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
            _complete_bourse 2>/dev/null
            echo ${COMPREPLY[0]}
            """, script.toString(), typed);

        assertThat(result.text()).isEqualTo(completed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        statsu                  | 1 | 'statsu' is not a command, did you mean status?
        launch                  | 1 | 'launch' is not a command, see './bourse --help'
        start                   | 1 | start requires a group: all, demo, data, state,
        start dta               | 1 | GROUP must be one of data, state,
        start exchange --node=3 | 1 | '3' is not a node, expected 0, 1 or 2
        start web --node=1      | 1 | --node is not allowed for web, only the exchange has nodes
        start --web.port=1 all  | 1 | '--web.port=1' is not allowed before all, move it after the subcommand
        start all --history=2   | 1 | --history: must be 0 to 1 processes, but is 2
        start all --state.bar=x | 1 | --state.bar is not known, did you mean --state.bars?
        run --feed              | 1 | --feed requires FILE, see './bourse run --help'
        run --feed=/no/x        | 1 | the feed '/no/x' is not a readable file, check the path
        config                  | 1 | config requires a subcommand: export, get,
        config set              | 1 | set requires KEY=VALUE, see './bourse config set --help'
        config get --redis.x=1  | 1 | --redis.x is not known
        engine put id           | 1 | put requires FILE
        status --partitons      | 1 | '--partitons' is not an option of status, did you mean --partitions?
        status now              | 1 | unexpected argument 'now', see './bourse status --help'
        restore archive         | 1 | archive contains no complete backup, specify a directory written by
        restore /no/x /no/y     | 1 | /no/x
        analyse                 | 2 | analyse requires FILE, see './bourse analyse --help'
        backtest x              | 2 | backtest needs --strategy with a .py file, or one --engine
        sql x --format=xml      | 2 | --format must be one of table, csv, json, parquet, but is 'xml'
        sql x --folder=/no/x    | 1 | there is no history in '/no/x'
        match /no/x             | 1 | /no/x: No such file or directory
        export node file        | 1 | export was removed. Use './bourse replay' to read a node's directory
        journal file --seed=2   | 1 | journal was removed. Use './bourse run' to start a simulated market
        replay /no/x            | 1 | /no/x: No such file or directory
        """)
    void aMistakeIsOneLineOnStandardError(String arguments, int code, String beginning) {
        assertThat(run(arguments)).isEqualTo(code);

        assertThat(err.toString()).startsWith("bourse: " + beginning).hasLineCount(1);
        assertThat(out.toString()).isEmpty();
    }

    private int run(String arguments) {
        String[] words = arguments.split(" ");
        return Bourse.commandLine(words)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
    }
}
