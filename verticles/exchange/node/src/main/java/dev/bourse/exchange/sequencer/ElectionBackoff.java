package dev.bourse.exchange.sequencer;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Doubles the election timeout after each ballot without a result, until the node has a leader again. The candidate and
 * the voter each force the term to the disk within that timeout, so with a fixed one a slow disk would let every ballot
 * fail. Runs on the thread of the consensus.
 */
final class ElectionBackoff {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionBackoff.class);
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ConsensusModule.Context context;
    private final long configuredNanos;
    private ElectionState last = ElectionState.INIT;

    ElectionBackoff(ConsensusModule.Context context) {
        this.context = context;
        configuredNanos = context.electionTimeoutNs();
    }

    /** Returns what the consensus module runs after each of its duty cycles. */
    static LongConsumer of(ConsensusModule.Context context) {
        ElectionBackoff backoff = new ElectionBackoff(context);
        return time ->
                backoff.onState(ElectionState.get(context.electionStateCounter().get()));
    }

    void onState(ElectionState state) {
        if (state == last) {
            return;
        }
        boolean wasCandidate = last == ElectionState.CANDIDATE_BALLOT;
        if (state == ElectionState.CLOSED) {
            context.electionTimeoutNs(configuredNanos);
        } else if (state == ElectionState.CANVASS && (wasCandidate || last == ElectionState.FOLLOWER_BALLOT)) {
            long nanos = context.electionTimeoutNs();
            context.electionTimeoutNs(Math.max(configuredNanos, Math.min(2 * nanos, MAX_NANOS)));
            if (wasCandidate) {
                LOG.info(
                        "node {} did not win a majority of votes within {} ms",
                        context.clusterMemberId(),
                        TimeUnit.NANOSECONDS.toMillis(nanos));
            }
        }
        last = state;
    }
}
