package dev.bourse.data.resume;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class PublishWindowTest {
    private static final long AFTER = 40;

    private final PublishWindow window = new PublishWindow(AFTER, 2);

    @Test
    void batchesArePublishedAfterAReceiverHasAttached() {
        assertThat(List.of(window.appended(1), window.appended(1), window.attached(AFTER), window.appended(1)))
                .containsExactly(false, false, true, false);
    }

    @Test
    void batchesAboveTheWindowAreInTheLogOnly() {
        window.attached(AFTER);

        assertThat(List.of(window.appended(1), window.appended(1), window.appended(1), window.appended(1)))
                .containsExactly(true, true, false, false);
        assertThat(window.inFlight()).isEqualTo(2);
        assertThat(List.of(window.acknowledged(AFTER + 1), window.acknowledged(AFTER + 2)))
                .containsExactly(true, false);
        assertThat(window.newest()).isEqualTo(AFTER + 4);
    }

    @Test
    void aReceiverThatIsUpToDateGetsEachBatchOnce() {
        window.attached(AFTER);
        window.appended(1);

        assertThat(List.of(window.acknowledged(AFTER + 1), window.appended(1), window.attached(AFTER + 2)))
                .containsExactly(false, true, false);
    }

    @Test
    void lostBatchesNeedNoAcknowledgement() {
        PublishWindow recovered = new PublishWindow(1_000, 1_000, 2);
        recovered.attached(AFTER);

        assertThat(List.of(recovered.appended(1), recovered.appended(1), recovered.appended(1)))
                .containsExactly(true, true, false);
        assertThat(recovered.acknowledged(1_001)).isTrue();
    }

    @Test
    void theWindowAlsoLimitsTheNumberOfTicks() {
        PublishWindow wide = new PublishWindow(AFTER, 64);
        wide.attached(AFTER);

        assertThat(List.of(wide.appended(PublishWindow.MAX_ROWS - 1), wide.appended(8_192), wide.appended(1)))
                .containsExactly(true, true, false);
        assertThat(List.of(wide.acknowledged(AFTER + 1), wide.acknowledged(AFTER + 3), wide.appended(1)))
                .containsExactly(true, false, true);
    }

    /** The receiver reads batches that were not published from the log. */
    @Property
    void theReceiverAlwaysLearnsOfTheNewestBatch(@ForAll List<@IntRange(min = 0, max = 3) Integer> steps) {
        PublishWindow any = new PublishWindow(AFTER, 2);
        long known = AFTER;
        long processed = AFTER;
        any.attached(AFTER);
        for (int step : steps) {
            boolean published = false;
            if (step < 3) {
                published = any.appended(step == 2 ? PublishWindow.MAX_ROWS : 1);
            } else if (processed < known) {
                processed++;
                published = any.acknowledged(processed);
            }
            known = published ? any.newest() : known;
        }
        while (processed < known) {
            processed++;
            known = any.acknowledged(processed) ? any.newest() : known;
        }
        assertThat(known).isEqualTo(any.newest());
        assertThat(any.inFlight()).isZero();
    }
}
