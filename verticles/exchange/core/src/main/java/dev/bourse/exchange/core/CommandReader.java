package dev.bourse.exchange.core;

import dev.bourse.exchange.protocol.AddAssetDecoder;
import dev.bourse.exchange.protocol.AddInstrumentDecoder;
import dev.bourse.exchange.protocol.AllocateDecoder;
import dev.bourse.exchange.protocol.AnnounceDepositDecoder;
import dev.bourse.exchange.protocol.CancelAllOfAccountDecoder;
import dev.bourse.exchange.protocol.CancelAllOfInstrumentDecoder;
import dev.bourse.exchange.protocol.CancelOrderDecoder;
import dev.bourse.exchange.protocol.ChangeKycDecoder;
import dev.bourse.exchange.protocol.ChangePhaseDecoder;
import dev.bourse.exchange.protocol.ChangeTransferDecoder;
import dev.bourse.exchange.protocol.CloseAccountDecoder;
import dev.bourse.exchange.protocol.CorrectTransferDecoder;
import dev.bourse.exchange.protocol.DelistInstrumentDecoder;
import dev.bourse.exchange.protocol.DepositDecoder;
import dev.bourse.exchange.protocol.EndDayDecoder;
import dev.bourse.exchange.protocol.EndGiveUpDecoder;
import dev.bourse.exchange.protocol.HashBookDecoder;
import dev.bourse.exchange.protocol.MarkSnapshotDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OpenAccountDecoder;
import dev.bourse.exchange.protocol.OpenFirmAccountDecoder;
import dev.bourse.exchange.protocol.OverrideDayDecoder;
import dev.bourse.exchange.protocol.PlaceOrderDecoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.ReplaceOrderDecoder;
import dev.bourse.exchange.protocol.ScheduleTransitionDecoder;
import dev.bourse.exchange.protocol.SetAccountLimitsDecoder;
import dev.bourse.exchange.protocol.SetApprovalLimitDecoder;
import dev.bourse.exchange.protocol.SetCalendarDecoder;
import dev.bourse.exchange.protocol.SetCancelTimerDecoder;
import dev.bourse.exchange.protocol.SetCapacitiesDecoder;
import dev.bourse.exchange.protocol.SetFeesDecoder;
import dev.bourse.exchange.protocol.SetFirmDecoder;
import dev.bourse.exchange.protocol.SetInstrumentLimitsDecoder;
import dev.bourse.exchange.protocol.SetKillSwitchDecoder;
import dev.bourse.exchange.protocol.SetMarketHaltDecoder;
import dev.bourse.exchange.protocol.SetMatchingPolicyDecoder;
import dev.bourse.exchange.protocol.SetPriceBandsDecoder;
import dev.bourse.exchange.protocol.TickDecoder;
import dev.bourse.exchange.protocol.WithdrawDecoder;
import org.agrona.DirectBuffer;

/**
 * Decodes commands and executes them. Rejects bytes that are not a complete command of this schema. Not thread-safe.
 */
final class CommandReader {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int CORRELATION_ID_END = HEADER + Long.BYTES;

    private final OutputNumbering numbering;
    private final AccountCommands accounts;
    private final TransferCommands transfers;
    private final MarketCommands market;
    private final OrderCommands orders;
    private final MassCancels massCancels;
    private final Markets markets;
    private final Firms firms;
    private final AllocationCommands allocations;

    private final CancelTimers cancelTimers;
    private final CommandOutputs outputs;
    private final CommandOutputs.StateHashing hashing;

    private final OpenAccountDecoder openAccount = new OpenAccountDecoder();
    private final ChangeKycDecoder changeKyc = new ChangeKycDecoder();
    private final CloseAccountDecoder closeAccount = new CloseAccountDecoder();
    private final DepositDecoder deposit = new DepositDecoder();
    private final WithdrawDecoder withdraw = new WithdrawDecoder();
    private final AnnounceDepositDecoder announceDeposit = new AnnounceDepositDecoder();
    private final ChangeTransferDecoder changeTransfer = new ChangeTransferDecoder();
    private final CorrectTransferDecoder correctTransfer = new CorrectTransferDecoder();
    private final SetApprovalLimitDecoder setApprovalLimit = new SetApprovalLimitDecoder();
    private final AddAssetDecoder addAsset = new AddAssetDecoder();
    private final AddInstrumentDecoder addInstrument = new AddInstrumentDecoder();
    private final SetInstrumentLimitsDecoder setInstrumentLimits = new SetInstrumentLimitsDecoder();
    private final SetAccountLimitsDecoder setAccountLimits = new SetAccountLimitsDecoder();
    private final SetCapacitiesDecoder setCapacities = new SetCapacitiesDecoder();
    private final SetFeesDecoder setFees = new SetFeesDecoder();
    private final SetMatchingPolicyDecoder setMatchingPolicy = new SetMatchingPolicyDecoder();
    private final SetPriceBandsDecoder setPriceBands = new SetPriceBandsDecoder();
    private final ChangePhaseDecoder changePhase = new ChangePhaseDecoder();
    private final SetMarketHaltDecoder setMarketHalt = new SetMarketHaltDecoder();
    private final HashBookDecoder hashBook = new HashBookDecoder();
    private final DelistInstrumentDecoder delistInstrument = new DelistInstrumentDecoder();
    private final PlaceOrderDecoder placeOrder = new PlaceOrderDecoder();
    private final PlaceOrderWithOptionsDecoder placeOrderWithOptions = new PlaceOrderWithOptionsDecoder();
    private final SetCancelTimerDecoder setCancelTimer = new SetCancelTimerDecoder();
    private final ReplaceOrderDecoder replaceOrder = new ReplaceOrderDecoder();
    private final CancelOrderDecoder cancelOrder = new CancelOrderDecoder();
    private final CancelAllOfAccountDecoder cancelAllOfAccount = new CancelAllOfAccountDecoder();
    private final CancelAllOfInstrumentDecoder cancelAllOfInstrument = new CancelAllOfInstrumentDecoder();
    private final SetKillSwitchDecoder setKillSwitch = new SetKillSwitchDecoder();
    private final SetCalendarDecoder setCalendar = new SetCalendarDecoder();
    private final ScheduleTransitionDecoder scheduleTransition = new ScheduleTransitionDecoder();
    private final OverrideDayDecoder overrideDay = new OverrideDayDecoder();
    private final MarkSnapshotDecoder markSnapshot = new MarkSnapshotDecoder();

    private final SetFirmDecoder setFirm = new SetFirmDecoder();
    private final OpenFirmAccountDecoder openFirmAccount = new OpenFirmAccountDecoder();
    private final AllocateDecoder allocate = new AllocateDecoder();
    private final EndGiveUpDecoder endGiveUp = new EndGiveUpDecoder();

    CommandReader(CoreState state, CommandOutputs outputs, CommandOutputs.StateHashing hashing) {
        numbering = state.numbering;
        accounts = new AccountCommands(state);
        transfers = new TransferCommands(state);
        market = new MarketCommands(state);
        orders = new OrderCommands(state);
        massCancels = new MassCancels(state);
        markets = state.markets;
        firms = state.firms;
        allocations = new AllocationCommands(state);
        cancelTimers = state.cancelTimers;
        this.outputs = outputs;
        this.hashing = hashing;
    }

    /** Runs everything that is due by the current time. */
    void passTime() {
        markets.passTime();
    }

    /** Executes a command. Returns the reason for a rejection, or NULL_VAL. */
    RejectReason read(
            DirectBuffer buffer, int offset, int length, MessageHeaderDecoder header, CommandSubject subject) {
        int templateId = header.templateId();
        int blockLength = header.blockLength();
        int version = header.version();
        if (length >= CORRELATION_ID_END) {
            numbering.correlationId = buffer.getLong(offset + HEADER, MessageHeaderDecoder.BYTE_ORDER);
        }
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID || version > MessageHeaderDecoder.SCHEMA_VERSION) {
            return RejectReason.UNKNOWN_VERSION;
        }
        int min = minBlockLength(templateId);
        if (min < 0) {
            return RejectReason.UNKNOWN_TEMPLATE;
        }
        if (blockLength < min || length < HEADER + blockLength) {
            return RejectReason.MALFORMED;
        }
        int at = offset + HEADER;
        return switch (templateId) {
            case PlaceOrderDecoder.TEMPLATE_ID ->
                orders.place(placeOrder.wrap(buffer, at, blockLength, version), subject);
            case CancelOrderDecoder.TEMPLATE_ID ->
                orders.cancel(cancelOrder.wrap(buffer, at, blockLength, version), subject);
            case ReplaceOrderDecoder.TEMPLATE_ID ->
                orders.replace(replaceOrder.wrap(buffer, at, blockLength, version), subject);
            default -> readOptions(buffer, at, templateId, blockLength, version, subject);
        };
    }

    /** Executes a command about options of orders. */
    private RejectReason readOptions(
            DirectBuffer buffer, int at, int templateId, int blockLength, int version, CommandSubject subject) {
        return switch (templateId) {
            case PlaceOrderWithOptionsDecoder.TEMPLATE_ID ->
                orders.place(placeOrderWithOptions.wrap(buffer, at, blockLength, version), subject);
            case SetCancelTimerDecoder.TEMPLATE_ID ->
                cancelTimers.set(setCancelTimer.wrap(buffer, at, blockLength, version), subject);
            default -> readRare(buffer, at, templateId, blockLength, version, subject);
        };
    }

    private RejectReason readRare(
            DirectBuffer buffer, int at, int templateId, int blockLength, int version, CommandSubject subject) {
        return switch (templateId) {
            case OpenAccountDecoder.TEMPLATE_ID ->
                accounts.open(openAccount.wrap(buffer, at, blockLength, version), subject);
            case ChangeKycDecoder.TEMPLATE_ID ->
                accounts.changeKyc(changeKyc.wrap(buffer, at, blockLength, version), subject);
            case CloseAccountDecoder.TEMPLATE_ID ->
                accounts.close(closeAccount.wrap(buffer, at, blockLength, version), subject);
            case AddAssetDecoder.TEMPLATE_ID ->
                market.addAsset(addAsset.wrap(buffer, at, blockLength, version), subject);
            case AddInstrumentDecoder.TEMPLATE_ID ->
                market.addInstrument(addInstrument.wrap(buffer, at, blockLength, version), subject);
            case SetInstrumentLimitsDecoder.TEMPLATE_ID ->
                market.setLimits(setInstrumentLimits.wrap(buffer, at, blockLength, version), subject);
            case SetAccountLimitsDecoder.TEMPLATE_ID ->
                accounts.setLimits(setAccountLimits.wrap(buffer, at, blockLength, version), subject);
            case SetCapacitiesDecoder.TEMPLATE_ID ->
                market.setCapacities(setCapacities.wrap(buffer, at, blockLength, version), subject);
            case SetFeesDecoder.TEMPLATE_ID -> market.setFees(setFees.wrap(buffer, at, blockLength, version), subject);
            case SetMatchingPolicyDecoder.TEMPLATE_ID ->
                market.setMatchingPolicy(setMatchingPolicy.wrap(buffer, at, blockLength, version), subject);
            case SetPriceBandsDecoder.TEMPLATE_ID ->
                market.setPriceBands(setPriceBands.wrap(buffer, at, blockLength, version), subject);
            case ChangePhaseDecoder.TEMPLATE_ID ->
                market.changePhase(changePhase.wrap(buffer, at, blockLength, version), subject);
            case SetMarketHaltDecoder.TEMPLATE_ID ->
                market.setHalt(setMarketHalt.wrap(buffer, at, blockLength, version), subject);
            case HashBookDecoder.TEMPLATE_ID ->
                market.hashBook(hashBook.wrap(buffer, at, blockLength, version), subject);
            case DelistInstrumentDecoder.TEMPLATE_ID ->
                market.delist(delistInstrument.wrap(buffer, at, blockLength, version), subject);
            case CancelAllOfAccountDecoder.TEMPLATE_ID ->
                massCancels.ofAccount(cancelAllOfAccount.wrap(buffer, at, blockLength, version), subject);
            case CancelAllOfInstrumentDecoder.TEMPLATE_ID ->
                massCancels.ofInstrument(cancelAllOfInstrument.wrap(buffer, at, blockLength, version), subject);
            case SetKillSwitchDecoder.TEMPLATE_ID ->
                massCancels.setKillSwitch(setKillSwitch.wrap(buffer, at, blockLength, version), subject);
            case TickDecoder.TEMPLATE_ID -> RejectReason.NULL_VAL;
            case EndDayDecoder.TEMPLATE_ID -> {
                markets.endDays();
                yield RejectReason.NULL_VAL;
            }
            case MarkSnapshotDecoder.TEMPLATE_ID -> {
                markSnapshot.wrap(buffer, at, blockLength, version);
                outputs.snapshotMarked(markSnapshot.snapshotId(), hashing);
                yield RejectReason.NULL_VAL;
            }
            default -> readTransfer(buffer, at, templateId, blockLength, version, subject);
        };
    }

    /** Executes a command about deposits and withdrawals. */
    private RejectReason readTransfer(
            DirectBuffer buffer, int at, int templateId, int blockLength, int version, CommandSubject subject) {
        return switch (templateId) {
            case DepositDecoder.TEMPLATE_ID ->
                transfers.deposit(deposit.wrap(buffer, at, blockLength, version), subject);
            case WithdrawDecoder.TEMPLATE_ID ->
                transfers.withdraw(withdraw.wrap(buffer, at, blockLength, version), subject);
            case AnnounceDepositDecoder.TEMPLATE_ID ->
                transfers.announce(announceDeposit.wrap(buffer, at, blockLength, version), subject);
            case ChangeTransferDecoder.TEMPLATE_ID ->
                transfers.change(changeTransfer.wrap(buffer, at, blockLength, version), subject);
            case CorrectTransferDecoder.TEMPLATE_ID ->
                transfers.correct(correctTransfer.wrap(buffer, at, blockLength, version), subject);
            case SetApprovalLimitDecoder.TEMPLATE_ID ->
                transfers.setApprovalLimit(setApprovalLimit.wrap(buffer, at, blockLength, version), subject);
            default -> readDay(buffer, at, templateId, blockLength, version, subject);
        };
    }

    /** Executes a command about trading days. */
    private RejectReason readDay(
            DirectBuffer buffer, int at, int templateId, int blockLength, int version, CommandSubject subject) {
        return switch (templateId) {
            case SetCalendarDecoder.TEMPLATE_ID ->
                markets.setCalendar(setCalendar.wrap(buffer, at, blockLength, version), subject);
            case ScheduleTransitionDecoder.TEMPLATE_ID ->
                markets.schedule(scheduleTransition.wrap(buffer, at, blockLength, version), subject);
            case OverrideDayDecoder.TEMPLATE_ID ->
                markets.override(overrideDay.wrap(buffer, at, blockLength, version), subject);
            default -> readFirm(buffer, at, templateId, blockLength, version, subject);
        };
    }

    /** Executes a command about firms and allocations. */
    private RejectReason readFirm(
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

    /**
     * Returns the block length of a command in this version of the schema, or -1 if the template id is not a command.
     */
    private static int minBlockLength(int templateId) {
        return switch (templateId) {
            case PlaceOrderDecoder.TEMPLATE_ID -> PlaceOrderDecoder.BLOCK_LENGTH;
            case CancelOrderDecoder.TEMPLATE_ID -> CancelOrderDecoder.BLOCK_LENGTH;
            case ReplaceOrderDecoder.TEMPLATE_ID -> ReplaceOrderDecoder.BLOCK_LENGTH;
            case PlaceOrderWithOptionsDecoder.TEMPLATE_ID -> PlaceOrderWithOptionsDecoder.BLOCK_LENGTH;
            case SetCancelTimerDecoder.TEMPLATE_ID -> SetCancelTimerDecoder.BLOCK_LENGTH;
            case OpenAccountDecoder.TEMPLATE_ID -> OpenAccountDecoder.BLOCK_LENGTH;
            case ChangeKycDecoder.TEMPLATE_ID -> ChangeKycDecoder.BLOCK_LENGTH;
            case CloseAccountDecoder.TEMPLATE_ID -> CloseAccountDecoder.BLOCK_LENGTH;
            case DepositDecoder.TEMPLATE_ID -> DepositDecoder.BLOCK_LENGTH;
            case WithdrawDecoder.TEMPLATE_ID -> WithdrawDecoder.BLOCK_LENGTH;
            case AnnounceDepositDecoder.TEMPLATE_ID -> AnnounceDepositDecoder.BLOCK_LENGTH;
            case ChangeTransferDecoder.TEMPLATE_ID -> ChangeTransferDecoder.BLOCK_LENGTH;
            case CorrectTransferDecoder.TEMPLATE_ID -> CorrectTransferDecoder.BLOCK_LENGTH;
            case SetApprovalLimitDecoder.TEMPLATE_ID -> SetApprovalLimitDecoder.BLOCK_LENGTH;
            case AddAssetDecoder.TEMPLATE_ID -> AddAssetDecoder.BLOCK_LENGTH;
            case AddInstrumentDecoder.TEMPLATE_ID -> AddInstrumentDecoder.BLOCK_LENGTH;
            case SetInstrumentLimitsDecoder.TEMPLATE_ID -> SetInstrumentLimitsDecoder.BLOCK_LENGTH;
            case SetAccountLimitsDecoder.TEMPLATE_ID -> SetAccountLimitsDecoder.BLOCK_LENGTH;
            case SetCapacitiesDecoder.TEMPLATE_ID -> SetCapacitiesDecoder.BLOCK_LENGTH;
            case SetFeesDecoder.TEMPLATE_ID -> SetFeesDecoder.BLOCK_LENGTH;
            case SetMatchingPolicyDecoder.TEMPLATE_ID -> SetMatchingPolicyDecoder.BLOCK_LENGTH;
            case SetPriceBandsDecoder.TEMPLATE_ID -> SetPriceBandsDecoder.BLOCK_LENGTH;
            case ChangePhaseDecoder.TEMPLATE_ID -> ChangePhaseDecoder.BLOCK_LENGTH;
            case SetMarketHaltDecoder.TEMPLATE_ID -> SetMarketHaltDecoder.BLOCK_LENGTH;
            case HashBookDecoder.TEMPLATE_ID -> HashBookDecoder.BLOCK_LENGTH;
            case DelistInstrumentDecoder.TEMPLATE_ID -> DelistInstrumentDecoder.BLOCK_LENGTH;
            case CancelAllOfAccountDecoder.TEMPLATE_ID -> CancelAllOfAccountDecoder.BLOCK_LENGTH;
            case CancelAllOfInstrumentDecoder.TEMPLATE_ID -> CancelAllOfInstrumentDecoder.BLOCK_LENGTH;
            case SetKillSwitchDecoder.TEMPLATE_ID -> SetKillSwitchDecoder.BLOCK_LENGTH;
            case TickDecoder.TEMPLATE_ID -> TickDecoder.BLOCK_LENGTH;
            case EndDayDecoder.TEMPLATE_ID -> EndDayDecoder.BLOCK_LENGTH;
            case MarkSnapshotDecoder.TEMPLATE_ID -> MarkSnapshotDecoder.BLOCK_LENGTH;
            case SetCalendarDecoder.TEMPLATE_ID -> SetCalendarDecoder.BLOCK_LENGTH;
            case ScheduleTransitionDecoder.TEMPLATE_ID -> ScheduleTransitionDecoder.BLOCK_LENGTH;
            case OverrideDayDecoder.TEMPLATE_ID -> OverrideDayDecoder.BLOCK_LENGTH;
            case SetFirmDecoder.TEMPLATE_ID -> SetFirmDecoder.BLOCK_LENGTH;
            case OpenFirmAccountDecoder.TEMPLATE_ID -> OpenFirmAccountDecoder.BLOCK_LENGTH;
            case AllocateDecoder.TEMPLATE_ID -> AllocateDecoder.BLOCK_LENGTH;
            case EndGiveUpDecoder.TEMPLATE_ID -> EndGiveUpDecoder.BLOCK_LENGTH;
            default -> -1;
        };
    }
}
