package dev.bourse.files.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.files.library.DuckDb;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.ArrowFileReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class TableWriterTest {
    private static final List<Column> COLUMNS = List.of(Column.text("name"), Column.decimal("value"));

    @TempDir
    private Path folder;

    @Test
    void csvHasExactNumbersAndQuotesOnlyTheTextsThatNeedIt() throws IOException {
        try (TableWriter table = TableFormat.CSV.create(folder, "t", COLUMNS)) {
            table.text("BRK B").decimal(-5, 20).endRow();
            table.text("a,\"b\"").decimal(TableWriter.ABSENT, 2).endRow();
            table.text("")
                    .pair("x", 150, 2)
                    .pair("y", 0, 0)
                    .pair("z", -5, -2)
                    .decimal(new BigDecimal("1e20"))
                    .endRow();
        }

        assertThat(Files.readAllLines(folder.resolve("t.csv")))
                .containsExactly(
                        "name,value",
                        "BRK B,-0.00000000000000000005",
                        "\"a,\"\"b\"\"\",",
                        "x=1.50;y=0;z=-500,100000000000000000000");
    }

    @Test
    void numbersOfEachLengthKeepTheirOrderOverManyBuffers() throws IOException {
        List<String> expected = new ArrayList<>(List.of("name,value"));
        try (TableWriter table = TableFormat.CSV.create(folder, "t", COLUMNS)) {
            for (int row = 0; row < 40_000; row++) {
                long units = row % 7 == 0 ? -Long.MAX_VALUE >> row : Math.powExact(10L, row % 19) - row % 2;
                table.integer(row).decimal(units, row % 39).endRow();
                expected.add(row + "," + BigDecimal.valueOf(units, row % 39).toPlainString());
            }
        }

        assertThat(Files.readAllLines(folder.resolve("t.csv"))).isEqualTo(expected);
    }

    @Test
    void randomNumbersOfAnySizeAndScaleAreWrittenAsTheyPrint() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        List<BigDecimal> numbers = Stream.generate(
                        () -> BigDecimal.valueOf(random.nextLong() >> random.nextInt(Long.SIZE), random.nextInt(-2, 42))
                                .multiply(BigDecimal.valueOf(random.nextInt(1, 4))))
                .limit(40_000)
                .toList();
        try (TableWriter table = TableFormat.CSV.create(folder, "t", List.of(Column.decimal("value")))) {
            numbers.forEach(number -> table.decimal(number).endRow());
        }

        assertThat(Files.readAllLines(folder.resolve("t.csv")).stream().skip(1).toList())
                .isEqualTo(numbers.stream().map(BigDecimal::toPlainString).toList());
    }

    @Test
    void textsWithTheSameHashAreNotConfused() throws IOException {
        try (TableWriter table = TableFormat.CSV.create(folder, "t", List.of(Column.text("name")))) {
            List.of("Aa", "BB", "Aa", "Zürich", "Zürich")
                    .forEach(text -> table.text(text).endRow());
        }

        assertThat(Files.readAllLines(folder.resolve("t.csv")))
                .containsExactly("name", "Aa", "BB", "Aa", "\"Zürich\"", "\"Zürich\"");
    }

    @Test
    void rowsThatTheDiskHasCutOffDoNotReplaceTheFormerResult() throws IOException {
        assumeTrue(Files.exists(Path.of("/dev/full")), "there is no /dev/full");
        Path former = Files.writeString(folder.resolve("t.parquet"), "former");
        Files.createSymbolicLink(folder.resolve("t.parquet.rows"), Path.of("/dev/full"));
        TableWriter table = TableFormat.PARQUET.create(folder, "t", COLUMNS);

        assertThatThrownBy(() -> table.text("x".repeat(100_000)).integer(1).endRow())
                .hasMessageStartingWith(former + " cannot be written");
        assertThatThrownBy(table::close).hasMessageStartingWith(former + " cannot be written");

        assertThat(former).hasContent("former");
        assertThat(folder.resolve("t.parquet.rows")).doesNotExist();
    }

    @ParameterizedTest
    @EnumSource(names = {"PARQUET", "ARROW"})
    void aColumnMayHave38DigitsAndIsNamedIfItNeedsMore(TableFormat format) throws IOException {
        try (TableWriter table = format.create(folder, "fits", COLUMNS)) {
            table.text("a").decimal(1, 28).endRow();
            table.text("b").decimal(-9_999_999_999L, 0).endRow();
        }
        TableWriter table = format.create(folder, "t", COLUMNS);
        table.text("a").decimal(1, 28).endRow();
        table.text("b").decimal(10_000_000_000L, 0).endRow();

        assertThatThrownBy(table::close).hasMessageContaining("the column value needs 39 digits");
        assertThat(folder.toFile().list()).containsExactly("fits." + format);
    }

    @Test
    void arrowKeepsEachTypeAndItsEmptyValuesOverSeveralBatches() throws IOException {
        List<Column> columns =
                List.of(Column.text("name"), Column.integer("count"), Column.time("time"), Column.decimal("value"));
        List<String> expected = new ArrayList<>();
        try (TableWriter table = TableFormat.ARROW.create(folder, "t", columns)) {
            for (int row = 0; row < 5_000; row++) {
                long count = row % 3 == 0 ? TableWriter.ABSENT : row;
                table.text("Zürich " + row)
                        .integer(count)
                        .integer(row)
                        .decimal(-row, 2)
                        .endRow();
                expected.add(Arrays.asList("Zürich " + row, row % 3 == 0 ? null : row, row, BigDecimal.valueOf(-row, 2))
                        .toString());
            }
        }

        List<String> rows = new ArrayList<>();
        try (BufferAllocator memory = new RootAllocator();
                ArrowFileReader reader = new ArrowFileReader(FileChannel.open(folder.resolve("t.arrow")), memory)) {
            VectorSchemaRoot batch = reader.getVectorSchemaRoot();
            while (reader.loadNextBatch()) {
                IntStream.range(0, batch.getRowCount())
                        .mapToObj(row -> batch.getFieldVectors().stream().map(column -> column.getObject(row)))
                        .forEach(cells -> rows.add(cells.toList().toString()));
            }
        }
        assertThat(rows).isEqualTo(expected);
    }

    @Test
    void aFullDiskIsReported() throws IOException {
        assumeTrue(Files.exists(Path.of("/dev/full")), "there is no /dev/full");
        Files.createSymbolicLink(folder.resolve("t.csv"), Path.of("/dev/full"));

        assertThatThrownBy(TableFormat.CSV.create(folder, "t", COLUMNS)::close)
                .hasMessageContaining("t.csv cannot be written");
    }

    @Test
    void aFormulaIsInertInCsvAndExactInParquet() throws IOException, SQLException {
        for (TableFormat format : List.of(TableFormat.CSV, TableFormat.PARQUET)) {
            try (TableWriter table = format.create(folder, "t", COLUMNS)) {
                table.text("=1+1").decimal(new BigDecimal("-1e20")).endRow();
            }
        }

        assertThat(Files.readAllLines(folder.resolve("t.csv"))).endsWith("'=1+1,-100000000000000000000");
        try (Connection duck = DuckDb.open(64, 1);
                Statement statement = duck.createStatement();
                ResultSet row =
                        statement.executeQuery("FROM read_parquet(" + DuckDb.file(folder.resolve("t.parquet")) + ")")) {
            assertThat(row.next() ? row.getString("name") : "").isEqualTo("=1+1");
        }
    }
}
