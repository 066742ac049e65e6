package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The two files that LOBSTER has for a stock and a day. */
final class LobsterFilesTest {
    private static final String NAME = "ACME_2025-03-04_34200000_57600000_";
    private static final String MESSAGES = """
        34200.5,1,11,100,832500,-1
        34201.000000001,4,11,40,832500,-1
        34202.25,5,0,7,832450,1
        34203,7,0,0,-1,-1
        34204.10000000000582,6,-1,500,832000,-1
        """;
    private static final String BOOK = "832500,100,-9999999999,0\n" + "832500,60,-9999999999,0\n".repeat(4);
    private static final List<String> TICKS = List.of(
            "2025-03-04T14:30:00.500Z ACME 0 0 bid",
            "2025-03-04T14:30:00.500Z ACME 83.25 100 ask",
            "2025-03-04T14:30:01Z ACME 83.25 40 buy",
            "2025-03-04T14:30:01Z ACME 0 0 bid",
            "2025-03-04T14:30:01Z ACME 83.25 60 ask",
            "2025-03-04T14:30:02.250Z ACME 83.245 7 sell",
            "2025-03-04T14:30:04.100Z ACME 83.2 500");

    @TempDir
    private Path folder;

    @Test
    void executionsAreTradesAndEachIsFollowedByTheQuoteThatItLeaves() throws IOException {
        assertThat(read(MESSAGES, BOOK).ticks).isEqualTo(TICKS);
        assertThat(Reading.of("", folder).ticks).isEqualTo(TICKS);
    }

    @Test
    void anArchiveIsReadAsItWasDownloaded() throws IOException {
        Path archive = folder.resolve("sample.zip");
        Map<String, String> entries =
                Map.of(NAME + "message_1.csv", MESSAGES, NAME + "orderbook_1.csv", BOOK, "LOBSTER_ReadMe.txt", "Hello");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry("data/" + entry.getKey()));
                zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }

        assertThat(Reading.of("", archive).ticks).isEqualTo(TICKS);
    }

    @Test
    void messagesAloneGiveTheTradesAndMayHaveAHeader() throws IOException {
        Path file =
                Files.writeString(folder.resolve("ACME.csv"), "Time,Type,OrderID,Size,Price,Direction\n" + MESSAGES);

        assertThat(Reading.of("--date 2025-03-04", file).ticks)
                .containsExactly(TICKS.get(2), TICKS.get(5), TICKS.get(6));
        assertThatThrownBy(() -> Reading.of("", file)).hasMessageContaining("Set --date");
    }

    @Test
    void anOrderbookFileAloneIsRefusedSinceItHasNoTimes() throws IOException {
        Path file = Files.writeString(folder.resolve(NAME + "orderbook_1.csv"), BOOK);

        assertThatThrownBy(() -> Reading.of("", file)).hasMessageContaining("needs " + NAME + "message_1.csv");
    }

    @Test
    void damageIsRefusedWithItsLineAndReason() {
        assertRefused(MESSAGES.replace(",5,0,7,", ",9,0,7,"), BOOK, "line 3: the type must be from 1 to 7, but is '9'");
        assertRefused(MESSAGES + "34205,1,12", BOOK + BOOK, "line 6: a message must have 6 values, but has 3");
        assertRefused(MESSAGES.replace("34203", "86400"), BOOK, "line 4: the time must be in seconds");
        assertRefused(MESSAGES, BOOK + BOOK, "line 6: the orderbook file has more lines");
        assertRefused(MESSAGES, BOOK.substring(0, 25), "line 2: the orderbook file has fewer lines");
        assertRefused(MESSAGES, BOOK.replace(",60,", ",x,"), "the orderbook file, line 2: the size must be");
    }

    private void assertRefused(String messages, String book, String reason) {
        assertThatThrownBy(() -> read(messages, book))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(NAME + "message_1.csv: " + reason);
    }

    private Reading read(String messages, String book) throws IOException {
        Files.writeString(folder.resolve(NAME + "orderbook_1.csv"), book);
        return Reading.of("", Files.writeString(folder.resolve(NAME + "message_1.csv"), messages));
    }
}
