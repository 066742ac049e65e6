package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ElectionBackoffTest {
    @Test
    void eachBallotWithoutAResultDoublesTheTimeoutUpToALimit() {
        assertThat(millisAfter(
                        600,
                        ElectionState.CANVASS,
                        ElectionState.CANDIDATE_BALLOT,
                        ElectionState.CANVASS,
                        ElectionState.CANVASS,
                        ElectionState.FOLLOWER_BALLOT,
                        ElectionState.CANVASS))
                .containsExactly(600L, 600L, 1_200L, 1_200L, 1_200L, 2_000L);
    }

    @Test
    void theNextElectionBeginsWithTheConfiguredTimeout() {
        assertThat(millisAfter(100, ElectionState.FOLLOWER_BALLOT, ElectionState.CANVASS, ElectionState.CLOSED))
                .containsExactly(100L, 200L, 100L);
    }

    @Test
    void aTimeoutAboveTheLimitIsNotShortened() {
        assertThat(millisAfter(5_000, ElectionState.CANDIDATE_BALLOT, ElectionState.CANVASS))
                .containsExactly(5_000L, 5_000L);
    }

    private static List<Long> millisAfter(long configuredMillis, ElectionState... states) {
        ConsensusModule.Context context =
                new ConsensusModule.Context().electionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(configuredMillis));
        ElectionBackoff backoff = new ElectionBackoff(context);
        return Stream.of(states)
                .map(state -> {
                    backoff.onState(state);
                    return TimeUnit.NANOSECONDS.toMillis(context.electionTimeoutNs());
                })
                .toList();
    }
}
