package dev.bourse.gateway.model;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.AccountClosedDecoder;
import dev.bourse.exchange.protocol.AccountLimitsSetDecoder;
import dev.bourse.exchange.protocol.AccountListener;
import dev.bourse.exchange.protocol.AccountOpenedDecoder;
import dev.bourse.exchange.protocol.ActionChangedDecoder;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.AdjustmentCause;
import dev.bourse.exchange.protocol.AllCancelledDecoder;
import dev.bourse.exchange.protocol.AllocatedDecoder;
import dev.bourse.exchange.protocol.AllocationChangedDecoder;
import dev.bourse.exchange.protocol.ApprovalLimitSetDecoder;
import dev.bourse.exchange.protocol.AssetAddedDecoder;
import dev.bourse.exchange.protocol.AuctionUncrossedDecoder;
import dev.bourse.exchange.protocol.BalanceAdjustedDecoder;
import dev.bourse.exchange.protocol.BalanceListener;
import dev.bourse.exchange.protocol.BookListener;
import dev.bourse.exchange.protocol.BoundsSetDecoder;
import dev.bourse.exchange.protocol.CalendarSetDecoder;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.CapacitiesSetDecoder;
import dev.bourse.exchange.protocol.CircuitBreakerSetDecoder;
import dev.bourse.exchange.protocol.CreditLimitSetDecoder;
import dev.bourse.exchange.protocol.DayEndedDecoder;
import dev.bourse.exchange.protocol.DayOverriddenDecoder;
import dev.bourse.exchange.protocol.DurationsSetDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.FeeScheduleSetDecoder;
import dev.bourse.exchange.protocol.FeesSetDecoder;
import dev.bourse.exchange.protocol.FirmJoinedDecoder;
import dev.bourse.exchange.protocol.FirmSetDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.IndexChangedDecoder;
import dev.bourse.exchange.protocol.IndexMemberSetDecoder;
import dev.bourse.exchange.protocol.InstrumentAddedDecoder;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.exchange.protocol.InstrumentDelistedDecoder;
import dev.bourse.exchange.protocol.InstrumentLimitsSetDecoder;
import dev.bourse.exchange.protocol.JournalListener;
import dev.bourse.exchange.protocol.KillSwitchSetDecoder;
import dev.bourse.exchange.protocol.KycChangedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.ListingListener;
import dev.bourse.exchange.protocol.MarginChangedDecoder;
import dev.bourse.exchange.protocol.MarginListener;
import dev.bourse.exchange.protocol.MarginTermsSetDecoder;
import dev.bourse.exchange.protocol.MarkPriceChangedDecoder;
import dev.bourse.exchange.protocol.MarketHaltSetDecoder;
import dev.bourse.exchange.protocol.MarketTransitionDecoder;
import dev.bourse.exchange.protocol.MatchingPolicySetDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderListener;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.OrderTermsChangedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.exchange.protocol.PhaseChangedDecoder;
import dev.bourse.exchange.protocol.PriceBandsSetDecoder;
import dev.bourse.exchange.protocol.RuleListener;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.StatusListener;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TimelineBeganDecoder;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.protocol.TradeListener;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.protocol.TransitionScheduledDecoder;
import dev.bourse.exchange.protocol.VersionSwitchedDecoder;
import dev.bourse.exchange.protocol.WithdrawalFreezeSetDecoder;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.risk.BreakerRules;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.Allocation;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeCredit;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.IndexState;
import dev.bourse.exchange.state.TickHistory;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.exchange.state.TradeAmendment;
import dev.bourse.gateway.model.BalanceEvent.Cause;
import dev.bourse.gateway.model.Order.Status;
import dev.bourse.gateway.model.Position.Fill;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Applies the outputs of the exchange to the model. An output about an order also changes the balances and the position
 * of its account, and has the amount that the order holds after it. Not thread-safe.
 */
final class OutputApplier
        implements ListingListener,
                BookListener,
                OrderListener,
                TradeListener,
                BalanceListener,
                AccountListener,
                MarginListener,
                StatusListener,
                RuleListener,
                JournalListener {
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
        model.balanceChanges.begin(number, timeMicros);
    }

    @Override
    public void onTimelineBegan(TimelineBeganDecoder event) {
        model.timelines = model.timelines.with(Timeline.of(event));
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        ListedInstrument instrument = instrument(event.instrumentId());
        Order order = model.history.orderRows.obtain(instrument);
        order.accept(event, instrument);
        model.history.add(order);
        hold(order, event.held());
        if (model.isFull()) {
            position(order).open(order.isBuy(), order.remaining);
        }
        if (event.hasOptions() == Flag.NO) {
            publishAccepted(event.outputNumber(), order);
        }
    }

    /** An order with options is published only when its options arrive, so that clients get the whole order at once. */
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
        order.baseFee += event.baseFee();
        order.updatedMicros = event.timestamp();
        settle(order, event);
        if (model.isFull()) {
            recordTrade(order, event);
        }
        if (ends) {
            order.status = Status.FILLED;
            model.history.end(order);
        }
        long id = model.timelines.current().idOf(event.outputNumber());
        model.publish(order, model.history.eventRows.addExecuted(id, event, order));
    }

    /** Updates what only queries need: the book, the position, the fee account and unallocated trades. */
    private void recordTrade(Order order, ExecutedDecoder event) {
        ListedInstrument instrument = order.instrument;
        Account exchange = model.accountOf(Accounts.EXCHANGE);
        exchange.balanceOf(instrument.quote()).available += event.fee();
        if (event.baseFee() != 0) {
            exchange.balanceOf(instrument.base()).available += event.baseFee();
        }
        if (model.accountOf(order.account).block) {
            model.firms.unallocated.add(
                    BlockTrades.key(order.account, instrument.id(), order.isBuy()),
                    event.quantity(),
                    event.value(),
                    event.fee());
        }
        Position position = position(order);
        position.open(order.isBuy(), -event.quantity());
        instrument.executedAt(event.price());
        if (event.liquidity() != Liquidity.TAKER) {
            instrument.book().execute(order.id(), event.quantity());
        }
        if (order.isBuy()) {
            instrument.volume().add(event.timestamp(), event.quantity());
        }
        position.trade(
                order.isBuy(),
                event.matchId(),
                event.timestamp(),
                new Fill(event.quantity(), event.value(), event.fee(), event.baseFee()));
    }

    @Override
    public void onTradeAmended(TradeAmendedDecoder event) {
        ListedInstrument instrument = instrument(event.instrumentId());
        TradeAmendment amendment = TradeAmendment.of(event);
        model.amended.add(amendment);
        instrument.restate(event.lastPrice(), event.closePrice());
        if (!model.tracks(event.accountId())) {
            return;
        }
        if (model.isFull()) {
            amendPosition(event);
        }
        if (model.isFull() && model.accountOf(event.accountId()).block) {
            model.firms.unallocated.add(
                    BlockTrades.key(event.accountId(), instrument.id(), amendment.buy()),
                    event.quantity() - event.oldQuantity(),
                    event.value() - event.oldValue(),
                    event.fee() - event.oldFee());
        }
        model.publish(new AccountEvent.Amended(
                model.history.orderRows.find(event.orderId()).orElseGet(() -> forgottenOrder(event)),
                amendment,
                event.tradeTime(),
                new ExchangeTrade.Terms(
                        event.oldPrice(), event.oldQuantity(), event.oldValue(), event.oldFee(), event.oldBaseFee())));
    }

    /** A placeholder for an order that has been evicted from the history with all its events. */
    private Order forgottenOrder(TradeAmendedDecoder event) {
        NewOrder terms = NewOrder.of(event.instrumentId())
                .side(event.side())
                .price(event.oldPrice())
                .quantity(event.oldQuantity())
                .build();
        Order order = new Order(
                event.orderId(), event.accountId(), instrument(event.instrumentId()), event.tradeTime(), terms);
        order.complete = false;
        order.status = Status.FILLED;
        return order;
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        Order order = model.orderOf(event.orderId());
        if (model.isFull()) {
            position(order).open(order.isBuy(), -event.quantity());
            order.instrument.book().remove(order.id());
        }
        hold(order, 0);
        order.remaining = 0;
        order.status = Status.CANCELLED;
        order.cancelReason = event.reason();
        order.updatedMicros = event.timestamp();
        model.history.end(order);
        model.publish(order, model.history.eventRows.addCancelled(event, order));
    }

    @Override
    public void onAllCancelled(AllCancelledDecoder event) {
        if (event.reason() != CancelReason.DISCONNECTED && event.reason() != CancelReason.INSTRUMENT) {
            model.accountOf(event.accountId())
                    .massCancels
                    .put(Account.massCancelKey(event.instrumentId(), event.sides()), event.outputNumber());
        }
    }

    @Override
    public void onOrderTermsChanged(OrderTermsChangedDecoder event) {
        model.orderOf(event.orderId()).announce(OrderChange.of(event));
    }

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        Order order = model.orderOf(event.orderId());
        if (model.isFull()) {
            position(order).open(order.isBuy(), event.remaining() - order.remaining);
            if (event.keptPriority() == Flag.YES) {
                order.instrument.book().reduce(order.id(), event.remaining());
            } else {
                order.instrument.book().remove(order.id());
            }
        }
        order.price = event.price();
        order.stopPrice = event.stopPrice() == 0 ? order.stopPrice : event.stopPrice();
        order.quantity = event.quantity();
        order.remaining = event.remaining();
        order.updatedMicros = event.timestamp();
        order.suspended = event.suspended() == Flag.YES;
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
                event.automatic() == Flag.YES,
                order.takeChange(),
                order.isSuspended()));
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
        model.balanceChanges.cause = Cause.ALLOCATION;
        model.firms.changed(Allocation.of(event), instrument(event.instrumentId()));
    }

    @Override
    public void onAllocated(AllocatedDecoder event) {
        model.balanceChanges.cause = Cause.ALLOCATION;
        ListedInstrument instrument = instrument(event.instrumentId());
        Account account = model.accountOf(event.accountId());
        boolean buy = event.side() == Side.BUY;
        account.balanceOf(instrument.base()).available +=
                instrument.baseUnits(buy ? event.quantity() : -event.quantity());
        account.balanceOf(instrument.quote()).available += (buy ? -event.value() : event.value()) - event.fee();
        if (model.isFull()) {
            account.positionOf(instrument)
                    .trade(buy, 0, event.timestamp(), new Fill(event.quantity(), event.value(), event.fee(), 0));
        }
    }

    @Override
    public void onAccountClosed(AccountClosedDecoder event) {
        model.accountOf(event.accountId()).closed = true;
        model.loans.credits.remove(event.accountId());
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
        model.balanceChanges.cause = Cause.TRANSFER;
        Account account = model.accountOf(event.accountId());
        Asset asset = asset(event.assetId());
        account.balanceOf(asset).set(event.available(), event.held());
        if (model.isFull()) {
            Position.Origin origin =
                    event.state() == TransferState.PAID ? paid(account, asset, event) : Position.Origin.NONE;
            model.transfers.apply(event, origin);
        }
    }

    @Override
    public void onBalanceAdjusted(BalanceAdjustedDecoder event) {
        model.balanceChanges.cause = Cause.valueOf(event.cause().name());
        Account account = model.accountOf(event.accountId());
        account.balanceOf(asset(event.assetId())).set(event.available(), event.held());
        if (model.isFull()
                && (event.cause() == AdjustmentCause.DIVIDEND || event.cause() == AdjustmentCause.FRACTION)) {
            ListedInstrument named = instrument(event.instrumentId());
            Position position = account.positionOf(named);
            if (event.assetId() == named.base().id()) {
                position.cashOut(event.amount());
            } else {
                position.received(event.timestamp(), event.amount(), event.cause() == AdjustmentCause.DIVIDEND);
            }
        }
    }

    /** Prices and quantities change together, which must not change the day's profit. */
    @Override
    public void onInstrumentAdjusted(InstrumentAdjustedDecoder event) {
        ListedInstrument instrument = instrument(event.instrumentId());
        Adjustment adjustment = Adjustment.of(event);
        Map<Position, BigInteger> dayProfits = new HashMap<>();
        model.accounts.forEachInt((id, account) -> {
            Position position = account.positions.get(instrument.id());
            if (position != null) {
                dayProfits.put(position, position.dayProfit());
            }
        });
        instrument.adjustPrices(adjustment, event.lastPrice());
        Rules rules = instrument.rules;
        instrument.rules = rules.withBands(rules.collarBps(), rules.bandBps(), event.referencePrice());
        instrument.volume().split(adjustment);
        model.firms.unallocated.split(instrument.id(), adjustment::quantity);
        dayProfits.forEach((position, profit) -> {
            if (adjustment.isSplit()) {
                position.splitTotals(adjustment.newShares(), adjustment.oldShares());
            }
            position.keepDayProfit(profit);
        });
        if (adjustment.isSplit() && model.actions.get(event.actionId()).instrument() == instrument.id()) {
            splitShares(instrument, adjustment);
        }
    }

    /** The instruments of an asset share their tax lots, so these are split only with the one that the action names. */
    private void splitShares(ListedInstrument named, Adjustment split) {
        model.accounts.forEachInt((id, account) -> {
            if (!account.positionsIn(named.base()).isEmpty()) {
                account.positionOf(named).splitShares(split.newShares(), split.oldShares());
            }
        });
    }

    @Override
    public void onVersionSwitched(VersionSwitchedDecoder event) {}

    @Override
    public void onCreditLimitSet(CreditLimitSetDecoder event) {
        model.loans.credits.merge(
                event.accountId(),
                ExchangeCredit.of(event.assetId(), event.creditLimit()),
                (before, set) -> before.withLimit(set.currency(), set.limit()));
        publishMargin(event.accountId());
    }

    @Override
    public void onMarginChanged(MarginChangedDecoder event) {
        model.loans.credits.computeIfPresent(event.accountId(), (id, before) -> before.after(event));
        publishMargin(event.accountId());
    }

    private void publishMargin(int account) {
        if (model.tracks(account)) {
            model.balanceChanges.add(
                    model.accountOf(account), model.loans.status(account).orElseThrow());
        }
    }

    @Override
    public void onMarginTermsSet(MarginTermsSetDecoder event) {
        instrument(event.instrumentId()).marginTerms = MarginTerms.after(event);
    }

    @Override
    public void onMarkPriceChanged(MarkPriceChangedDecoder event) {
        instrument(event.instrumentId()).mark(event.marketPrice(), event.markPrice(), event.closingMark());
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
        added.fees = FeeSchedule.ofBps(event.makerFeeBps(), event.takerFeeBps());
        added.setTicks(TickHistory.of(event.tickDivisor()), TickTable.EVERY_TICK);
        model.add(added);
    }

    /** Ended orders and events keep the ticks of their time. */
    @Override
    public void onTicksSet(TicksSetDecoder event) {
        ListedInstrument changed = instrument(event.instrumentId());
        changed.setTicks(changed.ticks().with(event), TickTable.read(event::starts, event::steps));
        if (event.factor() != 1) {
            changed.refine(event.factor());
            model.history.open.forEachLong((id, order) -> {
                if (order.instrument.id() == changed.id()) {
                    order.refine(event.factor());
                }
            });
        }
    }

    @Override
    public void onActionChanged(ActionChangedDecoder event) {
        CorporateAction action = CorporateAction.of(event);
        model.actions.store(action);
        if (action.isApplied(ActionKind.SYMBOL_CHANGE)) {
            model.rename(instrument(action.instrument()), action.terms().symbol(), action.renamesAsset());
        }
    }

    @Override
    public void onOrderAdjusted(OrderAdjustedDecoder event) {
        Order order = model.orderOf(event.orderId());
        if (model.isFull()) {
            position(order).open(order.isBuy(), event.remaining() - order.remaining);
            if (event.moved() == Flag.YES) {
                order.instrument.book().remove(order.id());
            }
        }
        order.adjust(event);
        hold(order, event.held());
        model.publish(new AccountEvent.Adjusted(
                event.outputNumber(),
                event.timestamp(),
                order,
                event.actionId(),
                event.kind(),
                order.terms(),
                event.stopPrice(),
                event.remaining(),
                order.isSuspended()));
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
        instrument(event.instrumentId()).fees = FeeSchedule.after(event);
        instrument(event.instrumentId()).feeAsset = event.feeAsset();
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

    /** Nothing to do: the preceding executions have already updated the model. */
    @Override
    public void onAuctionUncrossed(AuctionUncrossedDecoder event) {}

    @Override
    public void onMarketHaltSet(MarketHaltSetDecoder event) {
        model.halted = event.halted() == Flag.YES;
    }

    @Override
    public void onCapacitiesSet(CapacitiesSetDecoder event) {
        model.maxima = CapacityLimits.of(event);
    }

    @Override
    public void onDurationsSet(DurationsSetDecoder event) {
        instrument(event.instrumentId()).durations = AuctionDurations.after(event);
    }

    @Override
    public void onCircuitBreakerSet(CircuitBreakerSetDecoder event) {
        model.breaker.rules = BreakerRules.after(event);
    }

    @Override
    public void onIndexMemberSet(IndexMemberSetDecoder event) {
        model.breaker.setWeight(event.instrumentId(), event.weight());
    }

    @Override
    public void onIndexChanged(IndexChangedDecoder event) {
        model.breaker.index = IndexState.of(event);
    }

    @Override
    public void onFeeScheduleSet(FeeScheduleSetDecoder event) {
        model.feeSchedules.remove(event.accountId());
        FeeSchedule.after(event).ifPresent(schedule -> model.feeSchedules.put(event.accountId(), schedule));
    }

    @Override
    public void onDayEnded(DayEndedDecoder event) {
        if (event.marketId() == MarketPlan.MARKET) {
            model.instruments.values().forEach(instrument -> instrument.prices.endDay());
            model.dayEnd = model.timelines.current().idOf(event.outputNumber());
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
        return model.instrumentOf(id);
    }

    private void amendPosition(TradeAmendedDecoder event) {
        model.accountOf(event.accountId())
                .positionOf(instrument(event.instrumentId()))
                .amend(
                        event.side() == Side.BUY,
                        event.matchId(),
                        event.tradeTime(),
                        event.executionId() > model.dayEnd,
                        new Fill(event.oldQuantity(), event.oldValue(), event.oldFee(), event.oldBaseFee()),
                        new Fill(event.quantity(), event.value(), event.fee(), event.baseFee()));
    }

    private Position.Origin paid(Account account, Asset asset, TransferChangedDecoder event) {
        long units = event.transferType() == TransferType.DEPOSIT ? event.amount() : -event.amount();
        Position.Origin corrected = model.transfers
                .find(event.correctedId())
                .map(transfer -> transfer.origin)
                .orElse(Position.Origin.NONE);
        return model.firstInstrument(asset)
                .map(instrument -> account.positionOf(instrument).transferred(event, units, corrected))
                .orElse(Position.Origin.NONE);
    }

    private void publishAccepted(long sequence, Order order) {
        if (order.placed(OrderField.LIQUIDATION) != 0) {
            model.accountOf(order.account).liquidated(model.applied);
        }
        model.publish(order, model.history.eventRows.addAccepted(sequence, order));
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
            base.available += baseUnits - event.baseFee();
        } else {
            base.held -= baseUnits;
            order.held -= baseUnits;
            quote.available += event.value() - event.fee();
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
