package dev.bourse.gateway.order;

import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

/**
 * The committed answer of the exchange to a command.
 *
 * @param commandNumber the exchange's number of the command
 * @param firstOutput number of the first output
 * @param outputs number of outputs that the command caused
 * @param messages the outputs as SBE messages with headers, one after another
 * @param complete whether the messages have all outputs. Otherwise they have the first ones and the last two, not
 *     counting side effects such as the changes of exits
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record CommittedAnswer(long commandNumber, long firstOutput, int outputs, byte[] messages, boolean complete) {
    /** Number of the last output. If there is no output, the number before the first one. */
    public long lastOutput() {
        return firstOutput + outputs - 1;
    }

    /** Decodes the last output of a kind, as in {@code answer.lastOf(RejectedDecoder::new)}. */
    public <D extends MessageDecoderFlyweight> D lastOf(Supplier<D> kind) {
        List<D> found = allOf(kind);
        if (found.isEmpty()) {
            throw new IllegalStateException("the response to command " + commandNumber
                    + " has no message with template " + kind.get().sbeTemplateId());
        }
        return found.getLast();
    }

    /** Decodes all outputs of a kind. */
    public <D extends MessageDecoderFlyweight> List<D> allOf(Supplier<D> kind) {
        int templateId = kind.get().sbeTemplateId();
        UnsafeBuffer buffer = new UnsafeBuffer(messages);
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        List<D> found = new ArrayList<>();
        for (int at = 0; at < messages.length; at += MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength()) {
            if (header.wrap(buffer, at).templateId() == templateId) {
                D output = kind.get();
                output.wrap(buffer, at + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
                found.add(output);
            }
        }
        return found;
    }
}
