package dev.bourse.exchange.core;

import dev.bourse.exchange.protocol.AllocateDecoder;
import dev.bourse.exchange.protocol.EndGiveUpDecoder;
import dev.bourse.exchange.protocol.OpenFirmAccountDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetFirmDecoder;
import org.agrona.DirectBuffer;

/** Decodes the commands about firms and allocations, and executes them. Not thread-safe. */
final class FirmCommandReader {
    private final Firms firms;
    private final AllocationCommands allocations;
    private final SetFirmDecoder setFirm = new SetFirmDecoder();
    private final OpenFirmAccountDecoder openFirmAccount = new OpenFirmAccountDecoder();
    private final AllocateDecoder allocate = new AllocateDecoder();
    private final EndGiveUpDecoder endGiveUp = new EndGiveUpDecoder();

    FirmCommandReader(CoreState state) {
        firms = state.firms;
        allocations = new AllocationCommands(state);
    }

    /** Returns the block length of a command, or -1 if it is not about firms. */
    static int minBlockLength(int templateId) {
        return switch (templateId) {
            case SetFirmDecoder.TEMPLATE_ID -> SetFirmDecoder.BLOCK_LENGTH;
            case OpenFirmAccountDecoder.TEMPLATE_ID -> OpenFirmAccountDecoder.BLOCK_LENGTH;
            case AllocateDecoder.TEMPLATE_ID -> AllocateDecoder.BLOCK_LENGTH;
            case EndGiveUpDecoder.TEMPLATE_ID -> EndGiveUpDecoder.BLOCK_LENGTH;
            default -> -1;
        };
    }

    RejectReason read(
            DirectBuffer buffer, int at, int templateId, int blockLength, int version, CommandSubject subject) {
        return switch (templateId) {
            case SetFirmDecoder.TEMPLATE_ID -> firms.set(setFirm.wrap(buffer, at, blockLength, version), subject);
            case OpenFirmAccountDecoder.TEMPLATE_ID ->
                firms.openAccount(openFirmAccount.wrap(buffer, at, blockLength, version), subject);
            case AllocateDecoder.TEMPLATE_ID ->
                allocations.allocate(allocate.wrap(buffer, at, blockLength, version), subject);
            case EndGiveUpDecoder.TEMPLATE_ID ->
                allocations.endGiveUp(endGiveUp.wrap(buffer, at, blockLength, version), subject);
            default -> RejectReason.UNKNOWN_TEMPLATE;
        };
    }
}
