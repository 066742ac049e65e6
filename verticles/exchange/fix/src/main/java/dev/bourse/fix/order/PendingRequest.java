package dev.bourse.fix.order;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.session.CommandStreams;
import dev.bourse.exchange.session.Messages;
import dev.bourse.fix.message.FixBody;
import dev.bourse.market.snapshot.Since;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A request of the client, until an output answers it.
 *
 * @param originalId the OrigClOrdID, empty if there is none. The new orders of a list have a key of that list
 * @param order the order. For a mass cancel, its account and its instrument or 0
 * @param command for the exchange. Its correlation id has its number in the session's stream
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record PendingRequest(
        Kind kind,
        long receivedMillis,
        String clientId,
        String originalId,
        OrderIdentity order,
        byte[] command,
        @Since(3) EchoedFields echoed) {
    /** What the client asks for. */
    enum Kind {
        NEW,
        DRY_RUN,
        REPLACE,
        CANCEL,
        /** At once, or by the dead man's switch. */
        MASS_CANCEL,
        /** A placeholder that only uses up its number in the command stream, and gets no report. */
        VOID
    }

    /** A request that the exchange always rejects. */
    static PendingRequest voided(long correlationId) {
        byte[] bytes = new byte[CommandWriter.LONGEST];
        int length = new CommandWriter(new UnsafeBuffer(bytes)).cancelOrder(correlationId, 0, 0);
        return new PendingRequest(
                Kind.VOID,
                0,
                "",
                "",
                new OrderIdentity(0, 0, false, "", false),
                Arrays.copyOf(bytes, length),
                EchoedFields.NONE);
    }

    long correlationId() {
        return Messages.correlationOfCommand(new UnsafeBuffer(command), 0, command.length);
    }

    int number() {
        return CommandStreams.numberOf(correlationId());
    }

    /** Whether both requests are orders of one NewOrderList. */
    boolean isListedWith(PendingRequest other) {
        return isListed() && other.isListed() && originalId.equals(other.originalId);
    }

    boolean isListed() {
        return isOrder() && !originalId.isEmpty();
    }

    boolean isOrder() {
        return kind == Kind.NEW || kind == Kind.DRY_RUN;
    }

    /** The command, or a void one with the same number if the request is too old. The exchange applies one of them. */
    byte[] commandUnlessBefore(long oldestMillis) {
        return kind != Kind.CANCEL && receivedMillis < oldestMillis
                ? voided(correlationId()).command()
                : command;
    }

    /** Whether the exchange has rejected a void command in place of this one. */
    boolean wasVoided(RejectedDecoder event) {
        return event.commandTemplateId() != Messages.templateId(new UnsafeBuffer(command), 0);
    }

    /** The order of a request that {@link #isOrder}. */
    NewOrder placed() {
        return NewOrder.ofCommand(command);
    }

    /** Begins an ExecutionReport. */
    FixBody report() {
        return echoed.report(order.account());
    }
}
