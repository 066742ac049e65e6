package dev.bourse.exchange.output;

import dev.bourse.exchange.session.SequencedExchange;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import org.agrona.DirectBuffer;

/** Applies the messages of a cluster's log to an exchange, like the cluster's service. Not thread-safe. */
public final class ClusterLogReader {
    private final SequencedExchange exchange;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder message = new SessionMessageHeaderDecoder();
    private final TimerEventDecoder timer = new TimerEventDecoder();

    /** Creates a reader for an exchange. */
    public ClusterLogReader(SequencedExchange exchange) {
        this.exchange = exchange;
    }

    /** Applies one message. Only messages with commands and timer events change the exchange. */
    public void onMessage(DirectBuffer buffer, int offset, int length) {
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
            default -> {}
        }
    }
}
