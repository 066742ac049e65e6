package dev.bourse.data.resume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.cluster.OldestVersion;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.partition.Partitions;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OldestVersion.class)
final class PartitionRecoveryTest {
    private static final Partitions PARTITIONS = new Partitions(4);
    private static final PartitionNote NOTE =
            new PartitionNote(1_700_000_000_000L, Map.of("file", new FeedPosition(Map.of("record", 7L))));
    /** As written by the first release. The logs of running clusters contain such bytes. */
    private static final String NOTE_2 =
            "020000018bcfe568000001000466696c65000000010006" + "7265636f7264" + "0000000000000007";

    private static final String MARK_2 = "020000000200000000000000000000000000000005";

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    private static LogEntry entry(long sequence, int[] instruments, long... sequences) {
        long[] zeros = new long[sequences.length];
        TickBatch batch =
                new TickBatch(new BatchHeader(1, 3, sequence, 0, 0, 0), instruments, sequences, zeros, zeros, zeros);
        return new LogEntry(sequence, BatchCodec.encode(batch), new byte[0]);
    }

    @Test
    void sequencesComeFromTheMarkAndTheBatchesAfterIt() {
        LogMark mark = new LogMark(10, new PartitionMark(new long[] {4, 9}).toBytes());
        PartitionRecovery recovery =
                new PartitionRecovery(PARTITIONS, new LogHead(3, 2, 12, 999, mark, NOTE.toBytes()));

        assertThat(recovery.complete()).isFalse();
        recovery.take(entry(10, new int[] {1}, 3));
        recovery.take(entry(11, new int[] {1, 5, 1}, 5, 10, 6));
        recovery.take(entry(12, new int[] {13}, 1));

        assertThat(recovery.complete()).isTrue();
        assertThat(recovery.sequences()).containsExactly(6, 10, 0, 1);
        assertThat(recovery.last()).isEqualTo(12);
        assertThat(recovery.watermark()).isEqualTo(NOTE.watermark());
        assertThat(recovery.position("file")).contains(new FeedPosition(Map.of("record", 7L)));
        assertThat(recovery.position("tcp")).isEmpty();
    }

    @Test
    void anEmptyLogStartsAtTheBeginning() {
        PartitionRecovery recovery =
                new PartitionRecovery(PARTITIONS, new LogHead(1, 1, 0, 0, LogMark.NONE, new byte[0]));

        assertThat(recovery.complete()).isTrue();
        assertThat(recovery.sequences()).isEmpty();
        assertThat(recovery.position("file")).isEmpty();
    }

    @Test
    void aLogWithoutAMarkIsReadFromItsFirstBatch() {
        PartitionRecovery recovery =
                new PartitionRecovery(PARTITIONS, new LogHead(3, 8, 9, 0, LogMark.NONE, NOTE.toBytes()));
        recovery.take(entry(8, new int[] {1}, 5));
        recovery.take(entry(9, new int[] {1}, 6));

        assertThat(recovery.complete()).isTrue();
        assertThat(recovery.sequences()).startsWith(6);
        assertThat(recovery.position("file")).contains(new FeedPosition(Map.of("record", 7L)));
    }

    @Test
    void aMissingBatchIsRejected() {
        PartitionRecovery recovery =
                new PartitionRecovery(PARTITIONS, new LogHead(3, 1, 9, 0, LogMark.NONE, NOTE.toBytes()));

        assertThatThrownBy(() -> recovery.take(entry(2, new int[] {1}, 1)))
                .hasMessage("the log has a gap: batch 2 follows batch 0");
    }

    @Test
    void version2IsReadAndNewerOnesAreRejected() {
        assertThat(PartitionNote.of(bytes(NOTE_2))).isEqualTo(NOTE);
        assertThat(HexFormat.of().formatHex(NOTE.toBytes())).isEqualTo("03" + NOTE_2.substring(2));
        assertThat(PartitionMark.of(bytes(MARK_2))).isEqualTo(new PartitionMark(new long[] {0, 5}));
        assertThat(HexFormat.of().formatHex(new PartitionMark(new long[] {0, 5}).toBytes()))
                .isEqualTo("03" + MARK_2.substring(2));

        assertThatThrownBy(() -> PartitionNote.of(new byte[] {99, 0})).hasMessageContaining("A newer release wrote it");
        assertThatThrownBy(() -> PartitionMark.of(new byte[] {99})).hasMessageContaining("A newer release wrote it");
        byte[] whole = bytes(NOTE_2);
        for (int length = 1; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> PartitionNote.of(cut)).hasMessageContaining("is truncated");
        }
        assertThatThrownBy(() -> PartitionMark.of(Arrays.copyOf(bytes(MARK_2), 12)))
                .hasMessage("the snapshot of 12 bytes is truncated in sequences");
    }

    @Test
    void aMarkIsDueAfterEnoughBatchesTimeOrBytes() {
        MarkSchedule schedule = new MarkSchedule(80_000);
        long start = 5_000_000_000L;

        assertThat(schedule.due(start, 1)).isTrue();
        for (int batch = 1; batch < 256; batch++) {
            assertThat(schedule.due(start, 1)).isFalse();
        }
        assertThat(schedule.due(start, 1)).isTrue();
        assertThat(schedule.due(start + 999_999_999, 1)).isFalse();
        assertThat(schedule.due(start + 1_000_000_000, 1)).isTrue();
        assertThat(schedule.due(start + 1_000_000_000, 9_999)).isFalse();
        assertThat(schedule.due(start + 1_000_000_000, 1)).isTrue();
    }
}
