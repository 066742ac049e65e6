package dev.bourse.chaos.outputs;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.ClusterAction;
import io.aeron.cluster.codecs.ClusterActionRequestEncoder;
import io.aeron.cluster.codecs.ClusterTimeUnit;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.codecs.TimerEventEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** An entry of the cluster's log. */
sealed interface ClusterEntry {
    /** The time of the log in microseconds. */
    long time();

    /** The bytes that Aeron would have in the journal. */
    DirectBuffer encode();

    /** The first entry of a leader. */
    record Term(long time, long term, int leader, int appVersion, int logSession) implements ClusterEntry {
        @Override
        public DirectBuffer encode() {
            UnsafeBuffer buffer = room(NewLeadershipTermEventEncoder.BLOCK_LENGTH);
            new NewLeadershipTermEventEncoder()
                    .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .leadershipTermId(term)
                    .timestamp(time)
                    .leaderMemberId(leader)
                    .logSessionId(logSession)
                    .timeUnit(ClusterTimeUnit.MICROS)
                    .appVersion(appVersion);
            return buffer;
        }
    }

    /** @param session the client's session, or -n for the n-th message of the service itself */
    record Offered(long time, long session, DirectBuffer content) implements ClusterEntry {
        @Override
        public DirectBuffer encode() {
            UnsafeBuffer buffer = room(SessionMessageHeaderEncoder.BLOCK_LENGTH + content.capacity());
            new SessionMessageHeaderEncoder()
                    .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .clusterSessionId(session)
                    .timestamp(time);
            buffer.putBytes(AeronCluster.SESSION_HEADER_LENGTH, content, 0, content.capacity());
            return buffer;
        }
    }

    /** A timer of the service has expired. */
    record Expired(long time, long timer) implements ClusterEntry {
        @Override
        public DirectBuffer encode() {
            UnsafeBuffer buffer = room(TimerEventEncoder.BLOCK_LENGTH);
            new TimerEventEncoder()
                    .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .correlationId(timer)
                    .timestamp(time);
            return buffer;
        }
    }

    /** All nodes take a snapshot here. */
    record SnapshotAction(long time) implements ClusterEntry {
        @Override
        public DirectBuffer encode() {
            UnsafeBuffer buffer = room(ClusterActionRequestEncoder.BLOCK_LENGTH);
            new ClusterActionRequestEncoder()
                    .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .timestamp(time)
                    .action(ClusterAction.SNAPSHOT);
            return buffer;
        }
    }

    /** Copies a part of a buffer. Copies with the same bytes are equal. */
    static UnsafeBuffer copy(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return new UnsafeBuffer(bytes);
    }

    private static UnsafeBuffer room(int length) {
        return new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + length]);
    }
}
