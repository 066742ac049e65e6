package dev.bourse.market.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.nio.ByteOrder;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SinceTest {
    private static final int LATER = 1_000;

    record Before(long price, String name) {}

    record Part(BigInteger sum, DayOfWeek day, List<Long> fees, Map<String, Long> limits) {}

    record After(
            long price,
            @Since(LATER) int count,
            String name,
            @Since(LATER) Part part) {}

    sealed interface Event {}

    @Since(LATER)
    record Added(long id) implements Event {}

    record Filled(long id) implements Event {}

    @Test
    void aLaterComponentIsNeitherSavedNorLoadedInAnEarlierVersion() {
        Part full = new Part(BigInteger.TEN, DayOfWeek.FRIDAY, List.of(1L), Map.of("a", 1L));
        byte[] old = ByteSnapshot.save("it", new Before(5, "x"));

        assertThat(ByteSnapshot.save("it", new After(5, 9, "x", full))).isEqualTo(old);
        assertThat(ByteSnapshot.load("it", After.class, old))
                .isEqualTo(new After(5, 0, "x", new Part(BigInteger.ZERO, DayOfWeek.MONDAY, List.of(), Map.of())));
    }

    @Test
    void aLaterKindDoesNotMoveTheEarlierOnes() {
        ByteSnapshot out = ByteSnapshot.saving(ByteOrder.BIG_ENDIAN);
        out.value("event", Event.class, new Filled(7));

        assertThat(ByteSnapshot.loading(out.toByteArray(), ByteOrder.BIG_ENDIAN).integer("kind", -1))
                .isZero();
        assertThatThrownBy(() -> out.value("event", Event.class, new Added(7)))
                .hasMessage("event is a Added before its version");
    }

    @Test
    void dataOfANewerReleaseIsRefusedAndNotTakenForDamaged() {
        byte[] newer = ByteSnapshot.save("the mark", new Before(5, "x"));
        newer[0] = (byte) (DataVersion.NEWEST + 1);

        assertThatThrownBy(() -> ByteSnapshot.load("the mark", Before.class, newer))
                .isInstanceOf(VersionException.class)
                .hasMessageStartingWith("the mark has version " + newer[0])
                .hasMessageEndingWith("A newer release wrote it. Start that release");
    }
}
