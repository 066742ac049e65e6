package dev.bourse.exchange.core.money;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.output.FirmOutputs;
import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.table.AllocationRecord;
import dev.bourse.exchange.core.table.AllocationRecords;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.ExitPositions;
import dev.bourse.exchange.core.table.Holdings;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.protocol.AllocateDecoder;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.protocol.EndGiveUpDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.risk.Exposures;

/**
 * Passes the trades of block accounts on, with their share of the value and of the fees. The last lots get the rounding
 * remainder, so no unit is lost. Each method returns the reason for a rejection, or NULL_VAL. Not thread-safe.
 *
 * <p>An allocation within a firm is booked at once. A <em>give-up</em> goes to another firm and is pending until that
 * firm answers. In the meantime, the block account holds what it has to deliver.
 */
public final class AllocationCommands {
    private final Accounts accounts;
    private final Balances balances;
    private final Exposures exposures;
    private final BlockTrades trades;
    private final Holdings holdings;
    private final Instruments instruments;
    private final Identity identity;
    private final AllocationRecords allocations;
    private final ExitPositions exitPositions;
    private final FirmRisk firmRisk;
    private final Credit credit;
    private final BalanceAdjustments balanceAdjustments;

    private final FirmOutputs outputs;
    private final AllocationRecord allocation = new AllocationRecord();

    public AllocationCommands(
            CoreTables tables, FirmRisk firmRisk, Credit credit, BalanceAdjustments balanceAdjustments) {
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.exposures = tables.exposures;
        this.trades = tables.blockTrades;
        this.holdings = tables.holdings;
        this.instruments = tables.instruments;
        this.identity = tables.identity;
        this.allocations = tables.allocations;
        this.exitPositions = tables.exitPositions;
        this.firmRisk = firmRisk;
        this.credit = credit;
        this.balanceAdjustments = balanceAdjustments;
        outputs = new FirmOutputs(tables.numbering);
    }

    /** Books an allocation within a firm, or begins a give-up. */
    public RejectReason allocate(AllocateDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), command.instrumentId(), 0);
        subject.clientId.read(command.buffer(), command.offset() + AllocateDecoder.referenceEncodingOffset());
        RejectReason reason = checkNew(command, subject.clientId);
        if (reason == RejectReason.NULL_VAL) {
            reason = price(command, subject);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = checkAvailable(block(), allocation.buy);
        }
        int receiver = accounts.find(command.receiverId());
        boolean givesUp = accounts.isFirm(receiver);
        if (reason == RejectReason.NULL_VAL) {
            reason = givesUp ? checkGiveUp(receiver) : checkReceiver(receiver, accounts.firm(block()), subject);
        }
        if (reason == RejectReason.NULL_VAL) {
            begin(subject.clientId);
            if (!givesUp) {
                end(subject.clientId, AllocationState.BOOKED);
            }
        }
        return reason;
    }

    /** Books, refuses or cancels a pending give-up. */
    public RejectReason endGiveUp(EndGiveUpDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        subject.clientId.read(command.buffer(), command.offset() + EndGiveUpDecoder.referenceEncodingOffset());
        if (command.stateRaw() > AllocationState.CANCELLED.value() || command.state() == AllocationState.PENDING) {
            return RejectReason.MALFORMED;
        }
        if (!allocations.find(subject.clientId, allocation) || allocation.id != command.allocationId()) {
            return RejectReason.UNKNOWN_ALLOCATION;
        }
        boolean books = command.state() == AllocationState.BOOKED;
        if (allocation.state != AllocationState.PENDING) {
            boolean same =
                    allocation.state == command.state() && (!books || allocation.receiverId == command.receiverId());
            return same ? RejectReason.ALLOCATION_REPEATED : RejectReason.ALLOCATION_ENDED;
        }
        RejectReason reason = books ? accounts.checkTrading(block(), allocation.accountId) : RejectReason.NULL_VAL;
        if (books && reason == RejectReason.NULL_VAL) {
            allocation.receiverId = command.receiverId();
            reason =
                    checkReceiver(accounts.find(allocation.receiverId), accounts.find(allocation.addresseeId), subject);
        }
        if (reason == RejectReason.NULL_VAL) {
            end(subject.clientId, command.state());
        }
        return reason;
    }

    /** Before a split, cancels the asset's pending give-ups, because their quantities are in old shares. */
    public void cancelGiveUps(int assetId) {
        for (ClientId reference : allocations.pending().values()) {
            if (allocations.find(reference, allocation) && instrument().baseAssetId == assetId) {
                end(reference, AllocationState.CANCELLED);
            }
        }
    }

    private RejectReason checkNew(AllocateDecoder command, ClientId reference) {
        if (command.sideRaw() > Side.SELL.value()) {
            return RejectReason.MALFORMED;
        }
        if (!reference.isText()) {
            return RejectReason.INVALID_REFERENCE;
        }
        if (allocations.find(reference, allocation)) {
            boolean same = allocation.addresseeId == command.receiverId()
                    && allocation.instrumentId == command.instrumentId()
                    && allocation.buy == (command.side() == Side.BUY)
                    && allocation.lots == command.quantity();
            return same ? RejectReason.ALLOCATION_REPEATED : RejectReason.DUPLICATE_REFERENCE;
        }
        CoreInstrument instrument = instruments.find(command.instrumentId());
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (command.quantity() < 1 || instrument.baseUnits(command.quantity()) == Money.OVERFLOW) {
            return RejectReason.INVALID_QUANTITY;
        }
        int account = accounts.find(command.accountId());
        RejectReason reason = accounts.checkTrading(account, command.accountId());
        return reason != RejectReason.NULL_VAL || allocations.canRemember(account)
                ? reason
                : RejectReason.REFERENCE_RATE;
    }

    /** Sets the terms of a new allocation. */
    private RejectReason price(AllocateDecoder command, CommandSubject subject) {
        allocation.accountId = command.accountId();
        allocation.addresseeId = command.receiverId();
        allocation.receiverId = command.receiverId();
        allocation.instrumentId = command.instrumentId();
        allocation.buy = command.side() == Side.BUY;
        allocation.lots = command.quantity();
        long key = allocation.tradesOf(allocation.accountId);
        long unallocated = trades.lots(key);
        if (allocation.lots > unallocated) {
            subject.allowed = unallocated;
            return RejectReason.EXCEEDS_UNALLOCATED;
        }
        allocation.value = Money.share(trades.value(key), allocation.lots, unallocated);
        allocation.fee = Money.share(trades.fee(key), allocation.lots, unallocated);
        return RejectReason.NULL_VAL;
    }

    private RejectReason checkGiveUp(int firm) {
        if (firm == accounts.firm(block())) {
            return RejectReason.INVALID_RECEIVER;
        }
        if (accounts.openGiveUps(block()) >= TransferCommands.MAX_OPEN_TRANSFERS) {
            return RejectReason.MAX_OPEN_TRANSFERS;
        }
        return allocations.checkRoom(block());
    }

    /** The limits of the receiver apply as if it traded. So do those of its firm, unless the firm made the trades. */
    private RejectReason checkReceiver(int receiver, int firm, CommandSubject subject) {
        if (accounts.firm(receiver) != firm || receiver == block()) {
            return RejectReason.INVALID_RECEIVER;
        }
        RejectReason reason = accounts.checkTrading(receiver, allocation.receiverId);
        if (reason == RejectReason.NULL_VAL
                && exposures.find(allocation.receiverId, instrument().holding) == Exposures.NONE) {
            reason = holdings.checkRoom(receiver);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = firmRisk.checkExposure(receiver, instrument(), allocation.buy, allocation.lots);
        }
        if (reason == RejectReason.NULL_VAL && firm != accounts.firm(block())) {
            reason = firmRisk.checkExposure(firm, instrument(), allocation.buy, allocation.lots);
        }
        subject.allowed = firmRisk.limit(reason, receiver, instrument());
        return reason == RejectReason.NULL_VAL ? checkAvailable(receiver, !allocation.buy) : reason;
    }

    private RejectReason checkAvailable(int account, boolean shares) {
        if (balances.available(balances.find(account, asset(shares))) >= amount(shares)) {
            return credit.checkOutflow(account, asset(shares), amount(shares));
        }
        return shares ? RejectReason.INSUFFICIENT_SHARES : RejectReason.INSUFFICIENT_FUNDS;
    }

    private void begin(ClientId reference) {
        allocation.id = identity.nextId();
        trades.add(allocation.tradesOf(allocation.accountId), -allocation.lots, -allocation.value, -allocation.fee);
        balances.hold(balances.find(block(), asset(allocation.buy)), amount(allocation.buy));
        accounts.addOpenGiveUps(block(), 1);
        change(reference, AllocationState.PENDING);
    }

    private void end(ClientId reference, AllocationState result) {
        assert allocation.state == AllocationState.PENDING && result != AllocationState.PENDING
                : "an allocation ends once";
        balances.release(balances.find(block(), asset(allocation.buy)), amount(allocation.buy));
        accounts.addOpenGiveUps(block(), -1);
        balanceAdjustments.changed(block(), asset(allocation.buy));
        change(reference, result);
        int ownerId = result == AllocationState.BOOKED ? allocation.receiverId : allocation.accountId;
        int owner = accounts.find(ownerId);
        if (accounts.isBlock(owner)) {
            trades.add(allocation.tradesOf(ownerId), allocation.lots, allocation.value, allocation.fee);
        }
        if (result == AllocationState.BOOKED) {
            book(owner);
        }
    }

    private void change(ClientId reference, AllocationState next) {
        allocation.state = next;
        allocations.put(reference, allocation);
        outputs.changed(reference, allocation);
    }

    private void book(int receiver) {
        int exposure = holdings.exposure(receiver, instrument());
        exposures.addTraded(exposure, allocation.lots);
        if (accounts.firm(receiver) != accounts.firm(block())) {
            exposures.addTraded(exposures.ofFirm(exposure), allocation.lots);
        }
        deliver(block(), receiver, allocation.buy);
        deliver(receiver, block(), !allocation.buy);
        outputs.allocated(allocation, /* receives= */ false);
        outputs.allocated(allocation, /* receives= */ true);
    }

    private void deliver(int from, int to, boolean shares) {
        int asset = asset(shares);
        long amount = amount(shares);
        balances.receive(balances.find(from, asset), -amount);
        balances.addToFirm(from, asset, -amount);
        balances.receive(balances.find(to, asset), amount);
        balances.addToFirm(to, asset, amount);
        exitPositions.changed(from, asset);
        balanceAdjustments.changed(to, asset);
    }

    private int asset(boolean shares) {
        return shares ? instrument().baseAssetId : instrument().quoteAssetId;
    }

    private long amount(boolean shares) {
        return shares ? instrument().baseUnits(allocation.lots) : allocation.money();
    }

    private int block() {
        return accounts.find(allocation.accountId);
    }

    private CoreInstrument instrument() {
        return instruments.get(allocation.instrumentId);
    }
}
