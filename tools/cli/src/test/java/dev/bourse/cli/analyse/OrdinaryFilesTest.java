package dev.bourse.cli.analyse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each file in {@code files} has its right bars in {@code NAME.expected.csv}. Empty cells are not compared. */
final class OrdinaryFilesTest {
    private static final int KEY_COLUMNS = 3;

    static List<Path> files() throws Exception {
        try (Stream<Path> all =
                Files.list(Path.of(OrdinaryFilesTest.class.getResource("/files").toURI()))) {
            return all.filter(file -> !file.toString().endsWith(".expected.csv"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void aFileGivesTheExpectedBarsWithoutOptions(Path file, @TempDir Path result) throws IOException {
        StringWriter out = new StringWriter();

        int code = CommandLines.of(new AnalyseCommand())
                .setOut(new PrintWriter(out))
                .execute(file.toString(), "--out", result.toString());

        assertThat(code).as("%s", out).isZero();
        Map<List<String>, List<String>> expected =
                bars(Path.of(file.toString().replaceFirst("\\.\\w+$", ".expected.csv")));
        Map<List<String>, List<String>> written = bars(result.resolve("bars.csv"));
        written.keySet()
                .removeIf(key -> expected.keySet().stream()
                        .noneMatch(listed -> listed.get(1).equals(key.get(1))));
        assertThat(written).containsOnlyKeys(expected.keySet());
        expected.forEach((key, values) -> IntStream.range(0, values.size())
                .filter(column -> !values.get(column).isEmpty())
                .forEach(column -> assertThat(new BigDecimal(
                                Objects.requireNonNull(written.get(key)).get(column)))
                        .as("%s %s", key, values)
                        .isEqualByComparingTo(values.get(column))));
    }

    private static Map<List<String>, List<String>> bars(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .skip(1)
                .map(line -> List.of(line.split(",", -1)))
                .collect(Collectors.toMap(
                        row -> row.subList(0, KEY_COLUMNS), row -> row.subList(KEY_COLUMNS, row.size())));
    }
}
