package dev.bourse.exchange.core.output;

import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreTransfer;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.TransferChangedEncoder;

/** Writes the outputs about transfers as numbered SBE messages. */
public final class TransferOutputs {
    private final OutputNumbering numbering;
    private final Balances balances;

    public TransferOutputs(OutputNumbering numbering, Balances balances) {
        this.numbering = numbering;
        this.balances = balances;
    }

    /** Writes the state of a transfer. The reason is a text that may be empty. */
    public void changed(ClientId reference, CoreTransfer transfer, int balance, ClientId reason) {
        TransferChangedEncoder changed = numbering.begin().transferChanged();
        reference.write(numbering.buffer, changed.offset() + TransferChangedEncoder.referenceEncodingOffset());
        // This also writes the four bytes after the text, which belong to the asset.
        reason.write(numbering.buffer, changed.offset() + TransferChangedEncoder.reasonEncodingOffset());
        changed.transferId(transfer.id)
                .amount(transfer.amount)
                .available(balances.available(balance))
                .held(balances.held(balance))
                .requestTime(transfer.requestTime)
                .correctedId(transfer.correctedId)
                .destinationId(transfer.destinationId)
                .assetId(transfer.assetId)
                .transferType(transfer.type)
                .state(transfer.state)
                .cost(transfer.cost);
        numbering.send(changed);
    }

    public void approvalLimitSet(int assetId, long amount, long oldAmount) {
        numbering.send(numbering
                .begin()
                .approvalLimitSet()
                .amount(amount)
                .oldAmount(oldAmount)
                .assetId(assetId));
    }

    public void freezeSet(int accountId, boolean frozen, boolean wasFrozen) {
        numbering.send(numbering
                .begin()
                .withdrawalFreezeSet()
                .accountId(accountId)
                .frozen(frozen ? Flag.YES : Flag.NO)
                .wasFrozen(wasFrozen ? Flag.YES : Flag.NO));
    }
}
