package dev.bourse.cli.analyse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.files.library.DuckDb;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.DocumentExamples;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of {@code docs/guides/files.md}, over results in all formats. */
final class FilesDocumentIT {
    @TempDir
    static Path folder;

    /** There are more bars than one batch of Arrow has, and a symbol with negative prices and 20 decimals. */
    @BeforeAll
    static void analyseInEachFormat() throws IOException {
        StringBuilder trades = new StringBuilder("time,symbol,price,size\n1741046400,TINY,-1.5e-19,0.5\n");
        for (int minute = 0; minute < 2_000; minute++) {
            trades.append(1_741_046_400 + 60 * minute).append(minute < 1_999 ? ",ACME,10.25,2\n" : ",ACME,20.5,2\n");
        }
        Path file = Files.writeString(folder.resolve("trades.csv"), trades);
        for (String format : List.of("csv", "parquet", "arrow")) {
            assertThat(CommandLines.of(new AnalyseCommand())
                            .setOut(new PrintWriter(new StringWriter()))
                            .execute(file.toString(), "--out", folder + "/result", "--format", format))
                    .isZero();
        }
    }

    @Test
    void theQueryForDuckDbFindsTheDays() throws IOException, SQLException {
        String query =
                DocumentExamples.of("guides/files.md", "sql").getFirst().replace("'result", "'" + folder + "/result");
        List<String> days = new ArrayList<>();

        try (Connection database = DuckDb.open(64, 1);
                Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                days.add(rows.getString("day") + " "
                        + rows.getBigDecimal("close").stripTrailingZeros());
            }
        }

        assertThat(days).containsExactly("2025-03-04 10.25", "2025-03-05 20.5", "2025-03-04 -1.5E-19");
    }

    @Test
    void theExamplesForPandasRunAndAllFormatsHaveTheSameValues() throws IOException, InterruptedException {
        String comparison = """
            import csv, decimal, pyarrow.feather, pyarrow.parquet
            def equal(text, value):
                if hasattr(value, "timestamp"):
                    return int(text) == round(value.timestamp() * 1000)
                return text == "" if value is None else type(value)(text) == value
            for name in "result/bars", "result/states", "result/signals":
                arrow = pyarrow.feather.read_table(name + ".arrow")
                arrow.validate(full=True)
                rows = arrow.to_pylist()
                assert rows and rows == pyarrow.parquet.read_table(name + ".parquet").to_pylist()
                for texts, row in zip(csv.DictReader(open(name + ".csv")), rows, strict=True):
                    assert all(equal(texts[column], row[column]) for column in texts), texts
            """;

        String output = DocumentExamples.runWithPandas(
                String.join("", DocumentExamples.of("guides/files.md", "python")) + comparison, folder);

        assertThat(output).containsPattern("2025-03-05 09:19:00\\+00:00 +1.0").contains("NEW_HIGH");
    }
}
