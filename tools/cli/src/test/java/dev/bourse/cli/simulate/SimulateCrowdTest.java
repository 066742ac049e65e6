package dev.bourse.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.launch.Application;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SimulateCrowdTest {
    private static final Path GUIDE = Application.root().resolve("docs/guides/simulated-markets.md");
    private static final Path EXAMPLE = Application.root().resolve("docs/examples/crash.yaml");
    private static final String THIN = "--calendar us-equities --symbols AERO03";

    @TempDir
    Path folder;

    private Path simulate(String name, String options, String... more) throws IOException {
        SimulateCommand command = new SimulateCommand();
        Path result = folder.resolve(name);
        List<String> arguments = new ArrayList<>(List.of(options.split(" ")));
        arguments.addAll(List.of(more));
        arguments.add("--out=" + result);
        new CommandLine(command)
                .setOut(new PrintWriter(Writer.nullWriter()))
                .parseArgs(arguments.toArray(String[]::new));
        command.call();
        return result;
    }

    @Test
    void theSeedThatARunHasDrawnGivesTheSameBytesAgain() throws IOException {
        Path first = simulate("first", THIN);
        String seed = Files.readAllLines(first.resolve("report.txt")).getFirst().replace("Seed", "");

        Path again = simulate("again", THIN, "--seed", seed.strip());

        for (String file : List.of("trades.csv", "news.csv", "facts.csv", "report.txt")) {
            assertThat(again.resolve(file)).hasSameBinaryContentAs(first.resolve(file));
        }
        assertThat(new CrowdOptions().seed()).isNotEqualTo(new CrowdOptions().seed());
    }

    @Test
    void daysAreTradingDaysAndAnAuctionHasNoAggressor() throws IOException {
        Path result = simulate("result", THIN + " --seed 1 --start 2025-07-03 --days 2");

        List<String> trades = Files.readAllLines(result.resolve("trades.csv"));
        assertThat(result.resolve("report.txt")).content().contains("2025-07-03 to 2025-07-07");
        assertThat(trades.getFirst()).isEqualTo("time,symbol,price,quantity,side");
        assertThat(trades.get(1)).matches("17515494\\d{8},AERO03,\\d+\\.\\d\\d,\\d+,");
        assertThat(trades).anyMatch(row -> row.endsWith(",buy")).anyMatch(row -> row.endsWith(",sell"));
    }

    @Test
    @Tag("long")
    void theGuideShowsTheFactsOfItsSeed() throws IOException {
        Path result = simulate("result", "--seed 7 --calendar us-equities --symbols AERO01");

        assertThat(GUIDE)
                .content()
                .contains(Files.readAllLines(result.resolve("report.txt")).stream()
                        .dropWhile(line -> !line.startsWith("Busiest"))
                        .toList());
    }

    @Test
    @Tag("long")
    void theScenarioOfTheGuideIsPlayed() throws IOException {
        Path result = simulate("result", "--seed 7 --calendar us-equities --scenario", EXAMPLE.toString());

        assertThat(GUIDE).content().contains(Files.readString(EXAMPLE));
        assertThat(Files.readAllLines(result.resolve("news.csv")))
                .contains("1736188200000000,ACME BOLT,New tariffs hit industry");
        String close = Files.readAllLines(result.resolve("trades.csv")).reversed().stream()
                .filter(row -> row.contains("ACME"))
                .findFirst()
                .orElseThrow();
        assertThat(Double.parseDouble(close.split(",", -1)[2]))
                .as("50 * 1.04 * 0.75")
                .isBetween(37.0, 41.0);
    }

    @Test
    void theReportNamesEventsAfterTheEnd() throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), "events: [{kind: news, at: 20h, percent: 1}]");

        Path result = simulate("result", THIN + " --seed 1 --scenario", file.toString());

        assertThat(result.resolve("report.txt")).content().contains("Not reached  1 of the scenario's events");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        --days 0           | --days must be from 1 to 10000, but is 0
        --start 6.1.2025   | --start must be a date
        --symbols ACME     | --symbols: the market has no stock ACME, expected one of AERO01
        --calendar moon    | a readable file, but is 'moon'
        --scenario no.yaml | the scenario no.yaml does not exist
        """)
    void aWrongOptionIsRefusedBeforeAnythingIsWritten(String option, String message) {
        assertThatThrownBy(() -> simulate("result", option)).hasMessageContaining(message);
        assertThat(folder.resolve("result")).doesNotExist();
    }
}
