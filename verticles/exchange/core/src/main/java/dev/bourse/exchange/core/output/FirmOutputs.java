package dev.bourse.exchange.core.output;

import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.AllocationRecord;
import dev.bourse.exchange.protocol.AllocatedEncoder;
import dev.bourse.exchange.protocol.AllocationChangedEncoder;
import dev.bourse.exchange.protocol.FirmJoinedEncoder;
import dev.bourse.exchange.protocol.FirmSetEncoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Side;

/** Writes the outputs about firms and allocations as numbered SBE messages. */
public final class FirmOutputs {
    private final OutputNumbering numbering;
    private final FirmSetEncoder set = new FirmSetEncoder();
    private final FirmJoinedEncoder joined = new FirmJoinedEncoder();
    private final AllocationChangedEncoder changed = new AllocationChangedEncoder();
    private final AllocatedEncoder allocated = new AllocatedEncoder();

    public FirmOutputs(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    public void set(ClientId name, int firmId, int maxAccounts) {
        set.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId);
        name.write(numbering.buffer, set.offset() + FirmSetEncoder.nameEncodingOffset());
        set.firmId(firmId).maxAccounts(maxAccounts);
        numbering.send(FirmSetEncoder.BLOCK_LENGTH);
    }

    public void joined(ClientId nameAndFirm, int accountId, Flag block) {
        joined.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .accountId(accountId)
                .block(block);
        nameAndFirm.write(numbering.buffer, joined.offset() + FirmJoinedEncoder.nameEncodingOffset());
        numbering.send(FirmJoinedEncoder.BLOCK_LENGTH);
    }

    public void changed(ClientId reference, AllocationRecord allocation) {
        changed.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .allocationId(allocation.id)
                .quantity(allocation.lots)
                .value(allocation.value)
                .fee(allocation.fee)
                .receiverId(allocation.receiverId)
                .instrumentId(allocation.instrumentId)
                .side(allocation.buy ? Side.BUY : Side.SELL)
                .state(allocation.state);
        reference.write(numbering.buffer, changed.offset() + AllocationChangedEncoder.referenceEncodingOffset());
        numbering.send(AllocationChangedEncoder.BLOCK_LENGTH);
    }

    public void allocated(AllocationRecord allocation, boolean receives) {
        allocated
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .allocationId(allocation.id)
                .quantity(allocation.lots)
                .value(allocation.value)
                .fee(receives ? allocation.fee : -allocation.fee)
                .accountId(receives ? allocation.receiverId : allocation.accountId)
                .counterpartyId(receives ? allocation.accountId : allocation.receiverId)
                .instrumentId(allocation.instrumentId)
                .side(allocation.buy == receives ? Side.BUY : Side.SELL);
        numbering.send(AllocatedEncoder.BLOCK_LENGTH);
    }
}
