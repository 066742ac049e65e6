package dev.bourse.exchange.message;

import dev.bourse.exchange.protocol.AccountClosedDecoder;
import dev.bourse.exchange.protocol.AccountLimitsSetDecoder;
import dev.bourse.exchange.protocol.AccountOpenedDecoder;
import dev.bourse.exchange.protocol.AddAssetDecoder;
import dev.bourse.exchange.protocol.AddInstrumentDecoder;
import dev.bourse.exchange.protocol.AllCancelledDecoder;
import dev.bourse.exchange.protocol.AllocateDecoder;
import dev.bourse.exchange.protocol.AllocatedDecoder;
import dev.bourse.exchange.protocol.AllocationChangedDecoder;
import dev.bourse.exchange.protocol.AnnounceDepositDecoder;
import dev.bourse.exchange.protocol.ApprovalLimitSetDecoder;
import dev.bourse.exchange.protocol.AssetAddedDecoder;
import dev.bourse.exchange.protocol.AuctionUncrossedDecoder;
import dev.bourse.exchange.protocol.BookHashedDecoder;
import dev.bourse.exchange.protocol.CalendarSetDecoder;
import dev.bourse.exchange.protocol.CancelAllOfAccountDecoder;
import dev.bourse.exchange.protocol.CancelAllOfInstrumentDecoder;
import dev.bourse.exchange.protocol.CancelOrderDecoder;
import dev.bourse.exchange.protocol.CancelTimerSetDecoder;
import dev.bourse.exchange.protocol.CapacitiesSetDecoder;
import dev.bourse.exchange.protocol.ChangeKycDecoder;
import dev.bourse.exchange.protocol.ChangePhaseDecoder;
import dev.bourse.exchange.protocol.ChangeTransferDecoder;
import dev.bourse.exchange.protocol.CloseAccountDecoder;
import dev.bourse.exchange.protocol.CorrectTransferDecoder;
import dev.bourse.exchange.protocol.DayEndedDecoder;
import dev.bourse.exchange.protocol.DayOverriddenDecoder;
import dev.bourse.exchange.protocol.DelistInstrumentDecoder;
import dev.bourse.exchange.protocol.DepositDecoder;
import dev.bourse.exchange.protocol.EndDayDecoder;
import dev.bourse.exchange.protocol.EndGiveUpDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.FeesSetDecoder;
import dev.bourse.exchange.protocol.FillPreviewedDecoder;
import dev.bourse.exchange.protocol.FirmJoinedDecoder;
import dev.bourse.exchange.protocol.FirmSetDecoder;
import dev.bourse.exchange.protocol.HashBookDecoder;
import dev.bourse.exchange.protocol.InstrumentAddedDecoder;
import dev.bourse.exchange.protocol.InstrumentDelistedDecoder;
import dev.bourse.exchange.protocol.InstrumentLimitsSetDecoder;
import dev.bourse.exchange.protocol.KillSwitchSetDecoder;
import dev.bourse.exchange.protocol.KycChangedDecoder;
import dev.bourse.exchange.protocol.MarkSnapshotDecoder;
import dev.bourse.exchange.protocol.MarketHaltSetDecoder;
import dev.bourse.exchange.protocol.MarketTransitionDecoder;
import dev.bourse.exchange.protocol.MatchingPolicySetDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OpenAccountDecoder;
import dev.bourse.exchange.protocol.OpenFirmAccountDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderPreviewedDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.exchange.protocol.OverrideDayDecoder;
import dev.bourse.exchange.protocol.PhaseChangedDecoder;
import dev.bourse.exchange.protocol.PlaceOrderDecoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsDecoder;
import dev.bourse.exchange.protocol.PriceBandsSetDecoder;
import dev.bourse.exchange.protocol.RejectedDecoder;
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
import dev.bourse.exchange.protocol.SnapshotMarkedDecoder;
import dev.bourse.exchange.protocol.TickDecoder;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.protocol.TransitionScheduledDecoder;
import dev.bourse.exchange.protocol.WithdrawDecoder;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Converts messages of the schema into one line of text each: the name of the message, then {@code field=value} for
 * each field. It allocates, so it is for tools and tests. Not thread-safe.
 */
public final class MessageText {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Integer, Decoding> decodings = Map.ofEntries(
            message(OpenAccountDecoder.TEMPLATE_ID, new OpenAccountDecoder()::wrapAndApplyHeader),
            message(ChangeKycDecoder.TEMPLATE_ID, new ChangeKycDecoder()::wrapAndApplyHeader),
            message(CloseAccountDecoder.TEMPLATE_ID, new CloseAccountDecoder()::wrapAndApplyHeader),
            message(DepositDecoder.TEMPLATE_ID, new DepositDecoder()::wrapAndApplyHeader),
            message(WithdrawDecoder.TEMPLATE_ID, new WithdrawDecoder()::wrapAndApplyHeader),
            message(AddAssetDecoder.TEMPLATE_ID, new AddAssetDecoder()::wrapAndApplyHeader),
            message(AddInstrumentDecoder.TEMPLATE_ID, new AddInstrumentDecoder()::wrapAndApplyHeader),
            message(SetInstrumentLimitsDecoder.TEMPLATE_ID, new SetInstrumentLimitsDecoder()::wrapAndApplyHeader),
            message(SetAccountLimitsDecoder.TEMPLATE_ID, new SetAccountLimitsDecoder()::wrapAndApplyHeader),
            message(SetFeesDecoder.TEMPLATE_ID, new SetFeesDecoder()::wrapAndApplyHeader),
            message(SetMatchingPolicyDecoder.TEMPLATE_ID, new SetMatchingPolicyDecoder()::wrapAndApplyHeader),
            message(SetPriceBandsDecoder.TEMPLATE_ID, new SetPriceBandsDecoder()::wrapAndApplyHeader),
            message(ChangePhaseDecoder.TEMPLATE_ID, new ChangePhaseDecoder()::wrapAndApplyHeader),
            message(PlaceOrderDecoder.TEMPLATE_ID, new PlaceOrderDecoder()::wrapAndApplyHeader),
            message(ReplaceOrderDecoder.TEMPLATE_ID, new ReplaceOrderDecoder()::wrapAndApplyHeader),
            message(CancelOrderDecoder.TEMPLATE_ID, new CancelOrderDecoder()::wrapAndApplyHeader),
            message(CancelAllOfAccountDecoder.TEMPLATE_ID, new CancelAllOfAccountDecoder()::wrapAndApplyHeader),
            message(CancelAllOfInstrumentDecoder.TEMPLATE_ID, new CancelAllOfInstrumentDecoder()::wrapAndApplyHeader),
            message(SetKillSwitchDecoder.TEMPLATE_ID, new SetKillSwitchDecoder()::wrapAndApplyHeader),
            message(TickDecoder.TEMPLATE_ID, new TickDecoder()::wrapAndApplyHeader),
            message(EndDayDecoder.TEMPLATE_ID, new EndDayDecoder()::wrapAndApplyHeader),
            message(MarkSnapshotDecoder.TEMPLATE_ID, new MarkSnapshotDecoder()::wrapAndApplyHeader),
            message(AnnounceDepositDecoder.TEMPLATE_ID, new AnnounceDepositDecoder()::wrapAndApplyHeader),
            message(ChangeTransferDecoder.TEMPLATE_ID, new ChangeTransferDecoder()::wrapAndApplyHeader),
            message(CorrectTransferDecoder.TEMPLATE_ID, new CorrectTransferDecoder()::wrapAndApplyHeader),
            message(SetApprovalLimitDecoder.TEMPLATE_ID, new SetApprovalLimitDecoder()::wrapAndApplyHeader),
            message(PlaceOrderWithOptionsDecoder.TEMPLATE_ID, new PlaceOrderWithOptionsDecoder()::wrapAndApplyHeader),
            message(SetCancelTimerDecoder.TEMPLATE_ID, new SetCancelTimerDecoder()::wrapAndApplyHeader),
            message(SetMarketHaltDecoder.TEMPLATE_ID, new SetMarketHaltDecoder()::wrapAndApplyHeader),
            message(HashBookDecoder.TEMPLATE_ID, new HashBookDecoder()::wrapAndApplyHeader),
            message(DelistInstrumentDecoder.TEMPLATE_ID, new DelistInstrumentDecoder()::wrapAndApplyHeader),
            message(SetCapacitiesDecoder.TEMPLATE_ID, new SetCapacitiesDecoder()::wrapAndApplyHeader),
            message(SetCalendarDecoder.TEMPLATE_ID, new SetCalendarDecoder()::wrapAndApplyHeader),
            message(ScheduleTransitionDecoder.TEMPLATE_ID, new ScheduleTransitionDecoder()::wrapAndApplyHeader),
            message(OverrideDayDecoder.TEMPLATE_ID, new OverrideDayDecoder()::wrapAndApplyHeader),
            message(RejectedDecoder.TEMPLATE_ID, new RejectedDecoder()::wrapAndApplyHeader),
            message(AccountOpenedDecoder.TEMPLATE_ID, new AccountOpenedDecoder()::wrapAndApplyHeader),
            message(KycChangedDecoder.TEMPLATE_ID, new KycChangedDecoder()::wrapAndApplyHeader),
            message(AccountClosedDecoder.TEMPLATE_ID, new AccountClosedDecoder()::wrapAndApplyHeader),
            message(SetFirmDecoder.TEMPLATE_ID, new SetFirmDecoder()::wrapAndApplyHeader),
            message(OpenFirmAccountDecoder.TEMPLATE_ID, new OpenFirmAccountDecoder()::wrapAndApplyHeader),
            message(AllocateDecoder.TEMPLATE_ID, new AllocateDecoder()::wrapAndApplyHeader),
            message(EndGiveUpDecoder.TEMPLATE_ID, new EndGiveUpDecoder()::wrapAndApplyHeader),
            message(FirmSetDecoder.TEMPLATE_ID, new FirmSetDecoder()::wrapAndApplyHeader),
            message(FirmJoinedDecoder.TEMPLATE_ID, new FirmJoinedDecoder()::wrapAndApplyHeader),
            message(AllocationChangedDecoder.TEMPLATE_ID, new AllocationChangedDecoder()::wrapAndApplyHeader),
            message(AllocatedDecoder.TEMPLATE_ID, new AllocatedDecoder()::wrapAndApplyHeader),
            message(TransferChangedDecoder.TEMPLATE_ID, new TransferChangedDecoder()::wrapAndApplyHeader),
            message(AssetAddedDecoder.TEMPLATE_ID, new AssetAddedDecoder()::wrapAndApplyHeader),
            message(InstrumentAddedDecoder.TEMPLATE_ID, new InstrumentAddedDecoder()::wrapAndApplyHeader),
            message(InstrumentLimitsSetDecoder.TEMPLATE_ID, new InstrumentLimitsSetDecoder()::wrapAndApplyHeader),
            message(AccountLimitsSetDecoder.TEMPLATE_ID, new AccountLimitsSetDecoder()::wrapAndApplyHeader),
            message(FeesSetDecoder.TEMPLATE_ID, new FeesSetDecoder()::wrapAndApplyHeader),
            message(MatchingPolicySetDecoder.TEMPLATE_ID, new MatchingPolicySetDecoder()::wrapAndApplyHeader),
            message(PriceBandsSetDecoder.TEMPLATE_ID, new PriceBandsSetDecoder()::wrapAndApplyHeader),
            message(PhaseChangedDecoder.TEMPLATE_ID, new PhaseChangedDecoder()::wrapAndApplyHeader),
            message(OrderAcceptedDecoder.TEMPLATE_ID, new OrderAcceptedDecoder()::wrapAndApplyHeader),
            message(ExecutedDecoder.TEMPLATE_ID, new ExecutedDecoder()::wrapAndApplyHeader),
            message(OrderCancelledDecoder.TEMPLATE_ID, new OrderCancelledDecoder()::wrapAndApplyHeader),
            message(OrderReplacedDecoder.TEMPLATE_ID, new OrderReplacedDecoder()::wrapAndApplyHeader),
            message(OrderRestedDecoder.TEMPLATE_ID, new OrderRestedDecoder()::wrapAndApplyHeader),
            message(OrderTriggeredDecoder.TEMPLATE_ID, new OrderTriggeredDecoder()::wrapAndApplyHeader),
            message(AllCancelledDecoder.TEMPLATE_ID, new AllCancelledDecoder()::wrapAndApplyHeader),
            message(KillSwitchSetDecoder.TEMPLATE_ID, new KillSwitchSetDecoder()::wrapAndApplyHeader),
            message(DayEndedDecoder.TEMPLATE_ID, new DayEndedDecoder()::wrapAndApplyHeader),
            message(AuctionUncrossedDecoder.TEMPLATE_ID, new AuctionUncrossedDecoder()::wrapAndApplyHeader),
            message(BookHashedDecoder.TEMPLATE_ID, new BookHashedDecoder()::wrapAndApplyHeader),
            message(SnapshotMarkedDecoder.TEMPLATE_ID, new SnapshotMarkedDecoder()::wrapAndApplyHeader),
            message(ApprovalLimitSetDecoder.TEMPLATE_ID, new ApprovalLimitSetDecoder()::wrapAndApplyHeader),
            message(OrderOptionsSetDecoder.TEMPLATE_ID, new OrderOptionsSetDecoder()::wrapAndApplyHeader),
            message(FillPreviewedDecoder.TEMPLATE_ID, new FillPreviewedDecoder()::wrapAndApplyHeader),
            message(OrderPreviewedDecoder.TEMPLATE_ID, new OrderPreviewedDecoder()::wrapAndApplyHeader),
            message(CancelTimerSetDecoder.TEMPLATE_ID, new CancelTimerSetDecoder()::wrapAndApplyHeader),
            message(CapacitiesSetDecoder.TEMPLATE_ID, new CapacitiesSetDecoder()::wrapAndApplyHeader),
            message(CalendarSetDecoder.TEMPLATE_ID, new CalendarSetDecoder()::wrapAndApplyHeader),
            message(TransitionScheduledDecoder.TEMPLATE_ID, new TransitionScheduledDecoder()::wrapAndApplyHeader),
            message(DayOverriddenDecoder.TEMPLATE_ID, new DayOverriddenDecoder()::wrapAndApplyHeader),
            message(MarketTransitionDecoder.TEMPLATE_ID, new MarketTransitionDecoder()::wrapAndApplyHeader),
            message(MarketHaltSetDecoder.TEMPLATE_ID, new MarketHaltSetDecoder()::wrapAndApplyHeader),
            message(InstrumentDelistedDecoder.TEMPLATE_ID, new InstrumentDelistedDecoder()::wrapAndApplyHeader));

    /** Points a generated decoder at a message, and returns the decoder. */
    private interface Decoding {
        Object wrap(DirectBuffer buffer, int offset, MessageHeaderDecoder header);
    }

    /**
     * Returns the text of the message at an offset. If the schema has no such message, the text contains the ids in its
     * header.
     */
    public String text(DirectBuffer buffer, int offset) {
        Decoding decoding = decodings.get(header.wrap(buffer, offset).templateId());
        if (decoding == null) {
            return "Unknown templateId=" + header.templateId() + " schemaId=" + header.schemaId();
        }
        String sbe = decoding.wrap(buffer, offset, header).toString();
        int name = sbe.indexOf(']');
        int fields = sbe.indexOf("):") + 2;
        return (sbe.substring(1, name) + ' ' + sbe.substring(fields).replace('|', ' ')).replace("\0", "");
    }

    private static Map.Entry<Integer, Decoding> message(int templateId, Decoding decoding) {
        return Map.entry(templateId, decoding);
    }
}
