package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.AccountClosedDecoder;
import dev.bourse.exchange.protocol.AccountLimitsSetDecoder;
import dev.bourse.exchange.protocol.AccountOpenedDecoder;
import dev.bourse.exchange.protocol.AllCancelledDecoder;
import dev.bourse.exchange.protocol.AllocatedDecoder;
import dev.bourse.exchange.protocol.AllocationChangedDecoder;
import dev.bourse.exchange.protocol.ApprovalLimitSetDecoder;
import dev.bourse.exchange.protocol.AssetAddedDecoder;
import dev.bourse.exchange.protocol.CalendarSetDecoder;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.DayEndedDecoder;
import dev.bourse.exchange.protocol.DayOverriddenDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.FeesSetDecoder;
import dev.bourse.exchange.protocol.FirmJoinedDecoder;
import dev.bourse.exchange.protocol.FirmSetDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.InstrumentAddedDecoder;
import dev.bourse.exchange.protocol.InstrumentDelistedDecoder;
import dev.bourse.exchange.protocol.InstrumentLimitsSetDecoder;
import dev.bourse.exchange.protocol.KillSwitchSetDecoder;
import dev.bourse.exchange.protocol.KycChangedDecoder;
import dev.bourse.exchange.protocol.MarketHaltSetDecoder;
import dev.bourse.exchange.protocol.MarketTransitionDecoder;
import dev.bourse.exchange.protocol.MatchingPolicySetDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.exchange.protocol.PhaseChangedDecoder;
import dev.bourse.exchange.protocol.PriceBandsSetDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.protocol.TransitionScheduledDecoder;
import dev.bourse.exchange.state.Allocation;
import dev.bourse.exchange.state.OutputListener;
import java.util.Objects;

/**
 * Applies the outputs of the exchange to the model. Outputs about resting and rejected orders change nothing. Not
 * thread-safe.
 */
final class OutputApplier implements OutputListener {
    private final ReadModel model;
    private final OrderApplier orders;

    OutputApplier(ReadModel model) {
        this.model = model;
        orders = new OrderApplier(model);
    }

    @Override
    public long number() {
        return model.applied;
    }

    @Override
    public void onHeader(long number, long timeMicros) {
        model.applied = number;
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        orders.accepted(event);
    }

    @Override
    public void onOrderOptionsSet(OrderOptionsSetDecoder event) {
        orders.optionsSet(event);
    }

    @Override
    public void onOrderRested(OrderRestedDecoder event) {
        orders.rested(event);
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        orders.executed(event);
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        orders.cancelled(event);
    }

    @Override
    public void onAllCancelled(AllCancelledDecoder event) {
        if (event.reason() != CancelReason.DISCONNECTED && event.reason() != CancelReason.INSTRUMENT) {
            model.accountOf(event.accountId()).massCancels.put(event.instrumentId(), event.outputNumber());
        }
    }

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        orders.replaced(event);
    }

    @Override
    public void onOrderTriggered(OrderTriggeredDecoder event) {
        orders.triggered(event);
    }

    @Override
    public void onAccountOpened(AccountOpenedDecoder event) {
        model.accountOf(event.accountId());
    }

    @Override
    public void onFirmSet(FirmSetDecoder event) {
        model.firms.set(event.firmId(), event.name(), event.maxAccounts());
    }

    @Override
    public void onFirmJoined(FirmJoinedDecoder event) {
        model.firms.join(event.accountId(), event.firmId(), event.name(), event.block() == Flag.YES);
    }

    @Override
    public void onAllocationChanged(AllocationChangedDecoder event) {
        model.firms.changed(Allocation.of(event), instrument(event.instrumentId()));
    }

    @Override
    public void onAllocated(AllocatedDecoder event) {
        ListedInstrument instrument = instrument(event.instrumentId());
        Account account = model.accountOf(event.accountId());
        boolean buy = event.side() == Side.BUY;
        account.balanceOf(instrument.base()).available +=
                instrument.baseUnits(buy ? event.quantity() : -event.quantity());
        account.balanceOf(instrument.quote()).available += (buy ? -event.value() : event.value()) - event.fee();
        account.positionOf(instrument).trade(buy, event.quantity(), event.value(), event.fee(), instrument.prices);
    }

    @Override
    public void onAccountClosed(AccountClosedDecoder event) {
        model.accountOf(event.accountId()).closed = true;
    }

    @Override
    public void onKycChanged(KycChangedDecoder event) {
        model.setKyc(model.accountOf(event.accountId()), event.kyc(), event.timestamp());
    }

    @Override
    public void onKillSwitchSet(KillSwitchSetDecoder event) {
        model.accountOf(event.accountId()).killed = event.engaged() == Flag.YES;
    }

    @Override
    public void onAccountLimitsSet(AccountLimitsSetDecoder event) {
        model.accountOf(event.accountId()).limits = new Limits(
                event.maxOpenOrders(),
                event.maxOrdersPerSecond(),
                event.maxOrderQuantity(),
                event.maxOrderValue(),
                event.maxPosition(),
                event.maxDayVolume());
    }

    @Override
    public void onTransferChanged(TransferChangedDecoder event) {
        model.setBalance(model.accountOf(event.accountId()), asset(event.assetId()), event.available(), event.held());
        model.transfers.apply(event);
    }

    @Override
    public void onApprovalLimitSet(ApprovalLimitSetDecoder event) {
        model.transfers.setApprovalLimit(event.assetId(), event.amount());
    }

    @Override
    public void onAssetAdded(AssetAddedDecoder event) {
        model.assets.put(event.assetId(), new Asset(event.assetId(), event.symbol(), event.decimals()));
    }

    @Override
    public void onInstrumentAdded(InstrumentAddedDecoder event) {
        ListedInstrument added = new ListedInstrument(
                event.instrumentId(),
                event.symbol(),
                asset(event.baseAssetId()),
                asset(event.quoteAssetId()),
                event.lotBaseUnits(),
                event.tickQuoteUnits());
        added.makerFeeBps = event.makerFeeBps();
        added.takerFeeBps = event.takerFeeBps();
        model.add(added);
    }

    @Override
    public void onInstrumentDelisted(InstrumentDelistedDecoder event) {
        instrument(event.instrumentId()).delisted = true;
    }

    @Override
    public void onInstrumentLimitsSet(InstrumentLimitsSetDecoder event) {
        ListedInstrument changed = instrument(event.instrumentId());
        changed.rules = changed.rules.withLimits(
                event.maxOrderQuantity(), event.maxOrderValue(), event.maxPosition(), event.maxDayVolume());
    }

    @Override
    public void onMatchingPolicySet(MatchingPolicySetDecoder event) {
        instrument(event.instrumentId()).matchingPolicy = event.policy();
    }

    @Override
    public void onFeesSet(FeesSetDecoder event) {
        ListedInstrument changed = instrument(event.instrumentId());
        changed.makerFeeBps = event.makerFeeBps();
        changed.takerFeeBps = event.takerFeeBps();
    }

    @Override
    public void onPriceBandsSet(PriceBandsSetDecoder event) {
        ListedInstrument changed = instrument(event.instrumentId());
        changed.rules = changed.rules.withBands(event.collarBps(), event.bandBps(), event.referencePrice());
    }

    @Override
    public void onPhaseChanged(PhaseChangedDecoder event) {
        instrument(event.instrumentId()).phase = event.phase();
    }

    @Override
    public void onMarketHaltSet(MarketHaltSetDecoder event) {
        model.halted = event.halted() == Flag.YES;
    }

    @Override
    public void onDayEnded(DayEndedDecoder event) {
        if (event.marketId() == MarketPlan.MARKET) {
            model.instruments.values().forEach(instrument -> instrument.prices.endDay());
        }
    }

    @Override
    public void onCalendarSet(CalendarSetDecoder event) {
        model.plan.set(event);
    }

    @Override
    public void onTransitionScheduled(TransitionScheduledDecoder event) {
        model.plan.plan(event);
    }

    @Override
    public void onDayOverridden(DayOverriddenDecoder event) {
        model.plan.change(event);
    }

    @Override
    public void onMarketTransition(MarketTransitionDecoder event) {
        model.plan.apply(event);
    }

    private Asset asset(int id) {
        return Objects.requireNonNull(model.assets.get(id), "an output refers to an unknown asset");
    }

    private ListedInstrument instrument(int id) {
        return Objects.requireNonNull(model.instruments.get(id), "an output refers to an unknown instrument");
    }
}
