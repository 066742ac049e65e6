package dev.bourse.exchange.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.bourse.exchange.repair.TestFolder;
import dev.bourse.exchange.state.Timelines;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordedMessagesTest {
    @TempDir
    Path directory;

    @Test
    void theFragmentsThatALeaderLeftAtItsDeathAreNoMessage() throws IOException {
        TestFolder node = new TestFolder(directory).commands(1).firstFragment().termEvent();

        try (RecordedMessages messages = open(node)) {
            assertThat(messages.next()).isTrue();
            assertThat(messages.next()).isTrue();
            assertThat(new MessageHeaderDecoder().wrap(messages.message(), 0).templateId())
                    .isEqualTo(NewLeadershipTermEventDecoder.TEMPLATE_ID);
            assertThat(messages.next()).isFalse();
        }
    }

    @Test
    void aMessageWithoutAnEndIsDamageIfNoNewLeaderFollows() throws IOException {
        TestFolder node = new TestFolder(directory).firstFragment().commands(1);

        try (RecordedMessages messages = open(node)) {
            assertThatThrownBy(messages::next).hasMessageEndingWith("is damaged at byte 1408");
        }
    }

    @Test
    void findsEachFlippedBitThatANodeWouldRefuse() throws IOException {
        TestFolder node = new TestFolder(directory).commands(8).write();

        assertThat(missedFlips(committed(node).journal())).isEmpty();
    }

    @Test
    void findsEachFlippedBitInAFileWithOneFrame() throws IOException {
        TestFolder node = new TestFolder(directory).commands(1).write();
        Path archive = directory.resolve("backup");
        JournalArchive.in(archive).add(committed(node));

        assertThat(missedFlips(committed(node).journal())).isEmpty();
        assertThat(missedFlips(ArchiveContents.read(archive).journal())).isEmpty();
    }

    @Test
    void aReaderThatBeginsWithinATermNeedsTheBeginFlag() throws IOException {
        TestFolder node = new TestFolder(directory).commands(1);
        long from = node.end();
        node.commands(2).write();

        TestFolder.flip(
                node.journalFile(0), from + DataHeaderFlyweight.FLAGS_FIELD_OFFSET, DataHeaderFlyweight.BEGIN_FLAG);

        try (RecordedMessages messages = new RecordedMessages(files(), from)) {
            assertThatThrownBy(messages::next).hasMessageEndingWith("is damaged at byte " + from);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, DataHeaderFlyweight.TERM_ID_FIELD_OFFSET})
    void damageInTheFirstFrameOfAFileIsReportedAtThatFrame(int field) throws IOException {
        new TestFolder(directory).commands(80).write();
        List<NodeFiles.Segment> journal = files();
        assertThat(RecordedMessages.check(journal).termLength()).isEqualTo(TestFolder.FILE);

        for (NodeFiles.Segment part : journal.reversed()) {
            TestFolder.flip(part.file(), field, 1);

            assertThatThrownBy(() -> RecordedMessages.check(journal)).hasMessage(part.file() + " is damaged at byte 0");
            assertThatThrownBy(part::check).hasMessage(part.file() + " is damaged at byte 0");
        }
    }

    @Test
    void anArchivedSnapshotMustHaveItsChecksumBecauseNothingElseKnowsItsTerm() throws IOException {
        TestFolder node = new TestFolder(directory).commands(1).snapshot().write();
        Path archive = directory.resolve("backup");
        ArchiveContents stored = JournalArchive.in(archive).add(committed(node));
        assertThat(ArchiveContents.read(archive)).isEqualTo(stored);
        List<NodeFiles.Segment> snapshot = stored.snapshots().getFirst().files();

        TestFolder.flip(snapshot.getFirst().file(), DataHeaderFlyweight.TERM_ID_FIELD_OFFSET, 1);

        assertThatThrownBy(() -> RecordedMessages.check(snapshot))
                .hasMessage(snapshot.getFirst().file() + " is damaged: checksum mismatch");
    }

    @Test
    void aLengthThatSwallowsLaterFramesIsNoIncompleteWrite() throws IOException {
        Path file = new TestFolder(directory).commands(3).write().journalFile(0);
        for (int bit = 13; bit < Integer.SIZE; bit++) {
            TestFolder.flip(file, bit / 8, 1 << bit % 8);
            assertThatThrownBy(() -> RecordedMessages.check(files())).hasMessage(file + " is damaged at byte 0");
            TestFolder.flip(file, bit / 8, 1 << bit % 8);
        }
    }

    @Test
    void onlyAnOpenRecordingMayEndWithinAMessage() throws IOException {
        TestFolder node = new TestFolder(directory).firstFragment().write();
        NodeFiles.Segment open = files().getFirst();

        open.check();
        assertThatThrownBy(open.between(0, node.end())::check).hasMessageEndingWith("is damaged at byte 1408");
    }

    private RecordedMessages open(TestFolder node) throws IOException {
        node.write();
        return new RecordedMessages(files(), 0);
    }

    /** The files of the journal, without an end. */
    private List<NodeFiles.Segment> files() throws IOException {
        return NodeFiles.segments(directory, TestFolder.JOURNAL);
    }

    private ArchiveContents committed(TestFolder node) throws IOException {
        return NodeFiles.contents(directory, JournalHead.NONE.at(Timelines.NONE, node.end(), 0));
    }

    private static List<String> missedFlips(List<NodeFiles.Segment> journal) throws IOException {
        Path file = journal.getFirst().file();
        return TestFolder.missedFlips(
                Arrays.copyOf(
                        Files.readAllBytes(file), (int) journal.getFirst().end() + DataHeaderFlyweight.HEADER_LENGTH),
                bytes -> catchIOException(() -> {
                            Files.write(file, bytes, StandardOpenOption.WRITE);
                            RecordedMessages.check(journal);
                        })
                        == null);
    }
}
