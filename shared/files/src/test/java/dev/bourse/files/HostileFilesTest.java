package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostileFilesTest {
    private static final String TRADE = "{\"ts\":1741082406,\"price\":2,\"qty\":1}\n";
    private static final int MEGABYTE = 1 << 20;

    @TempDir
    private Path folder;

    @Test
    void aFileThatUnpacksToTooMuchIsRefusedInEachFormat() throws IOException {
        assertRefused(Files.write(folder.resolve("a.jsonl.gz"), gzip(json(17))));
        assertRefused(Files.write(folder.resolve("a.jsonl.zst"), Zstd.compress(json(17))));
        assertRefused(zip(json(17)));
    }

    @Test
    void theBoundHoldsForPlainAndForQuotedCsv() throws IOException {
        String note = "x".repeat(10_000);
        for (String cell : new String[] {note, '"' + note + '"'}) {
            String rows = "time,price,size,note\n" + ("1741082406,2,1," + cell + "\n").repeat(1_700);

            assertRefused(Files.write(folder.resolve("a.csv.zst"), Zstd.compress(bytes(rows))));
        }
    }

    @Test
    void theEntriesOfAnArchiveShareOneBoundAlsoIfTheyArePackedAgain() throws IOException {
        assertRefused(zip(json(9), json(9)));
        assertRefused(zip(gzip(json(9)), gzip(json(9))));
    }

    @Test
    void aHigherRatioAdmitsTheFile() throws IOException {
        assertThat(Reading.of("--max-ratio 2000", zip(json(17))).ticks).hasSize(1);
    }

    @Test
    void anEndlessLineIsRefused() throws IOException {
        Path file = Files.write(
                folder.resolve("a.jsonl.zst"), Zstd.compress(bytes(TRADE + TRADE + " ".repeat(33 * MEGABYTE))));

        assertThatThrownBy(() -> Reading.of("--max-ratio 1000000", file)).hasMessageContaining("a line is longer");
    }

    @Test
    void aSymbolLosesTheApostropheThatKeepsASpreadsheetFromRunningIt() throws IOException {
        Path file = Files.writeString(folder.resolve("trades.csv"), "time,symbol,price,size\n1741082406,'@ES,2,1\n");

        assertThat(Reading.of("", file).ticks).containsExactly("2025-03-04T10:00:06Z @ES 2 1");
    }

    private static void assertRefused(Path file) {
        assertThatThrownBy(() -> Reading.of("", file))
                .hasMessageContainingAll(file.toString(), "decompresses to more than 16777216 bytes", "--max-ratio");
    }

    /** One trade, and lines of blanks. */
    private static byte[] json(int megabytes) {
        return bytes(TRADE
                + (" ".repeat(MEGABYTE / 16) + "\n").repeat(16 * megabytes).replaceFirst(" ", "{}"));
    }

    private Path zip(byte[]... entries) throws IOException {
        Path file = folder.resolve("a.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (int index = 0; index < entries.length; index++) {
                zip.putNextEntry(new ZipEntry("abc" + index + ".jsonl"));
                zip.write(entries[index]);
            }
        }
        return file;
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(content);
        }
        return packed.toByteArray();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
