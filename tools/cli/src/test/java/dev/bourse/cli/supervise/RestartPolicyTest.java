package dev.bourse.cli.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** Ended processes are restarted after an increasing pause, but not forever. */
class RestartPolicyTest {
    private static final RestartPolicy.Limits LIMITS = new RestartPolicy.Limits(100, 1_000, 6, 10_000);

    @Test
    void eachFailureDoublesThePauseUntilThereAreTooMany() {
        RestartPolicy policy = new RestartPolicy(LIMITS, new Random(1));

        for (long longest : List.of(100L, 200L, 400L, 800L, 1_000L)) {
            assertThat(policy.died(0).orElseThrow()).isBetween(longest / 2, longest);
        }
        assertThat(policy.died(0)).isEmpty();
    }

    @Test
    void oldFailuresDoNotCount() {
        RestartPolicy policy = new RestartPolicy(LIMITS, new Random(1));
        for (long now = 0; now < 5; now++) {
            policy.died(now);
        }

        assertThat(policy.died(10_004).orElseThrow()).isBetween(50L, 100L);
        assertThat(policy.deaths()).isEqualTo(1);
    }

    @Property
    void thePauseIsWithinTheJitterAndRareFailuresAlwaysLeadToARestart(
            @ForAll @Size(min = 1, max = 50) List<@LongRange(min = 2_000, max = 50_000) Long> lives,
            @ForAll long seed) {
        RestartPolicy policy = new RestartPolicy(LIMITS, new Random(seed));
        long now = 0;
        for (long life : lives) {
            now += life;
            assertThat(policy.died(now)).isPresent();
            assertThat(policy.deaths()).isBetween(1, 5);
        }
        long doubled = Math.min(1_000, 100L << (policy.deaths() - 1));
        RestartPolicy same = new RestartPolicy(LIMITS, new Random(seed));
        for (int death = 1; death < policy.deaths(); death++) {
            same.died(0);
        }
        assertThat(same.died(0).orElseThrow()).isBetween(doubled / 2, doubled);
    }
}
