package dev.bourse.exchange.core.output;

import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.AllocationRecord;
import dev.bourse.exchange.protocol.AllocationChangedEncoder;
import dev.bourse.exchange.protocol.FirmJoinedEncoder;
import dev.bourse.exchange.protocol.FirmSetEncoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Side;

/** Writes the outputs about firms and allocations as numbered SBE messages. */
public final class FirmOutputs {
    private final OutputNumbering numbering;

    public FirmOutputs(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    public void set(ClientId name, int firmId, int maxAccounts) {
        FirmSetEncoder set = numbering.begin().firmSet();
        name.write(numbering.buffer, set.offset() + FirmSetEncoder.nameEncodingOffset());
        set.firmId(firmId).maxAccounts(maxAccounts);
        numbering.send(set);
    }

    public void joined(ClientId nameAndFirm, int accountId, Flag block) {
        FirmJoinedEncoder joined =
                numbering.begin().firmJoined().accountId(accountId).block(block);
        nameAndFirm.write(numbering.buffer, joined.offset() + FirmJoinedEncoder.nameEncodingOffset());
        numbering.send(joined);
    }

    public void changed(ClientId reference, AllocationRecord allocation) {
        AllocationChangedEncoder changed = numbering
                .begin()
                .allocationChanged()
                .allocationId(allocation.id)
                .quantity(allocation.lots)
                .value(allocation.value)
                .fee(allocation.fee)
                .receiverId(allocation.receiverId)
                .instrumentId(allocation.instrumentId)
                .side(allocation.buy ? Side.BUY : Side.SELL)
                .state(allocation.state);
        reference.write(numbering.buffer, changed.offset() + AllocationChangedEncoder.referenceEncodingOffset());
        numbering.send(changed);
    }

    public void allocated(AllocationRecord allocation, boolean receives) {
        numbering.send(numbering
                .begin()
                .allocated()
                .allocationId(allocation.id)
                .quantity(allocation.lots)
                .value(allocation.value)
                .fee(receives ? allocation.fee : -allocation.fee)
                .accountId(receives ? allocation.receiverId : allocation.accountId)
                .counterpartyId(receives ? allocation.accountId : allocation.receiverId)
                .instrumentId(allocation.instrumentId)
                .side(allocation.buy == receives ? Side.BUY : Side.SELL));
    }
}
