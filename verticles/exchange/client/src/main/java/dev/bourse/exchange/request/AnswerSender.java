package dev.bourse.exchange.request;

import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.exchange.client.ExchangeAnswer;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.state.ExchangeTransfer;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends answers to requests over the connection from which the requests are read. Used by the thread that reads, except
 * for the outcomes.
 */
final class AnswerSender implements Function<ExchangeConnection, AutoCloseable> {
    private static final Logger LOG = LoggerFactory.getLogger(AnswerSender.class);
    private static final int QUEUE_BYTES = 1 << 16;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private @Nullable ExchangeClient client;

    @Override
    public AutoCloseable apply(ExchangeConnection connection) {
        ExchangeClient opened =
                ExchangeClient.start(connection.aeron(), connection.client(), QUEUE_BYTES, new Outcomes());
        client = opened;
        return () -> {
            client = null;
            opened.close();
        };
    }

    /** Sends the answer to a request. Returns false if there is no connection, or too many commands wait. */
    boolean send(ServiceRequest request, Provider.Answer answer) {
        ExchangeClient current = client;
        return current != null && current.isConnected() && current.send(buffer, 0, write(request, answer));
    }

    private int write(ServiceRequest request, Provider.Answer answer) {
        return switch (request) {
            case ServiceRequest.Payment payment -> {
                ExchangeTransfer transfer = payment.transfer();
                yield writer.changeTransfer(
                        request.id(),
                        new TransferKey(transfer.account(), transfer.id(), transfer.reference()),
                        answer.accepted() ? TransferState.PAID : TransferState.REFUSED,
                        answer.reason());
            }
            case ServiceRequest.IdentityCheck check ->
                writer.answerCheck(
                        request.id(), check.account(), answer.accepted() ? Kyc.VERIFIED : Kyc.REJECTED, check.id());
        };
    }

    /** Logs the outcomes. The outputs show whether an answer must be sent again. */
    private static final class Outcomes implements AnswerListener {
        private final MessageText text = new MessageText();

        @Override
        public void onAnswer(long correlationId, ExchangeAnswer answer) {
            answer.forEach((buffer, offset, length) -> {
                if (LOG.isDebugEnabled()) {
                    LOG.debug("answer to request {}: {}", correlationId, text.text(buffer, offset));
                }
            });
        }

        @Override
        public void onUnknown(long correlationId, String why) {
            LOG.warn("the outcome of the answer to request {} is unknown, it is sent again: {}", correlationId, why);
        }
    }
}
