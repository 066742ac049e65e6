package dev.bourse.files.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.files.record.ByteSearch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ColumnsTest {
    /** The last character differs from a comma in its highest bit only. */
    private static final String CHARACTERS = ",,a+-0\0¬";

    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void anyPartOfABufferIsSplitAndSearchedLikeAText() {
        Columns columns = new Columns();
        for (int round = 0; round < 20_000; round++) {
            String before = text(10);
            String line = text(300);
            byte[] bytes = (before + line + text(10)).getBytes(StandardCharsets.ISO_8859_1);
            int from = before.length();
            int to = from + line.length();

            columns.split(bytes, from, to);

            assertThat(values(columns, bytes)).isEqualTo(List.of(line.split(",", 64)));
            assertThat(ByteSearch.find(bytes, from, to, ',')).isEqualTo(from + (line + ",").indexOf(','));
        }
    }

    private String text(int bound) {
        return random.ints(random.nextInt(bound), 0, CHARACTERS.length())
                .mapToObj(index -> CHARACTERS.substring(index, index + 1))
                .collect(Collectors.joining());
    }

    private static List<String> values(Columns columns, byte[] bytes) {
        return IntStream.range(0, columns.count())
                .mapToObj(column -> new String(
                        bytes,
                        columns.from(column),
                        columns.to(column) - columns.from(column),
                        StandardCharsets.ISO_8859_1))
                .toList();
    }
}
