package dev.bourse.exchange.message;

import dev.bourse.exchange.protocol.AllocateEncoder;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.protocol.EndGiveUpEncoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.OpenFirmAccountEncoder;
import dev.bourse.exchange.protocol.SetFirmEncoder;
import dev.bourse.exchange.protocol.Side;
import org.agrona.MutableDirectBuffer;

/**
 * Writes commands for firms and allocations as SBE messages with header to the start of a buffer. The core checks the
 * values, this class does not. Not thread-safe.
 */
public final class FirmCommandWriter {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SetFirmEncoder setFirm = new SetFirmEncoder();
    private final OpenFirmAccountEncoder openFirmAccount = new OpenFirmAccountEncoder();
    private final AllocateEncoder allocate = new AllocateEncoder();
    private final EndGiveUpEncoder endGiveUp = new EndGiveUpEncoder();
    private final MutableDirectBuffer buffer;

    FirmCommandWriter(MutableDirectBuffer buffer) {
        this.buffer = buffer;
    }

    /** Creates or changes a firm. Returns the length of the message. */
    public int setFirm(long correlationId, String name, int maxAccounts) {
        setFirm.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .name(name)
                .maxAccounts(maxAccounts);
        return HEADER + SetFirmEncoder.BLOCK_LENGTH;
    }

    /** Opens an account of a firm. Returns the length of the message. */
    public int openAccount(long correlationId, int firmId, String name, boolean block) {
        openFirmAccount
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .name(name)
                .firmId(firmId)
                .block(block ? Flag.YES : Flag.NO);
        return HEADER + OpenFirmAccountEncoder.BLOCK_LENGTH;
    }

    /** Passes trades on to an account of the same firm, or to another firm. Returns the length of the message. */
    public int allocate(
            long correlationId,
            int accountId,
            String reference,
            int instrumentId,
            Side side,
            long lots,
            int receiverId) {
        allocate.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .reference(reference)
                .accountId(accountId)
                .quantity(lots)
                .receiverId(receiverId)
                .instrumentId(instrumentId)
                .side(side);
        return HEADER + AllocateEncoder.BLOCK_LENGTH;
    }

    /** Ends a give-up. Only a booking needs the receiving account. Returns the length of the message. */
    public int endGiveUp(long correlationId, TransferKey giveUp, AllocationState state, int receiverId) {
        endGiveUp
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .reference(giveUp.reference())
                .accountId(giveUp.accountId())
                .allocationId(giveUp.id())
                .receiverId(receiverId)
                .state(state);
        return HEADER + EndGiveUpEncoder.BLOCK_LENGTH;
    }
}
