package dev.bourse.exchange.core.command;

import dev.bourse.exchange.core.action.CorporateActions;
import dev.bourse.exchange.core.admission.OrderCommands;
import dev.bourse.exchange.core.money.AllocationCommands;
import dev.bourse.exchange.core.money.Fees;
import dev.bourse.exchange.core.money.TransferCommands;
import dev.bourse.exchange.core.order.CancelTimers;
import dev.bourse.exchange.core.order.MassCancels;
import dev.bourse.exchange.core.output.CommandOutputs;
import dev.bourse.exchange.core.phase.CircuitBreaker;
import dev.bourse.exchange.core.phase.TradingDays;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.sequence.VersionInForce;
import dev.bourse.exchange.core.sequence.VersionOffers;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.core.table.RandomEnds;
import dev.bourse.exchange.protocol.BeginTimelineDecoder;
import dev.bourse.exchange.protocol.CommandDecoders;
import dev.bourse.exchange.protocol.CommandType;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.RejectReason;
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
    private final MarginCommands marginCommands;
    private final MassCancels massCancels;
    private final CancelTimers cancelTimers;
    private final OrderCommands orderCommands;
    private final CorporateActions actions;
    private final CircuitBreaker breaker;
    private final TradingDays days;
    private final AccountCommands accountCommands;
    private final MarketCommands marketCommands;
    private final ScheduleCommands calendars;
    private final TimelineCommands timelineCommands;
    private final Firms firms;
    private final FixSessions fixSessions;
    private final TradeAmendments amendments;
    private final VersionOffers offers;
    private final CommandOutputs commandOutputs;
    private final CommandOutputs.StateHashing hashing;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Widening widening = new Widening(CoreSchema.CORE, true);
    private final CommandDecoders command = new CommandDecoders();

    public CommandReader(
            CoreTables tables,
            Fees fees,
            TransferCommands transferCommands,
            AllocationCommands allocationCommands,
            MarginCommands marginCommands,
            MassCancels massCancels,
            CancelTimers cancelTimers,
            OrderCommands orderCommands,
            CorporateActions actions,
            CircuitBreaker breaker,
            TradingDays days,
            AccountCommands accountCommands,
            MarketCommands marketCommands,
            ScheduleCommands calendars,
            TimelineCommands timelineCommands,
            Firms firms,
            FixSessions fixSessions,
            TradeAmendments amendments,
            VersionOffers offers,
            CommandOutputs commandOutputs,
            CommandOutputs.StateHashing hashing) {
        this.inForce = tables.version;
        this.numbering = tables.numbering;
        this.randomEnds = tables.randomEnds;
        this.identity = tables.identity;
        this.fees = fees;
        this.transferCommands = transferCommands;
        this.allocationCommands = allocationCommands;
        this.marginCommands = marginCommands;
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
    public RejectReason execute(DirectBuffer buffer, int offset, int length, CommandSubject subject) {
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
        if (widening.widen(buffer, offset)) {
            command.wrap(widening.message(), 0);
        } else {
            command.wrap(buffer, offset);
        }
        return execute(CommandType.of(header.templateId()), subject);
    }

    /** The switch has no default, so that the compiler finds a command of the schema that nothing executes. */
    private RejectReason execute(CommandType type, CommandSubject subject) {
        return switch (type) {
            case PLACE_ORDER -> orderCommands.place(command.placeOrder(), subject);
            case PLACE_ORDER_WITH_OPTIONS -> orderCommands.place(command.placeOrderWithOptions(), subject);
            case REPLACE_ORDER -> orderCommands.replace(command.replaceOrder(), subject);
            case REPLACE_ORDER_WITH_KEY -> orderCommands.replace(command.replaceOrderWithKey(), subject);
            case CANCEL_ORDER -> orderCommands.cancel(command.cancelOrder(), subject);
            case CANCEL_ALL_OF_ACCOUNT -> massCancels.ofAccount(command.cancelAllOfAccount(), subject);
            case CANCEL_ALL_OF_INSTRUMENT -> massCancels.ofInstrument(command.cancelAllOfInstrument(), subject);
            case SET_KILL_SWITCH -> massCancels.setKillSwitch(command.setKillSwitch(), subject);
            case SET_CANCEL_TIMER -> cancelTimers.set(command.setCancelTimer(), subject);
            case AMEND_TRADE -> amendments.amend(command.amendTrade(), subject);

            case OPEN_ACCOUNT -> accountCommands.open(command.openAccount(), subject);
            case CHANGE_KYC -> accountCommands.changeKyc(command.changeKyc(), subject);
            case CLOSE_ACCOUNT -> accountCommands.close(command.closeAccount(), subject);
            case SET_ACCOUNT_LIMITS -> accountCommands.setLimits(command.setAccountLimits(), subject);
            case SET_CREDIT_LIMIT -> marginCommands.setLimit(command.setCreditLimit(), subject);
            case SET_MARGIN_TERMS -> marginCommands.setTerms(command.setMarginTerms(), subject);
            case LIQUIDATE -> marginCommands.liquidate(command.liquidate(), subject);
            case SET_FEE_SCHEDULE -> fees.set(command.setFeeSchedule(), subject);
            case SET_FIRM -> firms.set(command.setFirm(), subject);
            case OPEN_FIRM_ACCOUNT -> firms.openAccount(command.openFirmAccount(), subject);
            case ALLOCATE -> allocationCommands.allocate(command.allocate(), subject);
            case END_GIVE_UP -> allocationCommands.endGiveUp(command.endGiveUp(), subject);

            case DEPOSIT -> transferCommands.deposit(command.deposit(), subject);
            case WITHDRAW -> transferCommands.withdraw(command.withdraw(), subject);
            case ANNOUNCE_DEPOSIT -> transferCommands.announce(command.announceDeposit(), subject);
            case CHANGE_TRANSFER -> transferCommands.change(command.changeTransfer(), subject);
            case CORRECT_TRANSFER -> transferCommands.correct(command.correctTransfer(), subject);
            case SET_APPROVAL_LIMIT -> transferCommands.setApprovalLimit(command.setApprovalLimit(), subject);
            case SET_WITHDRAWAL_FREEZE -> transferCommands.setFreeze(command.setWithdrawalFreeze(), subject);

            case ADD_ASSET -> marketCommands.addAsset(command.addAsset(), subject);
            case ADD_INSTRUMENT -> marketCommands.addInstrument(command.addInstrument(), subject);
            case DELIST_INSTRUMENT -> marketCommands.delist(command.delistInstrument(), subject);
            case SET_INSTRUMENT_LIMITS -> marketCommands.setLimits(command.setInstrumentLimits(), subject);
            case SET_BOUNDS -> marketCommands.setBounds(command.setBounds(), subject);
            case SET_TICKS -> marketCommands.setTicks(command.setTicks(), subject);
            case SET_FEES -> marketCommands.setFees(command.setFees(), subject);
            case SET_MATCHING_POLICY -> marketCommands.setMatchingPolicy(command.setMatchingPolicy(), subject);
            case SET_PRICE_BANDS -> marketCommands.setPriceBands(command.setPriceBands(), subject);
            case SET_DURATIONS -> marketCommands.setDurations(command.setDurations(), subject);
            case SET_INDEX_MEMBER -> marketCommands.setIndexMember(command.setIndexMember(), subject);
            case SET_CAPACITIES -> marketCommands.setCapacities(command.setCapacities(), subject);
            case HASH_BOOK -> marketCommands.hashBook(command.hashBook(), subject);
            case SCHEDULE_ACTION -> actions.schedule(command.scheduleAction(), subject);
            case CANCEL_ACTION -> actions.cancel(command.cancelAction());

            case CHANGE_PHASE -> marketCommands.changePhase(command.changePhase(), subject);
            case SET_MARKET_HALT -> marketCommands.setHalt(command.setMarketHalt(), subject);
            case SET_CIRCUIT_BREAKER -> breaker.set(command.setCircuitBreaker());
            case SEED_AUCTIONS -> randomEnds.seed(command.seedAuctions());
            case SET_CALENDAR -> calendars.setCalendar(command.setCalendar(), subject);
            case SCHEDULE_TRANSITION -> calendars.schedule(command.scheduleTransition(), subject);
            case OVERRIDE_DAY -> calendars.override(command.overrideDay(), subject);
            case END_DAY -> endDay();
            case TICK -> RejectReason.NULL_VAL;

            case DECLARE_MARKET -> identity.declare(command.declareMarket());
            case DECLARE_STORE -> identity.declare(command.declareStore(), subject);
            case BEGIN_TIMELINE -> timelineCommands.begin(command.beginTimeline());
            case OFFER_VERSION -> offerVersion();
            case MARK_SNAPSHOT -> markSnapshot(command.markSnapshot().snapshotId());

            case CLAIM_SESSION -> fixSessions.claim(command.claimSession());
            case WRITE_SESSION -> fixSessions.write(command.writeSession());
            case READ_SESSION -> fixSessions.read(command.readSession());
            case IMPORT_SESSIONS -> fixSessions.endImport(command.importSessions());
        };
    }

    private RejectReason offerVersion() {
        boolean wasPrefunded = identity.isPrefunded();
        RejectReason reason = offers.offer(command.offerVersion(), header.version());
        if (identity.isPrefunded() && !wasPrefunded) {
            try (var _ = numbering.sideEffects()) {
                marginCommands.endCredit();
                actions.failUnpricedSplits();
            }
        }
        return reason;
    }

    private RejectReason endDay() {
        days.endDays();
        return RejectReason.NULL_VAL;
    }

    private RejectReason markSnapshot(long snapshotId) {
        commandOutputs.snapshotMarked(snapshotId, hashing);
        return RejectReason.NULL_VAL;
    }
}
