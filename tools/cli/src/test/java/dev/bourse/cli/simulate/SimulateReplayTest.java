package dev.bourse.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class SimulateReplayTest {
    private static final String ORDERS = """
            id,timestamp,exchange_timestamp,price,volume,action,direction
            1,0,1777689380521,100.5,2,created,ask
            2,0,1777689380600,101,0.25,created,bid
            2,0,1777689380600,100.5,0,deleted,bid
            1,0,1777689380600,100.5,1.75,changed,ask
            """;

    @TempDir
    Path folder;

    private Path simulate(String recording, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("etheur.csv"), recording);
        Path result = folder.resolve("result");
        SimulateCommand command = new SimulateCommand();
        new CommandLine(command)
                .setOut(new PrintWriter(Writer.nullWriter()))
                .parseArgs(Stream.concat(
                                Stream.of("--replay", file.toString(), "--out", result.toString()), Stream.of(options))
                        .toArray(String[]::new));
        command.call();
        return result;
    }

    @Test
    void aReplayWritesItsTradesAndHasNoScoreWithoutThoseOfTheVenue() throws IOException {
        Path result = simulate(ORDERS);

        assertThat(Files.readAllLines(result.resolve("trades.csv")))
                .containsExactly("time,symbol,price,quantity,side", "1777689380600000,ETHEUR,100.5,0.25,buy");
        assertThat(result.resolve("report.txt"))
                .content()
                .contains("Add the trade list to get a score.", "No score, because", "Replayed but not scored: 1.");
    }

    @Test
    void aDamagedRecordingLeavesNoResult() {
        assertThatThrownBy(() -> simulate(ORDERS + "3,0,17776"))
                .hasMessageContaining("etheur.csv, line 6: it must have 7 values, but has 3");
        assertThat(folder.resolve("result")).doesNotExist();
    }

    @Test
    void optionsThatARecordingCannotObeyAreRefused() {
        assertThatThrownBy(() -> simulate(ORDERS, "--days", "2", "--calendar", "us-equities"))
                .hasMessageStartingWith("--days, --calendar: not allowed with --replay");
        assertThatThrownBy(() -> simulate(ORDERS, "--date", "2026-01-02"))
                .hasMessageStartingWith("--date applies only to");
    }
}
