package dev.bourse.classification.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.classification.checkpoint.ClassificationCheckpoint.EngineIdentity;
import dev.bourse.classification.partition.ClassificationPartition;
import dev.bourse.platform.cluster.OldestVersion;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The formats of checkpoints and of the progress of signals. */
@ExtendWith(OldestVersion.class)
class ClassificationCheckpointTest {
    private static final int NOT_EVALUATED = ClassificationPartition.NOT_EVALUATED;
    private static final EngineIdentity RANGE = new EngineIdentity("range", "1", "aa");
    private static final EngineIdentity GATE = new EngineIdentity("gate", "2", "bb");
    private static final ClassificationCheckpoint CHECKPOINT = new ClassificationCheckpoint(
            1_700_000_000_000L,
            List.of(RANGE, GATE),
            new TreeMap<>(Map.of(3, new int[] {2, -1}, 67, new int[] {0, 1})),
            0x1234);

    /** A checkpoint without the last batch of signals: magic number, version, watermark, engines, classes. */
    private static final String WITHOUT_SIGNALS = "424f434c" + "00000003" + "0000018bcfe56800" + "00000002"
            + "0000000572616e6765" + "0000000131" + "000000026161"
            + "0000000467617465" + "0000000132" + "000000026262"
            + "00000002"
            + "00000003" + "00000002" + "ffffffff"
            + "00000043" + "00000000" + "00000001";

    private static final String SIGNALS = "0000000000001234";

    @Test
    void aCheckpointWithoutTheLastBatchOfSignalsIsRead() {
        assertReadAs(WITHOUT_SIGNALS, 0);
    }

    @Test
    void theLastBatchOfSignalsIsTheLastField() {
        assertThat(HexFormat.of().formatHex(CHECKPOINT.bytes())).isEqualTo(WITHOUT_SIGNALS + SIGNALS);
        assertReadAs(WITHOUT_SIGNALS + SIGNALS, 0x1234);
    }

    private static void assertReadAs(String bytes, long signals) {
        ClassificationCheckpoint read =
                ClassificationCheckpoint.of(HexFormat.of().parseHex(bytes));
        assertThat(List.of(read.watermark(), read.engines(), words(read.classes()), read.signals()))
                .isEqualTo(List.of(CHECKPOINT.watermark(), CHECKPOINT.engines(), words(CHECKPOINT.classes()), signals));
    }

    @Test
    void aChangedEngineHasNoClassesAndTheOthersKeepTheirs() {
        EngineIdentity changed = new EngineIdentity("range", "1", "cc");
        assertThat(words(CHECKPOINT.classesFor(List.of(GATE, changed))))
                .isEqualTo(Map.of(3, List.of(-1, NOT_EVALUATED), 67, List.of(1, NOT_EVALUATED)));
    }

    @Test
    void joinedClassesMarkInstrumentsThatOneGroupOfEnginesHasNotEvaluated() {
        Map<Integer, int[]> joined = ClassificationCheckpoint.join(
                Map.of(1, new int[] {5}, 2, new int[] {6}), 1, Map.of(2, new int[] {7, 8}, 3, new int[] {9, 10}), 2);
        assertThat(words(joined))
                .isEqualTo(Map.of(
                        1,
                        List.of(5, NOT_EVALUATED, NOT_EVALUATED),
                        2,
                        List.of(6, 7, 8),
                        3,
                        List.of(NOT_EVALUATED, 9, 10)));
    }

    @Test
    void otherVersionsAndDamagedBytesAreRejected() {
        byte[] later = CHECKPOINT.bytes();
        later[7] = 99;
        assertThatThrownBy(() -> ClassificationCheckpoint.of(later)).hasMessageContaining("A newer release wrote it");
        byte[] cut = Arrays.copyOf(CHECKPOINT.bytes(), 40);
        assertThatThrownBy(() -> ClassificationCheckpoint.of(cut))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("the snapshot of 40 bytes is truncated");
        assertThatThrownBy(() -> ClassificationCheckpoint.of(new byte[16]))
                .hasMessageStartingWith("the magic number of a checkpoint of classes is ");
    }

    @Test
    void theProgressOfSignalsIsReadAsItWasWritten() {
        SignalProgress progress = new SignalProgress(7, 3);
        assertThat(SignalProgress.of(progress.bytes())).isEqualTo(progress);
        assertThat(SignalProgress.of(HexFormat.of().parseHex("0200000000000000070000000000000003")))
                .isEqualTo(progress);
        assertThat(SignalProgress.of(new byte[0])).isEqualTo(SignalProgress.NONE);
        assertThatThrownBy(() -> SignalProgress.of(new byte[] {99, 0}))
                .hasMessageContaining("A newer release wrote it");
        assertThatThrownBy(() -> SignalProgress.of(new byte[] {2, 0}))
                .hasMessage("the snapshot of 2 bytes is truncated in cheap");
    }

    private static Map<Integer, List<Integer>> words(Map<Integer, int[]> classes) {
        return classes.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> Arrays.stream(entry.getValue()).boxed().toList()));
    }
}
