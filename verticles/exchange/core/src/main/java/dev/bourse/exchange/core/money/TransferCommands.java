package dev.bourse.exchange.core.money;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.DaySums;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.output.TransferOutputs;
import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.Announcements;
import dev.bourse.exchange.core.table.ClientIds;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.CoreTransfer;
import dev.bourse.exchange.core.table.CoreTransfers;
import dev.bourse.exchange.core.table.Holdings;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.core.table.Markets;
import dev.bourse.exchange.protocol.AnnounceDepositDecoder;
import dev.bourse.exchange.protocol.ChangeTransferDecoder;
import dev.bourse.exchange.protocol.CorrectTransferDecoder;
import dev.bourse.exchange.protocol.DepositDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetApprovalLimitDecoder;
import dev.bourse.exchange.protocol.SetWithdrawalFreezeDecoder;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.protocol.WithdrawDecoder;
import dev.bourse.exchange.state.Adjustment;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Executes commands that move money and shares in and out. A bank outside of the core claims and pays approved
 * transfers, and its answers are later commands, so that trading never waits. Each method returns the reason for a
 * rejection, or NULL_VAL. Not thread-safe.
 */
public final class TransferCommands {
    /** Maximum number of an account's transfers that are open, in each direction. */
    public static final int MAX_OPEN_TRANSFERS = 100;

    /** Open transfers in each direction that an account can have whatever other accounts do. */
    public static final int RESERVED_TRANSFERS = 2;

    private static final ClientId NO_REASON = new ClientId();
    private static final ClientId EXPIRED = reason("expired");
    private static final ClientId SPLIT = reason("split");
    private static final ClientId MARGIN = reason("margin");
    private static final ClientId TRADE_AMENDED = reason("trade amended");

    private final OutputNumbering numbering;
    private final Assets assets;
    private final Accounts accounts;
    private final Balances balances;
    private final DaySums daySums;
    private final Holdings holdings;
    private final Markets markets;
    private final Announcements announcements;
    private final Identity identity;
    private final CoreTransfers transfers;
    private final Credit credit;
    private final BalanceAdjustments balanceAdjustments;

    private final TransferOutputs outputs;
    private final CoreTransfer transfer = new CoreTransfer();
    private final ClientId corrected = new ClientId();
    private final ClientId text = new ClientId();
    private final ClientId expired = new ClientId();

    public TransferCommands(CoreTables tables, Credit credit, BalanceAdjustments balanceAdjustments) {
        this.numbering = tables.numbering;
        this.assets = tables.assets;
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.daySums = tables.daySums;
        this.holdings = tables.holdings;
        this.markets = tables.markets;
        this.announcements = tables.announcements;
        this.identity = tables.identity;
        this.transfers = tables.transfers;
        this.credit = credit;
        this.balanceAdjustments = balanceAdjustments;
        outputs = new TransferOutputs(numbering, balances);
    }

    /** Pays an amount in at once. */
    public RejectReason deposit(DepositDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        subject.clientId.read(command.buffer(), command.offset() + DepositDecoder.referenceEncodingOffset());
        transfer.setTerms(TransferType.DEPOSIT, command.assetId(), command.amount(), 0);
        transfer.cost = command.cost();
        int account = accounts.find(subject.accountId);
        RejectReason reason = checkDeposit(subject, account);
        if (reason == RejectReason.NULL_VAL) {
            payNow(subject, account);
        }
        return reason;
    }

    /** Requests a deposit that a bank will confirm. */
    public RejectReason announce(AnnounceDepositDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        subject.clientId.read(command.buffer(), command.offset() + AnnounceDepositDecoder.referenceEncodingOffset());
        transfer.setTerms(TransferType.DEPOSIT, command.assetId(), command.amount(), 0);
        transfer.cost = command.cost();
        int account = accounts.find(subject.accountId);
        RejectReason reason = checkDeposit(subject, account);
        if (reason == RejectReason.NULL_VAL) {
            reason = accounts.checkVerified(account);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = checkRoom(subject, account);
        }
        if (reason == RejectReason.NULL_VAL) {
            request(subject, account);
        }
        return reason;
    }

    /** Requests a withdrawal, and holds its amount. */
    public RejectReason withdraw(WithdrawDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        subject.clientId.read(command.buffer(), command.offset() + WithdrawDecoder.referenceEncodingOffset());
        transfer.setTerms(TransferType.WITHDRAWAL, command.assetId(), command.amount(), 0);
        transfer.destinationId = command.destinationId();
        int account = accounts.find(subject.accountId);
        RejectReason reason = transfers.checkNew(subject.clientId, transfer);
        if (reason == RejectReason.NULL_VAL) {
            reason = checkWithdrawal(account);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = checkFunds(account);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = credit.checkOutflow(account, transfer.assetId, transfer.amount);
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

    /** Moves a transfer to its next state. */
    public RejectReason change(ChangeTransferDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        subject.clientId.read(command.buffer(), command.offset() + ChangeTransferDecoder.referenceEncodingOffset());
        text.read(command.buffer(), command.offset() + ChangeTransferDecoder.reasonEncodingOffset());
        if (command.stateRaw() > TransferState.FAILED.value() || !(text.isNone() || text.isText())) {
            return RejectReason.MALFORMED;
        }
        if (!transfers.find(subject.clientId, command.transferId(), transfer)) {
            return RejectReason.UNKNOWN_TRANSFER;
        }
        int account = accounts.find(subject.accountId);
        TransferState next = command.state();
        RejectReason reason = checkChange(account, next);
        if (reason == RejectReason.NULL_VAL) {
            move(subject.clientId, account, next, text);
        }
        return reason;
    }

    /** Corrects a paid transfer with another one, which is paid at once. */
    public RejectReason correct(CorrectTransferDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        subject.clientId.read(command.buffer(), command.offset() + CorrectTransferDecoder.referenceEncodingOffset());
        corrected.read(command.buffer(), command.offset() + CorrectTransferDecoder.correctedReferenceEncodingOffset());
        corrected.setAccount(subject.accountId);
        short type = command.transferTypeRaw();
        if ((type != TransferType.DEPOSIT.value() && type != TransferType.WITHDRAWAL.value())
                || command.unlimitedRaw() > Flag.YES.value()) {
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
            if (reason == RejectReason.NULL_VAL && subject.accountId == Accounts.EXCHANGE) {
                reason = credit.checkOutflow(account, transfer.assetId, transfer.amount);
            }
        }
        int first = transfers.first(corrected);
        if (reason == RejectReason.NULL_VAL && command.unlimited() != Flag.YES) {
            reason = checkReversal(first, subject);
        }
        if (reason == RejectReason.NULL_VAL) {
            if (transfer.type == TransferType.WITHDRAWAL) {
                balances.hold(balances.find(account, transfer.assetId), transfer.amount);
            }
            payNow(subject, account);
            if (first != ClientIds.NONE) {
                transfers.addCorrection(subject.clientId, first);
            }
        }
        return reason;
    }

    /** Corrections, and their corrections, together reverse no more than the first transfer has moved. */
    private RejectReason checkReversal(int first, CommandSubject subject) {
        if (first == ClientIds.NONE) {
            return RejectReason.UNKNOWN_TRANSFER;
        }
        long reversible = transfers.reversible(first, transfer.type);
        if (transfer.amount <= reversible) {
            return RejectReason.NULL_VAL;
        }
        subject.allowed = reversible;
        return RejectReason.EXCEEDS_TRANSFER;
    }

    /** Sets the sum of a day up to which transfers of an asset need no approval. */
    public RejectReason setApprovalLimit(SetApprovalLimitDecoder command, CommandSubject subject) {
        subject.set(0, 0, 0);
        int assetId = command.assetId();
        if (!assets.exists(assetId)) {
            return RejectReason.UNKNOWN_ASSET;
        }
        if (command.amount() < 0) {
            return RejectReason.INVALID_AMOUNT;
        }
        long old = assets.approvalLimit(assetId);
        assets.setApprovalLimit(assetId, command.amount());
        outputs.approvalLimitSet(assetId, command.amount(), old);
        return RejectReason.NULL_VAL;
    }

    /** Freezes or releases the withdrawals of an account, a firm or the whole market. */
    public RejectReason setFreeze(SetWithdrawalFreezeDecoder command, CommandSubject subject) {
        int accountId = command.accountId();
        boolean market = accountId == SetWithdrawalFreezeDecoder.accountIdNullValue();
        subject.set(market ? 0 : accountId, 0, 0);
        if (command.frozenRaw() > Flag.YES.value()) {
            return RejectReason.MALFORMED;
        }
        boolean frozen = command.frozen() == Flag.YES;
        if (market) {
            outputs.freezeSet(accountId, frozen, transfers.isFrozen());
            transfers.setFrozen(frozen);
            return RejectReason.NULL_VAL;
        }
        int account = accounts.find(accountId);
        RejectReason reason = accounts.checkOpen(account);
        if (reason == RejectReason.NULL_VAL) {
            outputs.freezeSet(accountId, frozen, accounts.isFrozen(account));
            accounts.setFrozen(account, frozen);
        }
        return reason;
    }

    /** Cancels a slice of the announced deposits that have expired. */
    public void expireAnnouncements() {
        long now = numbering.timestamp;
        if (!announcements.beginSlice(now)) {
            return;
        }
        for (int i = 0; i < Announcements.SLICE; i++) {
            long id = announcements.expired(now, expired);
            if (id == 0 || !transfers.find(expired, id, transfer)) {
                return;
            }
            move(expired, accounts.find(expired.account()), TransferState.CANCELLED, EXPIRED);
        }
    }

    /**
     * Before a split, cancels the asset's transfers that no bank has claimed, because their amounts are in old shares.
     */
    public void cancelUnsent(int assetId) {
        openIn(assetId).forEach((id, reference) -> {
            if (transfers.find(reference, id, transfer) && transfer.state != TransferState.SENT) {
                move(reference, accounts.find(reference.account()), TransferState.CANCELLED, SPLIT);
            }
        });
    }

    /**
     * Converts the approval limit of an asset after its split, what corrections can reverse, and the transfers that a
     * bank has claimed. A transfer whose amount rounds down to 0 fails.
     */
    public void split(int assetId, Adjustment split) {
        transfers.split(assetId, split::quantity);
        long limit = assets.approvalLimit(assetId);
        if (limit > 0) {
            assets.setApprovalLimit(assetId, split.limit(limit));
            outputs.approvalLimitSet(assetId, split.limit(limit), limit);
        }
        openIn(assetId).forEach((id, reference) -> {
            transfers.find(reference, id, transfer);
            int account = accounts.find(reference.account());
            long amount = split.quantity(transfer.amount);
            if (amount > 0) {
                long more = transfer.type == TransferType.WITHDRAWAL ? amount - transfer.amount : 0;
                balances.hold(balances.find(account, assetId), more);
                transfer.amount = amount;
                transfer.counted = false;
            }
            move(reference, account, amount > 0 ? TransferState.SENT : TransferState.FAILED, SPLIT);
        });
    }

    /** Cancels all withdrawals of an account that no bank has claimed, because it needs them as margin. */
    public void cancelUnsentWithdrawals(int account) {
        unsentWithdrawals(account).forEach((id, reference) -> {
            transfers.find(reference, id, transfer);
            move(reference, account, TransferState.CANCELLED, MARGIN);
        });
    }

    /** Returns the units of an asset that are held for an account's withdrawals that no bank has claimed. */
    public long unsent(int account, int assetId) {
        long sum = 0;
        for (var each : unsentWithdrawals(account).entrySet()) {
            transfers.find(each.getValue(), each.getKey(), transfer);
            sum += transfer.assetId == assetId ? transfer.amount : 0;
        }
        return sum;
    }

    /** Cancels such withdrawals, newest first, until units are available for a trade that goes back. */
    public void free(int account, int assetId, long units) {
        unsentWithdrawals(account).reversed().forEach((id, reference) -> {
            transfers.find(reference, id, transfer);
            if (transfer.assetId == assetId && balances.available(balances.find(account, assetId)) < units) {
                move(reference, account, TransferState.CANCELLED, TRADE_AMENDED);
            }
        });
    }

    private SortedMap<Long, ClientId> unsentWithdrawals(int account) {
        int owner = accounts.accountId(account);
        return accounts.openTransfers(account, TransferType.WITHDRAWAL) == 0
                ? new TreeMap<>()
                : transfers.open((accountId, open) ->
                        accountId == owner && open.type == TransferType.WITHDRAWAL && open.state != TransferState.SENT);
    }

    private SortedMap<Long, ClientId> openIn(int assetId) {
        return transfers.open((accountId, open) -> open.assetId == assetId);
    }

    private static ClientId reason(String text) {
        ClientId reason = new ClientId();
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        reason.read(new UnsafeBuffer(Arrays.copyOf(bytes, ClientId.WORDS * Long.BYTES)), 0);
        return reason;
    }

    /** Moves the current transfer to its next state. */
    private void move(ClientId reference, int account, TransferState next, ClientId reason) {
        transfer.state = next;
        transfer.changeTime = numbering.timestamp;
        transfers.update(reference, transfer);
        int balance = balances.find(account, transfer.assetId);
        if (next != TransferState.APPROVED) {
            announcements.remove(transfer.id);
        }
        if (!transfer.isOpen()) {
            accounts.addOpenTransfers(account, transfer.type, -1);
            settle(account, balance);
            if (transfer.counted && next != TransferState.PAID) {
                count(account, -transfer.amount);
            }
        }
        outputs.changed(reference, transfer, balance, reason);
    }

    private RejectReason checkWithdrawal(int account) {
        RejectReason reason = accounts.checkWithdrawal(account);
        boolean frozen =
                transfers.isFrozen() || accounts.isFrozen(account) || accounts.isFrozen(accounts.firm(account));
        return reason == RejectReason.NULL_VAL && frozen ? RejectReason.WITHDRAWALS_FROZEN : reason;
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
        if (reason == RejectReason.NULL_VAL && !balances.has(account, transfer.assetId)) {
            reason = holdings.checkRoom(account);
        }
        return reason;
    }

    private RejectReason checkFunds(int account) {
        RejectReason reason = checkTerms();
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        long available = balances.available(balances.find(account, transfer.assetId));
        if (available < transfer.amount) {
            return RejectReason.INSUFFICIENT_FUNDS;
        }
        // The rounding of a corporate action can make short sellers owe a little more than the exchange has to lend.
        return transfer.amount > assets.total(transfer.assetId) - transfers.leaving(transfer.assetId)
                ? RejectReason.ASSET_MISSING
                : RejectReason.NULL_VAL;
    }

    private RejectReason checkTerms() {
        if (!assets.exists(transfer.assetId)) {
            return RejectReason.UNKNOWN_ASSET;
        }
        boolean valid = transfer.amount >= 1 && transfer.cost >= 0 && transfer.cost < Money.MAX;
        return valid ? RejectReason.NULL_VAL : RejectReason.INVALID_AMOUNT;
    }

    private RejectReason checkRoom(CommandSubject subject, int account) {
        if (!transfers.canRemember(account)) {
            return RejectReason.REFERENCE_RATE;
        }
        int open = accounts.openTransfers(account, transfer.type);
        if (open >= MAX_OPEN_TRANSFERS) {
            subject.allowed = MAX_OPEN_TRANSFERS;
            return RejectReason.MAX_OPEN_TRANSFERS;
        }
        return open < RESERVED_TRANSFERS || transfers.hasRoom(transfer.type)
                ? RejectReason.NULL_VAL
                : RejectReason.CAPACITY;
    }

    private RejectReason checkChange(int account, TransferState next) {
        if (transfer.state == next) {
            return RejectReason.TRANSFER_REPEATED;
        }
        TransferState now = transfer.state;
        boolean valid = switch (next) {
            case APPROVED -> now == TransferState.REQUESTED;
            case SENT -> now == TransferState.APPROVED;
            case PAID -> now == TransferState.SENT;
            case FAILED -> now == TransferState.APPROVED || now == TransferState.SENT;
            case REFUSED, CANCELLED -> now == TransferState.REQUESTED || now == TransferState.APPROVED;
            case REQUESTED, NULL_VAL -> false;
        };
        if (!valid) {
            boolean stops = next == TransferState.REFUSED || next == TransferState.CANCELLED;
            return stops && now == TransferState.SENT
                    ? RejectReason.TRANSFER_SENT
                    : RejectReason.INVALID_TRANSFER_STATE;
        }
        return checkProgress(account, next);
    }

    /** A withdrawal that was sent is always booked, because the money has left, whatever was frozen since. */
    private RejectReason checkProgress(int account, TransferState next) {
        if (transfer.type == TransferType.DEPOSIT) {
            boolean adds = next == TransferState.SENT || next == TransferState.PAID;
            return adds && overflows() ? RejectReason.AMOUNT_OVERFLOW : RejectReason.NULL_VAL;
        }
        if (next == TransferState.SENT && markets.isHalted()) {
            return RejectReason.WITHDRAWALS_HALTED;
        }
        boolean leaves = next == TransferState.APPROVED || next == TransferState.SENT;
        RejectReason reason = leaves ? checkWithdrawal(account) : RejectReason.NULL_VAL;
        // The amount is held, so the account must have its margin without it.
        return leaves && reason == RejectReason.NULL_VAL ? credit.checkOutflow(account, transfer.assetId, 0) : reason;
    }

    private boolean overflows() {
        return transfer.type == TransferType.DEPOSIT && assets.total(transfer.assetId) > Money.MAX - transfer.amount;
    }

    /** Adds a transfer that waits for approval, unless the day's sum stays within the asset's limit. */
    private void request(CommandSubject subject, int account) {
        int balance = balances.balance(account, transfer.assetId);
        begin(TransferState.REQUESTED);
        long today = daySums.sum(owner(account), transfer.assetId, transfer.type, transfer.requestTime);
        transfer.counted = subject.accountId != Accounts.EXCHANGE
                && transfer.amount <= assets.approvalLimit(transfer.assetId) - today;
        transfers.add(subject.clientId, transfer);
        accounts.addOpenTransfers(account, transfer.type, 1);
        if (transfer.type == TransferType.DEPOSIT) {
            announcements.add(subject.clientId, transfer.id, transfer.requestTime);
        }
        outputs.changed(subject.clientId, transfer, balance, NO_REASON);
        if (transfer.counted) {
            count(account, transfer.amount);
            move(subject.clientId, account, TransferState.APPROVED, NO_REASON);
        }
    }

    private void count(int account, long amount) {
        daySums.add(owner(account), transfer.assetId, transfer.type, transfer.requestTime, amount);
    }

    /** A firm has one sum for all its accounts, because it can open more of them. */
    private int owner(int account) {
        int firm = accounts.firm(account);
        return accounts.accountId(firm == Ledger.NONE ? account : firm);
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
        transfer.id = identity.nextId();
        transfer.state = first;
        transfer.requestTime = numbering.timestamp;
        transfer.changeTime = numbering.timestamp;
    }

    /** Moves the money of a transfer that has a final state. */
    private void settle(int account, int balance) {
        assert !transfer.isOpen() && transfer.amount > 0 : "only a transfer that has ended moves money";
        long amount = transfer.amount;
        boolean paid = transfer.state == TransferState.PAID;
        balanceAdjustments.changed(account, transfer.assetId);
        if (transfer.type == TransferType.WITHDRAWAL) {
            if (paid) {
                balances.payHeld(balance, amount);
                assets.addToTotal(transfer.assetId, -amount);
                balances.addToFirm(account, transfer.assetId, -amount);
            } else {
                balances.release(balance, amount);
            }
        } else if (paid) {
            balances.deposit(balance, amount);
            assets.addToTotal(transfer.assetId, amount);
            balances.addToFirm(account, transfer.assetId, amount);
        }
    }
}
