package dev.bourse.history.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.bourse.history.table.HistoryTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {
    private static final String ROW = "1\tA\t1\t1.5\t2\t.\n";

    @TempDir
    Path folder;

    private HistoryFolder history;

    @BeforeEach
    void open() {
        history = new HistoryFolder(folder);
    }

    @Test
    void aSourceContinuesAfterItsLastRow() throws IOException {
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            assertEquals("", journal.position());
            journal.append(ROW, "17");
        }
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            assertEquals("17", journal.position());
        }
    }

    @Test
    void rowsWithoutTheirPositionAreRemovedAfterACrash() throws IOException {
        long complete;
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            journal.append(ROW, "17");
            complete = journal.bytes();
        }
        Path file = folder.resolve("journal/ticks/000000000001.tsv");
        // Longer than the part of the file that is read first.
        Files.writeString(file, ROW.repeat(10_000) + "\u00011", StandardOpenOption.APPEND);

        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            assertEquals("17", journal.position());
            assertEquals(complete, Files.size(file));
            journal.append(ROW, "18");
        }
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            assertEquals("18", journal.position());
        }
    }

    @Test
    void aSourceContinuesBeforeTheZerosThatAPowerCutHasLeft() throws IOException {
        long intact;
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            journal.append(ROW.repeat(10_000), "17");
            intact = journal.bytes();
            journal.append("1\tA" + "\0".repeat(4_096) + ROW, "18");
            journal.append(ROW, "19");
        }

        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            assertEquals("17", journal.position());
            assertEquals(intact, Files.size(folder.resolve("journal/ticks/000000000001.tsv")));
        }
    }

    @Test
    void aNewFileHasThePositionSoThatOlderOnesCanBeDeleted() throws IOException {
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            assertFalse(journal.roll(), "a file without rows stays");
            journal.append(ROW, "17");
            assertTrue(journal.roll());
        }
        Files.delete(folder.resolve("journal/ticks/000000000001.tsv"));

        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            assertEquals("17", journal.position());
            assertFalse(journal.roll());
        }
    }
}
