package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.protocol.AnnounceDepositDecoder;
import dev.bourse.exchange.protocol.ChangeTransferDecoder;
import dev.bourse.exchange.protocol.CorrectTransferDecoder;
import dev.bourse.exchange.protocol.DepositDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetApprovalLimitDecoder;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.protocol.WithdrawDecoder;

/**
 * Executes commands that move money and shares in and out. A payment service outside of the core pays approved
 * transfers, and its answer is a later command, so that trading never waits. Each method returns the reason for a
 * rejection, or NULL_VAL. Not thread-safe.
 */
final class TransferCommands {
    /** Maximum number of an account's transfers that are not paid or refused yet. */
    static final int MAX_OPEN_TRANSFERS = 100;

    private static final ClientId NO_REASON = new ClientId();

    private final CoreState state;
    private final Accounts accounts;
    private final Balances balances;
    private final CoreTransfers transfers;
    private final TransferOutputs outputs;
    private final CoreTransfer transfer = new CoreTransfer();
    private final ClientId corrected = new ClientId();
    private final ClientId text = new ClientId();

    TransferCommands(CoreState state) {
        this.state = state;
        accounts = state.accounts;
        balances = state.balances;
        transfers = state.transfers;
        outputs = new TransferOutputs(state.numbering, balances);
    }

    RejectReason deposit(DepositDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        subject.clientId.read(command.buffer(), command.offset() + DepositDecoder.referenceEncodingOffset());
        transfer.setTerms(TransferType.DEPOSIT, command.assetId(), command.amount(), 0);
        int account = accounts.find(subject.accountId);
        RejectReason reason = checkDeposit(subject, account);
        if (reason == RejectReason.NULL_VAL) {
            payNow(subject, account);
        }
        return reason;
    }

    RejectReason announce(AnnounceDepositDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        subject.clientId.read(command.buffer(), command.offset() + AnnounceDepositDecoder.referenceEncodingOffset());
        transfer.setTerms(TransferType.DEPOSIT, command.assetId(), command.amount(), 0);
        int account = accounts.find(subject.accountId);
        RejectReason reason = checkDeposit(subject, account);
        if (reason == RejectReason.NULL_VAL) {
            reason = checkRoom(subject, account);
        }
        if (reason == RejectReason.NULL_VAL) {
            request(subject, account);
        }
        return reason;
    }

    RejectReason withdraw(WithdrawDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        subject.clientId.read(command.buffer(), command.offset() + WithdrawDecoder.referenceEncodingOffset());
        transfer.setTerms(TransferType.WITHDRAWAL, command.assetId(), command.amount(), 0);
        int account = accounts.find(subject.accountId);
        RejectReason reason = transfers.checkNew(subject.clientId, transfer);
        if (reason == RejectReason.NULL_VAL) {
            reason = accounts.checkWithdrawal(account);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = checkFunds(account);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = checkRoom(subject, account);
        }
        if (reason == RejectReason.NULL_VAL) {
            balances.hold(balances.find(account, transfer.assetId), transfer.amount);
            request(subject, account);
        }
        return reason;
    }

    RejectReason change(ChangeTransferDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        subject.clientId.read(command.buffer(), command.offset() + ChangeTransferDecoder.referenceEncodingOffset());
        text.read(command.buffer(), command.offset() + ChangeTransferDecoder.reasonEncodingOffset());
        if (command.stateRaw() > TransferState.REFUSED.value() || !(text.isNone() || text.isText())) {
            return RejectReason.MALFORMED;
        }
        if (!transfers.find(subject.clientId, command.transferId(), transfer)) {
            return RejectReason.UNKNOWN_TRANSFER;
        }
        int account = accounts.find(subject.accountId);
        TransferState next = command.state();
        RejectReason reason = checkChange(account, next);
        if (reason == RejectReason.NULL_VAL) {
            transfer.state = next;
            transfer.changeTime = state.numbering.timestamp;
            transfers.update(subject.clientId, transfer);
            int balance = balances.find(account, transfer.assetId);
            if (!transfer.isOpen()) {
                accounts.addOpenTransfers(account, -1);
                settle(account, balance);
            }
            outputs.changed(subject.clientId, transfer, balance, text);
        }
        return reason;
    }

    RejectReason correct(CorrectTransferDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        subject.clientId.read(command.buffer(), command.offset() + CorrectTransferDecoder.referenceEncodingOffset());
        corrected.read(command.buffer(), command.offset() + CorrectTransferDecoder.correctedReferenceEncodingOffset());
        corrected.setAccount(subject.accountId);
        short type = command.transferTypeRaw();
        if (type != TransferType.DEPOSIT.value() && type != TransferType.WITHDRAWAL.value()) {
            return RejectReason.MALFORMED;
        }
        if (!transfers.find(corrected, command.correctedId(), transfer)) {
            return RejectReason.UNKNOWN_TRANSFER;
        }
        if (transfer.state != TransferState.PAID) {
            return RejectReason.INVALID_TRANSFER_STATE;
        }
        transfer.setTerms(command.transferType(), transfer.assetId, command.amount(), transfer.id);
        int account = accounts.find(subject.accountId);
        RejectReason reason = checkDeposit(subject, account);
        if (reason == RejectReason.NULL_VAL && transfer.type == TransferType.WITHDRAWAL) {
            reason = checkFunds(account);
        }
        if (reason == RejectReason.NULL_VAL) {
            if (transfer.type == TransferType.WITHDRAWAL) {
                balances.hold(balances.find(account, transfer.assetId), transfer.amount);
            }
            payNow(subject, account);
        }
        return reason;
    }

    RejectReason setApprovalLimit(SetApprovalLimitDecoder command, CommandSubject subject) {
        subject.set(0, 0, 0);
        int assetId = command.assetId();
        if (!state.assets.exists(assetId)) {
            return RejectReason.UNKNOWN_ASSET;
        }
        if (command.amount() < 0) {
            return RejectReason.INVALID_AMOUNT;
        }
        long old = state.assets.approvalLimit(assetId);
        state.assets.setApprovalLimit(assetId, command.amount());
        outputs.approvalLimitSet(assetId, command.amount(), old);
        return RejectReason.NULL_VAL;
    }

    private RejectReason checkDeposit(CommandSubject subject, int account) {
        RejectReason reason = transfers.checkNew(subject.clientId, transfer);
        if (reason == RejectReason.NULL_VAL) {
            reason = accounts.checkDeposit(account);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = checkTerms();
        }
        if (reason == RejectReason.NULL_VAL && overflows()) {
            reason = RejectReason.AMOUNT_OVERFLOW;
        }
        if (reason == RejectReason.NULL_VAL
                && !state.hasRoomForHoldings()
                && !balances.has(account, transfer.assetId)) {
            reason = RejectReason.CAPACITY;
        }
        return reason;
    }

    private RejectReason checkFunds(int account) {
        RejectReason reason = checkTerms();
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        long available = balances.available(balances.find(account, transfer.assetId));
        return available < transfer.amount ? RejectReason.INSUFFICIENT_FUNDS : RejectReason.NULL_VAL;
    }

    private RejectReason checkTerms() {
        if (!state.assets.exists(transfer.assetId)) {
            return RejectReason.UNKNOWN_ASSET;
        }
        return transfer.amount < 1 ? RejectReason.INVALID_AMOUNT : RejectReason.NULL_VAL;
    }

    private RejectReason checkRoom(CommandSubject subject, int account) {
        if (accounts.openTransfers(account) >= MAX_OPEN_TRANSFERS) {
            subject.allowed = MAX_OPEN_TRANSFERS;
            return RejectReason.MAX_OPEN_TRANSFERS;
        }
        return transfers.hasRoom() ? RejectReason.NULL_VAL : RejectReason.CAPACITY;
    }

    private RejectReason checkChange(int account, TransferState next) {
        if (transfer.state == next) {
            return RejectReason.TRANSFER_REPEATED;
        }
        boolean valid = switch (next) {
            case APPROVED -> transfer.state == TransferState.REQUESTED;
            case PAID -> transfer.state == TransferState.APPROVED;
            case REFUSED -> transfer.isOpen();
            case REQUESTED, NULL_VAL -> false;
        };
        if (!valid) {
            return RejectReason.INVALID_TRANSFER_STATE;
        }
        if (next == TransferState.APPROVED && transfer.type == TransferType.WITHDRAWAL) {
            return accounts.checkWithdrawal(account);
        }
        boolean adds = next == TransferState.PAID && transfer.type == TransferType.DEPOSIT;
        return adds && overflows() ? RejectReason.AMOUNT_OVERFLOW : RejectReason.NULL_VAL;
    }

    private boolean overflows() {
        return transfer.type == TransferType.DEPOSIT
                && state.assets.total(transfer.assetId) > Money.MAX - transfer.amount;
    }

    /** Adds a transfer that waits for approval, unless the asset's limit approves it at once. */
    private void request(CommandSubject subject, int account) {
        int balance = balances.balance(account, transfer.assetId);
        begin(TransferState.REQUESTED);
        transfers.add(subject.clientId, transfer);
        accounts.addOpenTransfers(account, 1);
        outputs.changed(subject.clientId, transfer, balance, NO_REASON);
        boolean approves = transfer.amount <= state.assets.approvalLimit(transfer.assetId);
        if (approves && subject.accountId != Accounts.EXCHANGE) {
            transfer.state = TransferState.APPROVED;
            transfers.update(subject.clientId, transfer);
            outputs.changed(subject.clientId, transfer, balance, NO_REASON);
        }
    }

    /** Adds a transfer that is already paid. The amount of a withdrawal must be held. */
    private void payNow(CommandSubject subject, int account) {
        int balance = balances.balance(account, transfer.assetId);
        begin(TransferState.PAID);
        transfers.add(subject.clientId, transfer);
        settle(account, balance);
        outputs.changed(subject.clientId, transfer, balance, NO_REASON);
    }

    private void begin(TransferState first) {
        transfer.id = state.numbering.outputNumber + 1;
        transfer.state = first;
        transfer.requestTime = state.numbering.timestamp;
        transfer.changeTime = state.numbering.timestamp;
    }

    /** Moves the money of a transfer that was paid or refused. */
    private void settle(int account, int balance) {
        long amount = transfer.amount;
        boolean paid = transfer.state == TransferState.PAID;
        if (transfer.type == TransferType.WITHDRAWAL) {
            if (paid) {
                balances.payHeld(balance, amount);
                state.assets.addToTotal(transfer.assetId, -amount);
                balances.addToFirm(account, transfer.assetId, -amount);
            } else {
                balances.release(balance, amount);
            }
        } else if (paid) {
            balances.deposit(balance, amount);
            state.assets.addToTotal(transfer.assetId, amount);
            balances.addToFirm(account, transfer.assetId, amount);
        }
    }
}
