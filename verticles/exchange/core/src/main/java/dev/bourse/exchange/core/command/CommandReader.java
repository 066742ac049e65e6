package dev.bourse.exchange.core.command;

import dev.bourse.exchange.core.action.CorporateActions;
import dev.bourse.exchange.core.admission.OrderCommands;
import dev.bourse.exchange.core.money.AllocationCommands;
import dev.bourse.exchange.core.money.Fees;
import dev.bourse.exchange.core.money.TransferCommands;
import dev.bourse.exchange.core.order.CancelTimers;
import dev.bourse.exchange.core.order.Margins;
import dev.bourse.exchange.core.order.MassCancels;
import dev.bourse.exchange.core.output.CommandOutputs;
import dev.bourse.exchange.core.phase.CircuitBreaker;
import dev.bourse.exchange.core.phase.TradingDays;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.sequence.VersionInForce;
import dev.bourse.exchange.core.sequence.VersionOffers;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.core.table.RandomEnds;
import dev.bourse.exchange.protocol.AddAssetDecoder;
import dev.bourse.exchange.protocol.AddInstrumentDecoder;
import dev.bourse.exchange.protocol.AllocateDecoder;
import dev.bourse.exchange.protocol.AmendTradeDecoder;
import dev.bourse.exchange.protocol.AnnounceDepositDecoder;
import dev.bourse.exchange.protocol.BeginTimelineDecoder;
import dev.bourse.exchange.protocol.CancelActionDecoder;
import dev.bourse.exchange.protocol.CancelAllOfAccountDecoder;
import dev.bourse.exchange.protocol.CancelAllOfInstrumentDecoder;
import dev.bourse.exchange.protocol.CancelOrderDecoder;
import dev.bourse.exchange.protocol.ChangeKycDecoder;
import dev.bourse.exchange.protocol.ChangePhaseDecoder;
import dev.bourse.exchange.protocol.ChangeTransferDecoder;
import dev.bourse.exchange.protocol.CloseAccountDecoder;
import dev.bourse.exchange.protocol.CorrectTransferDecoder;
import dev.bourse.exchange.protocol.DeclareMarketDecoder;
import dev.bourse.exchange.protocol.DeclareStoreDecoder;
import dev.bourse.exchange.protocol.DelistInstrumentDecoder;
import dev.bourse.exchange.protocol.DepositDecoder;
import dev.bourse.exchange.protocol.EndDayDecoder;
import dev.bourse.exchange.protocol.EndGiveUpDecoder;
import dev.bourse.exchange.protocol.HashBookDecoder;
import dev.bourse.exchange.protocol.MarkSnapshotDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OfferVersionDecoder;
import dev.bourse.exchange.protocol.OpenAccountDecoder;
import dev.bourse.exchange.protocol.OpenFirmAccountDecoder;
import dev.bourse.exchange.protocol.OverrideDayDecoder;
import dev.bourse.exchange.protocol.PlaceOrderDecoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.ReplaceOrderDecoder;
import dev.bourse.exchange.protocol.ReplaceOrderWithKeyDecoder;
import dev.bourse.exchange.protocol.ScheduleActionDecoder;
import dev.bourse.exchange.protocol.ScheduleTransitionDecoder;
import dev.bourse.exchange.protocol.SeedAuctionsDecoder;
import dev.bourse.exchange.protocol.SetAccountLimitsDecoder;
import dev.bourse.exchange.protocol.SetApprovalLimitDecoder;
import dev.bourse.exchange.protocol.SetBoundsDecoder;
import dev.bourse.exchange.protocol.SetCalendarDecoder;
import dev.bourse.exchange.protocol.SetCancelTimerDecoder;
import dev.bourse.exchange.protocol.SetCapacitiesDecoder;
import dev.bourse.exchange.protocol.SetCircuitBreakerDecoder;
import dev.bourse.exchange.protocol.SetDurationsDecoder;
import dev.bourse.exchange.protocol.SetFeeScheduleDecoder;
import dev.bourse.exchange.protocol.SetFeesDecoder;
import dev.bourse.exchange.protocol.SetFirmDecoder;
import dev.bourse.exchange.protocol.SetIndexMemberDecoder;
import dev.bourse.exchange.protocol.SetInstrumentLimitsDecoder;
import dev.bourse.exchange.protocol.SetKillSwitchDecoder;
import dev.bourse.exchange.protocol.SetMarketHaltDecoder;
import dev.bourse.exchange.protocol.SetMatchingPolicyDecoder;
import dev.bourse.exchange.protocol.SetPriceBandsDecoder;
import dev.bourse.exchange.protocol.SetShortLimitDecoder;
import dev.bourse.exchange.protocol.SetTicksDecoder;
import dev.bourse.exchange.protocol.SetWithdrawalFreezeDecoder;
import dev.bourse.exchange.protocol.TickDecoder;
import dev.bourse.exchange.protocol.WithdrawDecoder;
import dev.bourse.exchange.schema.CoreSchema;
import dev.bourse.exchange.schema.Widening;
import dev.bourse.market.snapshot.DataVersion;
import org.agrona.DirectBuffer;

/**
 * Decodes commands and executes them. Rejects bytes that are not a complete command of this schema. Not thread-safe.
 */
public final class CommandReader {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int CORRELATION_ID_END = HEADER + Long.BYTES;

    private final VersionInForce inForce;
    private final OutputNumbering numbering;
    private final RandomEnds randomEnds;
    private final Identity identity;
    private final Fees fees;
    private final TransferCommands transferCommands;
    private final AllocationCommands allocationCommands;
    private final Margins margins;
    private final MassCancels massCancels;
    private final CancelTimers cancelTimers;
    private final OrderCommands orderCommands;
    private final CorporateActions actions;
    private final CircuitBreaker breaker;
    private final TradingDays days;
    private final AccountCommands accountCommands;
    private final MarketCommands marketCommands;
    private final CalendarCommands calendars;
    private final TimelineCommands timelineCommands;
    private final Firms firms;
    private final FixSessions fixSessions;
    private final TradeAmendments amendments;
    private final VersionOffers offers;
    private final CommandOutputs commandOutputs;
    private final CommandOutputs.StateHashing hashing;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Widening widening = new Widening(CoreSchema.CORE, true);

    private final OpenAccountDecoder openAccount = new OpenAccountDecoder();
    private final ChangeKycDecoder changeKyc = new ChangeKycDecoder();
    private final CloseAccountDecoder closeAccount = new CloseAccountDecoder();
    private final DepositDecoder deposit = new DepositDecoder();
    private final WithdrawDecoder withdraw = new WithdrawDecoder();
    private final AnnounceDepositDecoder announceDeposit = new AnnounceDepositDecoder();
    private final ChangeTransferDecoder changeTransfer = new ChangeTransferDecoder();
    private final CorrectTransferDecoder correctTransfer = new CorrectTransferDecoder();
    private final SetApprovalLimitDecoder setApprovalLimit = new SetApprovalLimitDecoder();
    private final SetWithdrawalFreezeDecoder setWithdrawalFreeze = new SetWithdrawalFreezeDecoder();
    private final DeclareMarketDecoder declareMarket = new DeclareMarketDecoder();
    private final BeginTimelineDecoder beginTimeline = new BeginTimelineDecoder();
    private final DeclareStoreDecoder declareStore = new DeclareStoreDecoder();
    private final AddAssetDecoder addAsset = new AddAssetDecoder();
    private final AddInstrumentDecoder addInstrument = new AddInstrumentDecoder();
    private final SetInstrumentLimitsDecoder setInstrumentLimits = new SetInstrumentLimitsDecoder();
    private final SetAccountLimitsDecoder setAccountLimits = new SetAccountLimitsDecoder();
    private final SetShortLimitDecoder setShortLimit = new SetShortLimitDecoder();
    private final SetCapacitiesDecoder setCapacities = new SetCapacitiesDecoder();
    private final SetBoundsDecoder setBounds = new SetBoundsDecoder();
    private final SetTicksDecoder setTicks = new SetTicksDecoder();
    private final SetFeesDecoder setFees = new SetFeesDecoder();
    private final SetMatchingPolicyDecoder setMatchingPolicy = new SetMatchingPolicyDecoder();
    private final SetPriceBandsDecoder setPriceBands = new SetPriceBandsDecoder();
    private final ChangePhaseDecoder changePhase = new ChangePhaseDecoder();
    private final SetMarketHaltDecoder setMarketHalt = new SetMarketHaltDecoder();
    private final SeedAuctionsDecoder seedAuctions = new SeedAuctionsDecoder();
    private final SetDurationsDecoder setDurations = new SetDurationsDecoder();
    private final SetCircuitBreakerDecoder setCircuitBreaker = new SetCircuitBreakerDecoder();
    private final SetIndexMemberDecoder setIndexMember = new SetIndexMemberDecoder();
    private final SetFeeScheduleDecoder setFeeSchedule = new SetFeeScheduleDecoder();
    private final HashBookDecoder hashBook = new HashBookDecoder();
    private final DelistInstrumentDecoder delistInstrument = new DelistInstrumentDecoder();
    private final PlaceOrderDecoder placeOrder = new PlaceOrderDecoder();
    private final PlaceOrderWithOptionsDecoder placeOrderWithOptions = new PlaceOrderWithOptionsDecoder();
    private final SetCancelTimerDecoder setCancelTimer = new SetCancelTimerDecoder();
    private final ReplaceOrderDecoder replaceOrder = new ReplaceOrderDecoder();
    private final ReplaceOrderWithKeyDecoder replaceOrderWithKey = new ReplaceOrderWithKeyDecoder();
    private final CancelOrderDecoder cancelOrder = new CancelOrderDecoder();
    private final CancelAllOfAccountDecoder cancelAllOfAccount = new CancelAllOfAccountDecoder();
    private final CancelAllOfInstrumentDecoder cancelAllOfInstrument = new CancelAllOfInstrumentDecoder();
    private final SetKillSwitchDecoder setKillSwitch = new SetKillSwitchDecoder();
    private final SetCalendarDecoder setCalendar = new SetCalendarDecoder();
    private final ScheduleTransitionDecoder scheduleTransition = new ScheduleTransitionDecoder();
    private final OverrideDayDecoder overrideDay = new OverrideDayDecoder();
    private final MarkSnapshotDecoder markSnapshot = new MarkSnapshotDecoder();

    private final ScheduleActionDecoder scheduleAction = new ScheduleActionDecoder();
    private final CancelActionDecoder cancelAction = new CancelActionDecoder();
    private final SetFirmDecoder setFirm = new SetFirmDecoder();
    private final OpenFirmAccountDecoder openFirmAccount = new OpenFirmAccountDecoder();
    private final AllocateDecoder allocate = new AllocateDecoder();
    private final AmendTradeDecoder amendTrade = new AmendTradeDecoder();
    private final EndGiveUpDecoder endGiveUp = new EndGiveUpDecoder();
    private final OfferVersionDecoder offerVersion = new OfferVersionDecoder();
    private int versionOfSender;

    public CommandReader(
            VersionInForce inForce,
            OutputNumbering numbering,
            RandomEnds randomEnds,
            Identity identity,
            Fees fees,
            TransferCommands transferCommands,
            AllocationCommands allocationCommands,
            Margins margins,
            MassCancels massCancels,
            CancelTimers cancelTimers,
            OrderCommands orderCommands,
            CorporateActions actions,
            CircuitBreaker breaker,
            TradingDays days,
            AccountCommands accountCommands,
            MarketCommands marketCommands,
            CalendarCommands calendars,
            TimelineCommands timelineCommands,
            Firms firms,
            FixSessions fixSessions,
            TradeAmendments amendments,
            VersionOffers offers,
            CommandOutputs commandOutputs,
            CommandOutputs.StateHashing hashing) {
        this.inForce = inForce;
        this.numbering = numbering;
        this.randomEnds = randomEnds;
        this.identity = identity;
        this.fees = fees;
        this.transferCommands = transferCommands;
        this.allocationCommands = allocationCommands;
        this.margins = margins;
        this.massCancels = massCancels;
        this.cancelTimers = cancelTimers;
        this.orderCommands = orderCommands;
        this.actions = actions;
        this.breaker = breaker;
        this.days = days;
        this.accountCommands = accountCommands;
        this.marketCommands = marketCommands;
        this.calendars = calendars;
        this.timelineCommands = timelineCommands;
        this.firms = firms;
        this.fixSessions = fixSessions;
        this.amendments = amendments;
        this.offers = offers;
        this.commandOutputs = commandOutputs;
        this.hashing = hashing;
    }

    /** Returns whether a command begins a timeline. */
    public boolean beginsTimeline(DirectBuffer buffer, int offset, int length) {
        return length >= HEADER && header.wrap(buffer, offset).templateId() == BeginTimelineDecoder.TEMPLATE_ID;
    }

    /** Executes a command. Returns the reason for a rejection, or NULL_VAL. */
    public RejectReason read(DirectBuffer buffer, int offset, int length, CommandSubject subject) {
        if (length < HEADER) {
            return RejectReason.MALFORMED;
        }
        subject.templateId = header.wrap(buffer, offset).templateId();
        if (length >= CORRELATION_ID_END) {
            numbering.correlationId = buffer.getLong(offset + HEADER, MessageHeaderDecoder.BYTE_ORDER);
        }
        if (numbering.commandNumber == 1 && header.schemaId() == MessageHeaderDecoder.SCHEMA_ID) {
            inForce.set(DataVersion.require("the journal", header.version()));
        }
        RejectReason unknown = inForce.check(buffer, offset, length, header);
        if (unknown != RejectReason.NULL_VAL) {
            return unknown;
        }
        int templateId = header.templateId();
        int blockLength = header.blockLength();
        versionOfSender = header.version();
        return widening.widen(buffer, offset)
                ? execute(widening.message(), HEADER, templateId, widening.length() - HEADER, subject)
                : execute(buffer, offset + HEADER, templateId, blockLength, subject);
    }

    /** Executes a command that has all fields of this build. */
    private RejectReason execute(DirectBuffer buffer, int at, int templateId, int blockLength, CommandSubject subject) {
        int version = MessageHeaderDecoder.SCHEMA_VERSION;
        return switch (templateId) {
            case PlaceOrderDecoder.TEMPLATE_ID ->
                orderCommands.place(placeOrder.wrap(buffer, at, blockLength, version), subject);
            case CancelOrderDecoder.TEMPLATE_ID ->
                orderCommands.cancel(cancelOrder.wrap(buffer, at, blockLength, version), subject);
            case ReplaceOrderDecoder.TEMPLATE_ID ->
                orderCommands.replace(replaceOrder.wrap(buffer, at, blockLength, version), subject);
            default -> readOptions(buffer, at, templateId, blockLength, version, subject);
        };
    }

    /** Executes a command about options and bounds of orders. */
    private RejectReason readOptions(
            DirectBuffer buffer, int at, int templateId, int blockLength, int version, CommandSubject subject) {
        return switch (templateId) {
            case PlaceOrderWithOptionsDecoder.TEMPLATE_ID ->
                orderCommands.place(placeOrderWithOptions.wrap(buffer, at, blockLength, version), subject);
            case ReplaceOrderWithKeyDecoder.TEMPLATE_ID ->
                orderCommands.replace(replaceOrderWithKey.wrap(buffer, at, blockLength, version), subject);
            case SetBoundsDecoder.TEMPLATE_ID ->
                marketCommands.setBounds(setBounds.wrap(buffer, at, blockLength, version), subject);
            case SetTicksDecoder.TEMPLATE_ID ->
                marketCommands.setTicks(setTicks.wrap(buffer, at, blockLength, version), subject);
            case SetCancelTimerDecoder.TEMPLATE_ID ->
                cancelTimers.set(setCancelTimer.wrap(buffer, at, blockLength, version), subject);
            default -> readRare(buffer, at, templateId, blockLength, version, subject);
        };
    }

    private RejectReason readRare(
            DirectBuffer buffer, int at, int templateId, int blockLength, int version, CommandSubject subject) {
        return switch (templateId) {
            case OpenAccountDecoder.TEMPLATE_ID ->
                accountCommands.open(openAccount.wrap(buffer, at, blockLength, version), subject);
            case ChangeKycDecoder.TEMPLATE_ID ->
                accountCommands.changeKyc(changeKyc.wrap(buffer, at, blockLength, version), subject);
            case CloseAccountDecoder.TEMPLATE_ID ->
                accountCommands.close(closeAccount.wrap(buffer, at, blockLength, version), subject);
            case AddAssetDecoder.TEMPLATE_ID ->
                marketCommands.addAsset(addAsset.wrap(buffer, at, blockLength, version), subject);
            case AddInstrumentDecoder.TEMPLATE_ID ->
                marketCommands.addInstrument(addInstrument.wrap(buffer, at, blockLength, version), subject);
            case SetInstrumentLimitsDecoder.TEMPLATE_ID ->
                marketCommands.setLimits(setInstrumentLimits.wrap(buffer, at, blockLength, version), subject);
            case SetAccountLimitsDecoder.TEMPLATE_ID ->
                accountCommands.setLimits(setAccountLimits.wrap(buffer, at, blockLength, version), subject);
            case SetCapacitiesDecoder.TEMPLATE_ID ->
                marketCommands.setCapacities(setCapacities.wrap(buffer, at, blockLength, version), subject);
            case SetFeesDecoder.TEMPLATE_ID -> marketCommands.setFees(setFees.wrap(buffer, at, blockLength, version), subject);
            case SetMatchingPolicyDecoder.TEMPLATE_ID ->
                marketCommands.setMatchingPolicy(setMatchingPolicy.wrap(buffer, at, blockLength, version), subject);
            case SetPriceBandsDecoder.TEMPLATE_ID ->
                marketCommands.setPriceBands(setPriceBands.wrap(buffer, at, blockLength, version), subject);
            case ChangePhaseDecoder.TEMPLATE_ID ->
                marketCommands.changePhase(changePhase.wrap(buffer, at, blockLength, version), subject);
            case SetMarketHaltDecoder.TEMPLATE_ID ->
                marketCommands.setHalt(setMarketHalt.wrap(buffer, at, blockLength, version), subject);
            case HashBookDecoder.TEMPLATE_ID ->
                marketCommands.hashBook(hashBook.wrap(buffer, at, blockLength, version), subject);
            case DelistInstrumentDecoder.TEMPLATE_ID ->
                marketCommands.delist(delistInstrument.wrap(buffer, at, blockLength, version), subject);
            case CancelAllOfAccountDecoder.TEMPLATE_ID ->
                massCancels.ofAccount(cancelAllOfAccount.wrap(buffer, at, blockLength, version), subject);
            case CancelAllOfInstrumentDecoder.TEMPLATE_ID ->
                massCancels.ofInstrument(cancelAllOfInstrument.wrap(buffer, at, blockLength, version), subject);
            case SetKillSwitchDecoder.TEMPLATE_ID ->
                massCancels.setKillSwitch(setKillSwitch.wrap(buffer, at, blockLength, version), subject);
            case TickDecoder.TEMPLATE_ID -> RejectReason.NULL_VAL;
            case EndDayDecoder.TEMPLATE_ID -> {
                days.endDays();
                yield RejectReason.NULL_VAL;
            }
            case MarkSnapshotDecoder.TEMPLATE_ID -> {
                markSnapshot.wrap(buffer, at, blockLength, version);
                commandOutputs.snapshotMarked(markSnapshot.snapshotId(), hashing);
                yield RejectReason.NULL_VAL;
            }
            default -> readTransfer(buffer, at, templateId, blockLength, version, subject);
        };
    }

    /** Executes a command about deposits, withdrawals, amended trades and short sales. */
    private RejectReason readTransfer(
            DirectBuffer buffer, int at, int templateId, int blockLength, int version, CommandSubject subject) {
        return switch (templateId) {
            case DepositDecoder.TEMPLATE_ID ->
                transferCommands.deposit(deposit.wrap(buffer, at, blockLength, version), subject);
            case WithdrawDecoder.TEMPLATE_ID ->
                transferCommands.withdraw(withdraw.wrap(buffer, at, blockLength, version), subject);
            case AnnounceDepositDecoder.TEMPLATE_ID ->
                transferCommands.announce(announceDeposit.wrap(buffer, at, blockLength, version), subject);
            case ChangeTransferDecoder.TEMPLATE_ID ->
                transferCommands.change(changeTransfer.wrap(buffer, at, blockLength, version), subject);
            case CorrectTransferDecoder.TEMPLATE_ID ->
                transferCommands.correct(correctTransfer.wrap(buffer, at, blockLength, version), subject);
            case AmendTradeDecoder.TEMPLATE_ID ->
                amendments.amend(amendTrade.wrap(buffer, at, blockLength, version), subject);
            case SetShortLimitDecoder.TEMPLATE_ID ->
                margins.setLimit(setShortLimit.wrap(buffer, at, blockLength, version), subject);
            case SetApprovalLimitDecoder.TEMPLATE_ID ->
                transferCommands.setApprovalLimit(setApprovalLimit.wrap(buffer, at, blockLength, version), subject);
            case SetWithdrawalFreezeDecoder.TEMPLATE_ID ->
                transferCommands.setFreeze(setWithdrawalFreeze.wrap(buffer, at, blockLength, version), subject);
            default -> readInterruption(buffer, at, templateId, blockLength, version, subject);
        };
    }

    /** Executes a command about auctions, the circuit breaker or fee schedules. */
    private RejectReason readInterruption(
            DirectBuffer buffer, int at, int templateId, int blockLength, int version, CommandSubject subject) {
        return switch (templateId) {
            case SeedAuctionsDecoder.TEMPLATE_ID ->
                randomEnds.seed(seedAuctions.wrap(buffer, at, blockLength, version));
            case SetDurationsDecoder.TEMPLATE_ID ->
                marketCommands.setDurations(setDurations.wrap(buffer, at, blockLength, version), subject);
            case SetCircuitBreakerDecoder.TEMPLATE_ID ->
                breaker.set(setCircuitBreaker.wrap(buffer, at, blockLength, version));
            case SetIndexMemberDecoder.TEMPLATE_ID ->
                marketCommands.setIndexMember(setIndexMember.wrap(buffer, at, blockLength, version), subject);
            case SetFeeScheduleDecoder.TEMPLATE_ID ->
                fees.set(setFeeSchedule.wrap(buffer, at, blockLength, version), subject);
            default -> readDay(buffer, at, templateId, blockLength, version, subject);
        };
    }

    /** Executes a command about the identity of the market or its trading days. */
    private RejectReason readDay(
            DirectBuffer buffer, int at, int templateId, int blockLength, int version, CommandSubject subject) {
        return switch (templateId) {
            case DeclareMarketDecoder.TEMPLATE_ID ->
                identity.declare(declareMarket.wrap(buffer, at, blockLength, version));
            case BeginTimelineDecoder.TEMPLATE_ID ->
                timelineCommands.begin(beginTimeline.wrap(buffer, at, blockLength, version));
            case DeclareStoreDecoder.TEMPLATE_ID ->
                identity.declare(declareStore.wrap(buffer, at, blockLength, version), subject);
            case SetCalendarDecoder.TEMPLATE_ID ->
                calendars.setCalendar(setCalendar.wrap(buffer, at, blockLength, version), subject);
            case ScheduleTransitionDecoder.TEMPLATE_ID ->
                calendars.schedule(scheduleTransition.wrap(buffer, at, blockLength, version), subject);
            case ScheduleActionDecoder.TEMPLATE_ID ->
                actions.schedule(scheduleAction.wrap(buffer, at, blockLength, version), subject);
            case CancelActionDecoder.TEMPLATE_ID -> actions.cancel(cancelAction.wrap(buffer, at, blockLength, version));
            case OverrideDayDecoder.TEMPLATE_ID ->
                calendars.override(overrideDay.wrap(buffer, at, blockLength, version), subject);
            default -> readFirm(buffer, at, templateId, blockLength, version, subject);
        };
    }

    /** Executes a command about firms, allocations, versions or FIX sessions. */
    private RejectReason readFirm(
            DirectBuffer buffer, int at, int templateId, int blockLength, int version, CommandSubject subject) {
        return switch (templateId) {
            case SetFirmDecoder.TEMPLATE_ID -> firms.set(setFirm.wrap(buffer, at, blockLength, version), subject);
            case OpenFirmAccountDecoder.TEMPLATE_ID ->
                firms.openAccount(openFirmAccount.wrap(buffer, at, blockLength, version), subject);
            case AllocateDecoder.TEMPLATE_ID ->
                allocationCommands.allocate(allocate.wrap(buffer, at, blockLength, version), subject);
            case EndGiveUpDecoder.TEMPLATE_ID ->
                allocationCommands.endGiveUp(endGiveUp.wrap(buffer, at, blockLength, version), subject);
            case OfferVersionDecoder.TEMPLATE_ID ->
                offers.offer(offerVersion.wrap(buffer, at, blockLength, version), versionOfSender);
            default -> fixSessions.execute(buffer, at, templateId, blockLength, version);
        };
    }
}
