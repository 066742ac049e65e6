package dev.bourse.exchange.core.output;

import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreTransfer;
import dev.bourse.exchange.protocol.ApprovalLimitSetEncoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.TransferChangedEncoder;
import dev.bourse.exchange.protocol.WithdrawalFreezeSetEncoder;

/** Writes the outputs about transfers as numbered SBE messages. */
public final class TransferOutputs {
    private final OutputNumbering numbering;
    private final Balances balances;
    private final TransferChangedEncoder changed = new TransferChangedEncoder();
    private final ApprovalLimitSetEncoder approvalLimitSet = new ApprovalLimitSetEncoder();
    private final WithdrawalFreezeSetEncoder freezeSet = new WithdrawalFreezeSetEncoder();

    public TransferOutputs(OutputNumbering numbering, Balances balances) {
        this.numbering = numbering;
        this.balances = balances;
    }

    /** Writes the state of a transfer. The reason is a text that may be empty. */
    public void changed(ClientId reference, CoreTransfer transfer, int balance, ClientId reason) {
        changed.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId);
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
        numbering.send(TransferChangedEncoder.BLOCK_LENGTH);
    }

    public void approvalLimitSet(int assetId, long amount, long oldAmount) {
        approvalLimitSet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .amount(amount)
                .oldAmount(oldAmount)
                .assetId(assetId);
        numbering.send(ApprovalLimitSetEncoder.BLOCK_LENGTH);
    }

    public void freezeSet(int accountId, boolean frozen, boolean wasFrozen) {
        freezeSet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .accountId(accountId)
                .frozen(frozen ? Flag.YES : Flag.NO)
                .wasFrozen(wasFrozen ? Flag.YES : Flag.NO);
        numbering.send(WithdrawalFreezeSetEncoder.BLOCK_LENGTH);
    }
}
