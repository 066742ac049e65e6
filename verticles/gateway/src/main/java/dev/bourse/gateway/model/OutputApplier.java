package dev.bourse.gateway.model;

import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.AccountClosedDecoder;
import dev.bourse.exchange.protocol.AccountLimitsSetDecoder;
import dev.bourse.exchange.protocol.AccountOpenedDecoder;
import dev.bourse.exchange.protocol.AllCancelledDecoder;
import dev.bourse.exchange.protocol.AllocatedDecoder;
import dev.bourse.exchange.protocol.AllocationChangedDecoder;
import dev.bourse.exchange.protocol.ApprovalLimitSetDecoder;
import dev.bourse.exchange.protocol.AssetAddedDecoder;
import dev.bourse.exchange.protocol.BoundsSetDecoder;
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
import dev.bourse.exchange.protocol.Liquidity;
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
import dev.bourse.exchange.protocol.TimelineBeganDecoder;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.protocol.TransitionScheduledDecoder;
import dev.bourse.exchange.protocol.WithdrawalFreezeSetDecoder;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.state.Allocation;
import dev.bourse.exchange.state.OutputListener;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.gateway.model.Order.Status;
import java.util.Objects;

/**
 * Applies the outputs of the exchange to the model. An output about an order also changes the balances and the position
 * of its account, and has the amount that the order holds after it. Not thread-safe.
 */
final class OutputApplier implements OutputListener {
    private final ReadModel model;

    OutputApplier(ReadModel model) {
        this.model = model;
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
    public void onTimelineBegan(TimelineBeganDecoder event) {
        model.timelines = model.timelines.with(Timeline.of(event));
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        ListedInstrument instrument = Objects.requireNonNull(
                model.instruments.get(event.instrumentId()), "an order refers to an unknown instrument");
        Order order = new Order(event.orderId(), event.accountId(), instrument, event.timestamp(), NewOrder.of(event));
        model.add(order);
        hold(order, event.held());
        position(order).open(order.isBuy(), order.remaining);
        if (event.hasOptions() == Flag.NO) {
            publishAccepted(event.outputNumber(), order);
        }
    }

    /** The event of an order with options waits for them, so that clients get the whole order at once. */
    @Override
    public void onOrderOptionsSet(OrderOptionsSetDecoder event) {
        Order order = model.orderOf(event.orderId());
        order.setOptions(event);
        publishAccepted(event.outputNumber(), order);
    }

    @Override
    public void onOrderRested(OrderRestedDecoder event) {
        Order order = model.orderOf(event.orderId());
        long hidden = event.remaining() - event.displayed();
        order.instrument.book().add(order.id(), order.isBuy(), event.price(), event.displayed(), hidden);
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        Order order = model.orderOf(event.orderId());
        boolean ends = event.remaining() == 0;
        order.remaining = event.remaining();
        order.filled += event.quantity();
        order.value += event.value();
        order.fee += event.fee();
        order.updatedMicros = event.timestamp();
        settle(order, event);
        position(order).open(order.isBuy(), -event.quantity());
        order.instrument.traded(event.price());
        if (event.liquidity() != Liquidity.TAKER) {
            order.instrument.book().execute(order.id(), event.quantity());
        }
        if (order.isBuy()) {
            order.instrument.volume().add(event.timestamp(), event.quantity());
        }
        position(order).trade(order.isBuy(), event.quantity(), event.value(), event.fee(), order.instrument.prices);
        if (ends) {
            order.status = Status.FILLED;
            model.end(order);
        }
        model.publish(new AccountEvent.Executed(
                model.timelines.current().idOf(event.outputNumber()),
                event.outputNumber(),
                event.timestamp(),
                order,
                event.matchId(),
                event.price(),
                event.quantity(),
                event.value(),
                event.fee(),
                event.remaining(),
                event.liquidity()));
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        Order order = model.orderOf(event.orderId());
        position(order).open(order.isBuy(), -event.quantity());
        hold(order, 0);
        order.instrument.book().remove(order.id());
        order.remaining = 0;
        order.status = Status.CANCELLED;
        order.cancelReason = event.reason();
        order.updatedMicros = event.timestamp();
        model.end(order);
        model.publish(new AccountEvent.Cancelled(
                event.outputNumber(), event.timestamp(), order, event.quantity(), event.reason()));
    }

    @Override
    public void onAllCancelled(AllCancelledDecoder event) {
        if (event.reason() != CancelReason.DISCONNECTED && event.reason() != CancelReason.INSTRUMENT) {
            model.accountOf(event.accountId()).massCancels.put(event.instrumentId(), event.outputNumber());
        }
    }

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        Order order = model.orderOf(event.orderId());
        position(order).open(order.isBuy(), event.remaining() - order.remaining);
        if (event.keptPriority() == Flag.YES) {
            order.instrument.book().reduce(order.id(), event.remaining());
        } else {
            order.instrument.book().remove(order.id());
        }
        order.price = event.price();
        order.stopPrice = event.stopPrice() == 0 ? order.stopPrice : event.stopPrice();
        order.quantity = event.quantity();
        order.remaining = event.remaining();
        order.updatedMicros = event.timestamp();
        hold(order, event.held());
        model.publish(new AccountEvent.Replaced(
                event.outputNumber(),
                event.timestamp(),
                order,
                order.price,
                order.quantity,
                event.stopPrice(),
                event.remaining(),
                event.keptPriority() == Flag.YES,
                event.automatic() == Flag.YES));
    }

    @Override
    public void onOrderTriggered(OrderTriggeredDecoder event) {
        Order order = model.orderOf(event.orderId());
        order.triggered = true;
        order.updatedMicros = event.timestamp();
        model.publish(new AccountEvent.Triggered(event.outputNumber(), event.timestamp(), order));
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
        model.pending.remove(model.accountOf(event.accountId()));
    }

    @Override
    public void onKycChanged(KycChangedDecoder event) {
        model.setKyc(model.accountOf(event.accountId()), event.kyc(), event.timestamp());
        model.accountOf(event.accountId()).kycChange = event.outputNumber();
    }

    @Override
    public void onKillSwitchSet(KillSwitchSetDecoder event) {
        model.accountOf(event.accountId()).killed = event.engaged() == Flag.YES;
    }

    @Override
    public void onAccountLimitsSet(AccountLimitsSetDecoder event) {
        Limits limits = new Limits(
                event.maxOpenOrders(),
                event.maxOrdersPerSecond(),
                event.maxOrderQuantity(),
                event.maxOrderValue(),
                event.maxPosition(),
                event.maxDayVolume());
        model.accountOf(event.accountId()).setLimits(event.firmId() != 0, limits);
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
    public void onWithdrawalFreezeSet(WithdrawalFreezeSetDecoder event) {
        boolean frozen = event.frozen() == Flag.YES;
        if (event.accountId() == WithdrawalFreezeSetDecoder.accountIdNullValue()) {
            model.transfers.setMarketFrozen(frozen);
        } else {
            model.accountOf(event.accountId()).frozen = frozen;
        }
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
    public void onBoundsSet(BoundsSetDecoder event) {
        instrument(event.instrumentId()).bounds = Bounds.after(event);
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

    private void publishAccepted(long sequence, Order order) {
        model.publish(new AccountEvent.Accepted(sequence, order.createdMicros(), order));
    }

    private void settle(Order order, ExecutedDecoder event) {
        Account account = model.accountOf(order.account);
        Balance base = account.balanceOf(order.instrument.base());
        Balance quote = account.balanceOf(order.instrument.quote());
        long baseUnits = order.instrument.baseUnits(event.quantity());
        if (order.isBuy()) {
            long cost = event.value() + event.fee();
            quote.held -= cost;
            order.held -= cost;
            hold(order, event.held());
            base.available += baseUnits;
        } else {
            base.held -= baseUnits;
            order.held -= baseUnits;
            quote.available += event.value() - event.fee();
        }
        model.accountOf(0).balanceOf(order.instrument.quote()).available += event.fee();
        if (account.block) {
            model.firms.unallocated.add(
                    BlockTrades.key(order.account, order.instrument.id(), order.isBuy()),
                    event.quantity(),
                    event.value(),
                    event.fee());
        }
    }

    /** Sets the amount that an order holds, and moves the difference from or to the available balance. */
    private void hold(Order order, long amount) {
        Asset asset = order.isBuy() ? order.instrument.quote() : order.instrument.base();
        model.accountOf(order.account).balanceOf(asset).hold(amount - order.held);
        order.held = amount;
    }

    private Position position(Order order) {
        return model.accountOf(order.account).positionOf(order.instrument);
    }
}
