package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.cli.analyse.AnalyseCommand;
import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredEngineTest {
    @Test
    void analyseRunsTheModelOfTheScenario(@TempDir Path folder) throws IOException {
        String rows = "time,price,size\n" + "@,10,1\n".repeat(20) + "@,5,1\n@,6,1\n@,30,1\n";
        Path file = Files.writeString(folder.resolve("A.csv"), rows.replace("@", "2026-03-02T10:00:00Z"));

        int code = CommandLines.of(new AnalyseCommand())
                .setOut(new PrintWriter(Writer.nullWriter()))
                .execute(
                        file.toString(),
                        "--out",
                        folder.toString(),
                        "--engines",
                        StoredEngine.writeModel(folder).toString());

        assertThat(code).isZero();
        assertThat(Files.readAllLines(folder.resolve("signals.csv")))
                .filteredOn(row -> row.contains(",A,"))
                .map(row -> row.split(",", -1))
                .map(cells -> cells[5] + " at " + cells[7])
                .endsWith("DOWN at 5", "UP at 30");
    }
}
