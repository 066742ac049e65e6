package dev.bourse.exchange.output;

import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.market.snapshot.VersionException;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Applies the messages of a cluster's log to an exchange, like the cluster's service. Not thread-safe. */
public final class ClusterLogReader {
    private static final int TIMELINE_BITS = 9;

    private final SequencedExchange exchange;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder message = new SessionMessageHeaderDecoder();
    private final TimerEventDecoder timer = new TimerEventDecoder();
    private final NewLeadershipTermEventDecoder term = new NewLeadershipTermEventDecoder();
    private @Nullable RuntimeException failure;

    /** Creates a reader for an exchange. */
    public ClusterLogReader(SequencedExchange exchange) {
        this.exchange = exchange;
    }

    /**
     * Returns what a leader writes into the first event of its term. That has one field which the application chooses,
     * and Aeron compares only its bits above the low 16. The low 9 carry the timeline, the next 7 the leader's version.
     */
    public static int termField(int timeline, int version) {
        return (version << TIMELINE_BITS) | timeline;
    }

    /** Applies the first event of a term, with its {@link #termField}. */
    public static void beginTerm(SequencedExchange exchange, int appVersion, long random, long timestampMicros) {
        int field = appVersion & 0xFFFF;
        exchange.beginTerm(field & ((1 << TIMELINE_BITS) - 1), field >>> TIMELINE_BITS, random, timestampMicros);
    }

    /**
     * Throws again what {@link #onMessage} has thrown. A caller that polls Aeron needs this, because Aeron swallows the
     * exceptions of a handler.
     */
    public void requireApplied() {
        if (failure != null) {
            throw failure;
        }
    }

    /**
     * Applies one message. Only messages with commands, timer events and new terms change the exchange. After a
     * failure, it applies nothing more.
     *
     * @throws DivergenceException if this build gives other outputs than the journal has recorded
     * @throws VersionException if the journal goes on in a version that this build does not know
     */
    public void onMessage(DirectBuffer buffer, int offset, int length) {
        try {
            if (failure == null) {
                apply(buffer, offset, length);
            }
        } catch (DivergenceException | VersionException stopped) {
            failure = stopped;
            throw stopped;
        }
    }

    private void apply(DirectBuffer buffer, int offset, int length) {
        header.wrap(buffer, offset);
        switch (header.templateId()) {
            case SessionMessageHeaderDecoder.TEMPLATE_ID -> {
                message.wrapAndApplyHeader(buffer, offset, header);
                exchange.apply(
                        buffer,
                        offset + AeronCluster.SESSION_HEADER_LENGTH,
                        length - AeronCluster.SESSION_HEADER_LENGTH,
                        message.clusterSessionId(),
                        message.timestamp());
            }
            case TimerEventDecoder.TEMPLATE_ID ->
                exchange.passTime(
                        timer.wrapAndApplyHeader(buffer, offset, header).timestamp());
            case NewLeadershipTermEventDecoder.TEMPLATE_ID -> {
                term.wrapAndApplyHeader(buffer, offset, header);
                beginTerm(exchange, term.appVersion(), term.logSessionId(), term.timestamp());
            }
            default -> {}
        }
    }
}
