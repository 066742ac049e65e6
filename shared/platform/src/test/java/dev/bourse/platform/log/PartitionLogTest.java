package dev.bourse.platform.log;

import static dev.bourse.platform.log.AppendResult.Outcome.APPENDED;
import static dev.bourse.platform.log.AppendResult.Outcome.FENCED;
import static dev.bourse.platform.log.AppendResult.Outcome.FULL;
import static dev.bourse.platform.log.AppendResult.Outcome.OUT_OF_ORDER;
import static dev.bourse.platform.log.Overflow.DROP_OLDEST;
import static dev.bourse.platform.log.Overflow.REFUSE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** The log has each batch of a partition once and in order, from all of its owners, within its maximum size. */
class PartitionLogTest {
    private static final long EPOCH = 5;
    private static final long PLENTY = 1 << 20;

    private final PartitionLog log = new PartitionLog();

    @Test
    void anAppendThatIsRepeatedChangesNothing() {
        log.open(EPOCH);
        assertThat(log.append(EPOCH, entries(1, 3), PLENTY, REFUSE)).isEqualTo(result(APPENDED, 3));
        PartitionLog before = PartitionLog.of(log.toBytes());

        assertThat(log.append(EPOCH, entries(1, 3), PLENTY, REFUSE)).isEqualTo(result(APPENDED, 3));

        assertThat(log.toBytes()).isEqualTo(before.toBytes());
        assertThat(log.append(EPOCH, entries(2, 5), PLENTY, REFUSE)).isEqualTo(result(APPENDED, 5));
        assertThat(log.read(0, PLENTY)).isEqualTo(new LogSlice(1, 5, entries(1, 5)));
    }

    @Test
    void entriesAfterAGapAreRejected() {
        log.open(EPOCH);
        log.append(EPOCH, entries(1, 1), PLENTY, REFUSE);
        assertThat(log.append(EPOCH, entries(3, 4), PLENTY, REFUSE)).isEqualTo(result(OUT_OF_ORDER, 1));
    }

    @Test
    void anEmptyLogStartsAtTheSequenceOfItsWriter() {
        log.open(EPOCH);
        assertThat(log.append(EPOCH, entries(7, 8), PLENTY, REFUSE))
                .isEqualTo(new AppendResult(APPENDED, 8, bytes(7, 8)));
        assertThat(log.read(0, PLENTY)).isEqualTo(new LogSlice(7, 8, entries(7, 8)));
    }

    @Test
    void aLostLogContinuesAtTheSequenceOfItsWriter() {
        PartitionLog lost = new PartitionLog();

        assertThat(lost.append(EPOCH, entries(7, 8), PLENTY, REFUSE))
                .isEqualTo(new AppendResult(APPENDED, 8, bytes(7, 8)));

        assertThat(lost.read(0, PLENTY)).isEqualTo(new LogSlice(7, 8, entries(7, 8)));
        assertThat(lost.append(EPOCH, entries(10, 10), PLENTY, REFUSE))
                .isEqualTo(new AppendResult(OUT_OF_ORDER, 8, bytes(7, 8)));
        assertThat(lost.append(EPOCH - 1, entries(9, 9), PLENTY, REFUSE))
                .isEqualTo(new AppendResult(FENCED, 8, bytes(7, 8)));
    }

    @Test
    void entriesOfAnEarlierOwnerAreRejected() {
        log.open(EPOCH);
        log.append(EPOCH, entries(1, 2), PLENTY, REFUSE);
        log.open(EPOCH + 1);

        assertThat(log.append(EPOCH, entries(3, 3), PLENTY, REFUSE)).isEqualTo(result(FENCED, 2));
        log.mark(EPOCH, new LogMark(2, new byte[] {1}));
        log.open(EPOCH);

        assertThat(log.head()).isEqualTo(new LogHead(EPOCH + 1, 1, 2, bytes(1, 2), LogMark.NONE, note(2)));
        assertThat(log.append(EPOCH + 1, entries(3, 3), PLENTY, REFUSE)).isEqualTo(result(APPENDED, 3));
    }

    @Test
    void trimmedEntriesStayForSlowReadersUntilTheirRoomIsNeeded() {
        log.open(EPOCH);
        log.keepTrimmed(bytes(1, 2));
        log.append(EPOCH, entries(1, 4), PLENTY, REFUSE);
        log.mark(EPOCH, new LogMark(4, new byte[0]));

        log.trim(4);

        assertThat(log.read(0, PLENTY)).isEqualTo(new LogSlice(3, 4, entries(3, 4)));
        assertThat(log.append(EPOCH, entries(5, 5), bytes(1, 2), REFUSE).outcome())
                .isEqualTo(APPENDED);
        assertThat(log.read(0, PLENTY)).isEqualTo(new LogSlice(4, 5, entries(4, 5)));
    }

    @Test
    void aFullLogRejectsEntriesUntilItIsTrimmed() {
        log.open(EPOCH);
        long max = bytes(1, 2);
        assertThat(log.append(EPOCH, entries(1, 3), max, REFUSE)).isEqualTo(new AppendResult(FULL, 2, max));
        log.trim(1);
        assertThat(log.append(EPOCH, entries(3, 3), max, REFUSE))
                .as("there is no mark yet, so the next owner needs all entries")
                .isEqualTo(new AppendResult(FULL, 2, max));

        log.mark(EPOCH, new LogMark(1, new byte[0]));
        log.trim(2);

        assertThat(log.append(EPOCH, entries(3, 3), max, REFUSE).outcome()).isEqualTo(APPENDED);
        assertThat(log.read(0, PLENTY)).isEqualTo(new LogSlice(2, 3, entries(2, 3)));
        assertThat(log.read(0, PLENTY).missing(0)).isEqualTo(1);
        assertThat(log.read(1, PLENTY).missing(1)).isZero();
    }

    @Test
    void aLogThatKeepsTheNewestEntriesDropsTheOldest() {
        log.open(EPOCH);
        assertThat(log.append(EPOCH, entries(1, 5), bytes(3, 4), DROP_OLDEST).outcome())
                .isEqualTo(APPENDED);
        assertThat(log.read(0, PLENTY)).isEqualTo(new LogSlice(4, 5, entries(4, 5)));
    }

    @Test
    void aLogGrowsForAReaderThatIsBehindAndShrinksWhenItHasCaughtUp() {
        log.hold("web", 0);
        assertThat(appendAt(0, 1, 6).outcome()).isEqualTo(APPENDED);
        assertThat(log.head().first()).isEqualTo(1);

        log.hold("web", 6);
        appendAt(0, 7, 7);

        assertThat(log.read(0, PLENTY)).isEqualTo(new LogSlice(6, 7, entries(6, 7)));
    }

    @Test
    void aLogThatIsFullOfUnreadEntriesWaitsAMinuteForTheirReader() {
        log.hold("web", 0);
        appendAt(0, 1, 8);
        for (long second = 1; second < 60; second++) {
            assertThat(appendAt(second * 1_000, 9, 9).outcome()).isEqualTo(FULL);
        }

        assertThat(appendAt(60_000, 9, 10).outcome()).isEqualTo(APPENDED);
        assertThat(log.head().first())
                .as("nothing is kept for a reader with a gap")
                .isEqualTo(9);
    }

    @Test
    void aReaderLosesNothingBecauseTheWritersClockJumpsOrAnotherReaderEnds() {
        log.hold("web", 0);
        log.hold("other", 0);
        appendAt(0, 1, 8);

        log.hold("other", Long.MAX_VALUE);
        assertThat(appendAt(86_400_000, 9, 9).outcome()).isEqualTo(FULL);
        log.hold("web", Long.MAX_VALUE);
        assertThat(appendAt(86_400_000, 9, 9).outcome()).isEqualTo(APPENDED);
    }

    @Test
    void trimmedEntriesStayForAReaderButTheWriterNeverWaitsForThem() {
        log.hold("history", 0);
        log.append(EPOCH, entries(1, 4), bytes(1, 4), REFUSE);
        log.mark(EPOCH, new LogMark(4, new byte[0]));

        log.trim(4);
        assertThat(log.head().first()).isEqualTo(1);
        log.hold("history", 1);
        assertThat(log.head().first()).isEqualTo(2);

        assertThat(log.append(EPOCH, entries(5, 8), bytes(1, 4), REFUSE).outcome())
                .isEqualTo(APPENDED);
    }

    @Property
    void theHistoryLosesOnlyEntriesWhoseRoomIsNeededHoweverLongItIsAway(@ForAll long seed) {
        Random random = new Random(seed);
        PartitionLog ticks = new PartitionLog();
        int room = random.nextInt(100, 400);
        long stored = 0;
        ticks.hold("history", stored);
        for (long last = 1; last <= 600; last++) {
            ticks.elapse(EPOCH, last * 2_000);
            assertThat(ticks.append(EPOCH, entries(last, last), bytes(1, 1) * room, REFUSE)
                            .outcome())
                    .isEqualTo(APPENDED);
            ticks.mark(EPOCH, new LogMark(last, new byte[0]));
            ticks.trim(last);
            if (random.nextInt(300) == 0) {
                stored = random.nextLong(stored, last + 1);
                ticks.hold("history", stored);
            }
            assertThat(ticks.head().first()).isEqualTo(Math.max(stored, last - room) + 1);
        }
    }

    /** Appends to a log with room for two entries, and for eight unread ones. */
    private AppendResult appendAt(long millis, long first, long last) {
        log.elapse(EPOCH, millis);
        return log.append(EPOCH, entries(first, last), bytes(1, 8), Overflow.DROP_READ);
    }

    @Test
    void aReadReturnsUpToItsMaximumSizeButAtLeastOneEntry() {
        log.open(EPOCH);
        log.append(EPOCH, entries(1, 5), PLENTY, REFUSE);
        assertThat(log.read(1, bytes(2, 3))).isEqualTo(new LogSlice(1, 5, entries(2, 3)));
        assertThat(log.read(3, 1)).isEqualTo(new LogSlice(1, 5, entries(4, 4)));
        assertThat(log.read(5, PLENTY)).isEqualTo(new LogSlice(1, 5, List.of()));
    }

    @Test
    void aLogOfAnotherVersionOrWithMissingBytesIsRejected() {
        log.open(EPOCH);
        log.append(EPOCH, entries(1, 2), PLENTY, REFUSE);
        byte[] bytes = log.toBytes();
        assertThatThrownBy(() -> PartitionLog.of(Arrays.copyOf(bytes, bytes.length - 1)))
                .hasMessage("the snapshot of " + (bytes.length - 1) + " bytes is truncated in note");
        bytes[0] = 99;
        assertThatThrownBy(() -> PartitionLog.of(bytes)).hasMessageContaining("A newer release wrote it");
    }

    /** Two writers, the first of which is outdated. Answers are lost and calls are repeated. */
    @Property
    void readersGetOneStreamWithoutGaps(@ForAll long seed) {
        Random random = new Random(seed);
        PartitionLog moving = new PartitionLog();
        moving.open(1);
        List<Long> read = new ArrayList<>();
        long epoch = 1;
        long sent = 0;
        for (int step = 0; step < 300; step++) {
            switch (random.nextInt(7)) {
                case 0 -> moving.open(++epoch);
                case 1 ->
                    assertThat(moving.append(epoch - 1, entries(sent + 1, sent + 1), PLENTY, REFUSE)
                                    .outcome())
                            .isEqualTo(FENCED);
                case 2 -> moving.trim(read.size());
                case 3 -> moving.mark(epoch, new LogMark(random.nextLong(sent + 1), new byte[3]));
                case 4 -> moving = PartitionLog.of(moving.toBytes());
                case 5 -> {
                    LogSlice slice = moving.read(read.size(), 1 + random.nextInt(1_000));
                    assertThat(slice.missing(read.size())).isZero();
                    slice.entries().forEach(entry -> read.add(entry.sequence()));
                }
                default -> {
                    long first = Math.max(1, sent - random.nextInt(3));
                    long last = sent + random.nextInt(4);
                    sent = moving.append(epoch, entries(first, last), 3_000, REFUSE)
                            .last();
                }
            }
        }
        assertThat(read)
                .isEqualTo(LongStream.rangeClosed(1, read.size()).boxed().toList());
        assertThat(moving.head().bytes())
                .isEqualTo(bytes(moving.head().first(), moving.head().last()));
    }

    private static List<LogEntry> entries(long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(sequence -> new LogEntry(sequence, new byte[50], note(sequence)))
                .toList();
    }

    private static byte[] note(long sequence) {
        return new byte[] {(byte) sequence};
    }

    private static long bytes(long first, long last) {
        return entries(first, last).stream().mapToLong(LogEntry::bytes).sum();
    }

    private static AppendResult result(AppendResult.Outcome outcome, long last) {
        return new AppendResult(outcome, last, bytes(1, last));
    }
}
