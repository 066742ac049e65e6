package dev.bourse.exchange.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.bourse.exchange.repair.TestFolder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        Path file = node.journalFile(0);
        List<NodeFiles.Segment> journal = List.of(new NodeFiles.Segment(file, 0).between(0, node.end()));

        assertThat(TestFolder.missedFlips(
                        Files.readAllBytes(file),
                        bytes -> catchIOException(() -> {
                                    Files.write(file, bytes, StandardOpenOption.WRITE);
                                    RecordedMessages.check(journal);
                                })
                                == null))
                .isEmpty();
    }

    @Test
    void theFirstFrameOfATermMustFollowThePreviousTerm() throws IOException {
        TestFolder node = new TestFolder(directory).commands(80).write();
        Path second = node.journalFile(TestFolder.FILE);
        List<NodeFiles.Segment> journal =
                List.of(new NodeFiles.Segment(node.journalFile(0), 0), new NodeFiles.Segment(second, TestFolder.FILE));
        assertThat(RecordedMessages.check(journal).termLength()).isEqualTo(TestFolder.FILE);

        TestFolder.flip(second, DataHeaderFlyweight.TERM_ID_FIELD_OFFSET, 1);

        assertThatThrownBy(() -> RecordedMessages.check(journal)).hasMessage(second + " is damaged at byte 0");
    }

    @Test
    void aLengthThatSwallowsLaterFramesIsNoIncompleteWrite() throws IOException {
        Path file = new TestFolder(directory).commands(3).write().journalFile(0);
        for (int bit = 13; bit < Integer.SIZE; bit++) {
            TestFolder.flip(file, bit / 8, 1 << bit % 8);
            assertThatThrownBy(() -> RecordedMessages.check(List.of(new NodeFiles.Segment(file, 0))))
                    .hasMessage(file + " is damaged at byte 0");
            TestFolder.flip(file, bit / 8, 1 << bit % 8);
        }
    }

    @Test
    void onlyAnOpenRecordingMayEndWithinAMessage() throws IOException {
        TestFolder node = new TestFolder(directory).firstFragment().write();
        NodeFiles.Segment open = new NodeFiles.Segment(node.journalFile(0), 0);

        open.check();
        assertThatThrownBy(open.between(0, node.end())::check).hasMessageEndingWith("is damaged at byte 1408");
    }

    private static RecordedMessages open(TestFolder node) throws IOException {
        return new RecordedMessages(List.of(new NodeFiles.Segment(node.write().journalFile(0), 0)), 0);
    }
}
