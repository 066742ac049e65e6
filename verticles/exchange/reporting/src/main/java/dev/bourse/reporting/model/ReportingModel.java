package dev.bourse.reporting.model;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.protocol.ActionChangedDecoder;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.AllocatedDecoder;
import dev.bourse.exchange.protocol.AssetAddedDecoder;
import dev.bourse.exchange.protocol.BalanceAdjustedDecoder;
import dev.bourse.exchange.protocol.BalanceListener;
import dev.bourse.exchange.protocol.BookListener;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.FirmJoinedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.InstrumentAddedDecoder;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.exchange.protocol.JournalListener;
import dev.bourse.exchange.protocol.ListingListener;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderListener;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.OrderTermsChangedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TimelineBeganDecoder;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.protocol.TradeListener;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.protocol.VersionSwitchedDecoder;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.exchange.state.TickHistory;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.reporting.rule.TradeSide;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Collects the rows of outputs in a {@link RowBatch}. The database has the state between two runs, so there are no
 * snapshots. Not thread-safe.
 */
public final class ReportingModel
        implements ExchangeModel,
                ListingListener,
                BookListener,
                OrderListener,
                TradeListener,
                BalanceListener,
                JournalListener {
    final Int2ObjectHashMap<TradedInstrument> instruments = new Int2ObjectHashMap<>();
    final Long2ObjectHashMap<ReportedOrder> orders = new Long2ObjectHashMap<>();
    final StoredState stored;
    RowBatch batch;
    long number;
    long since;
    Timelines timelines;

    private final OutputDecoder decoder = new OutputDecoder(this);
    private final EnumNames names = new EnumNames();
    private final LastOutputHash last = new LastOutputHash();
    /** Whether the next output is the last one in the database, and must be compared with it. */
    private boolean compares;
    /** The id of the match or allocation whose second side is the next output, or 0. */
    private long openMatch;

    private int openMatchAccount;

    /** Continues after the last output in the database. */
    public ReportingModel(StoredState stored) {
        this.stored = stored;
        number = stored.output();
        timelines = stored.timelines();
        compares = stored.checksum() != 0;
        batch = new RowBatch(stored, number);
        stored.instruments()
                .forEach(of -> instruments.put(
                        of.id(), new TradedInstrument(of.base(), of.quote(), of.lotBaseUnits(), new BestPrices())));
        for (ReportedOrder found : stored.orders()) {
            // A later model may start from the same state, if this one writes nothing.
            ReportedOrder order = found.copy();
            orders.put(order.id, order);
            if (order.resting) {
                order.resting = false;
                instrument(order.instrument).prices().add(order);
            }
        }
    }

    /**
     * The number of the output before the first that the model needs. It needs the last one in the database again, to
     * check that both belong to the same exchange.
     */
    public static long start(StoredState stored) {
        return stored.checksum() == 0 ? stored.output() : stored.output() - 1;
    }

    /** Whether the next output is the last one in the database, and has other bytes than it had there. */
    public boolean isContradictedBy(DirectBuffer buffer, int offset, int length) {
        return compares && LastOutputHash.of(buffer, offset, length) != stored.checksum();
    }

    /** Whether the batch has outputs, and no match of which only one side is in it. */
    public boolean hasBatch() {
        return number > batch.before() && openMatch == 0;
    }

    /** The number of rows in the current batch. */
    public int rows() {
        return batch.size();
    }

    /** Ends the current batch and begins the next one. */
    public RowBatch takeBatch() {
        RowBatch full = batch;
        full.seal(last.value(), timelines);
        batch = new RowBatch(stored, number);
        return full;
    }

    @Override
    public void transfer(Snapshot snapshot) {
        throw new UnsupportedOperationException("the state is in the database");
    }

    @Override
    public long since() {
        return since;
    }

    @Override
    public void seed(ExchangeState exchangeState) {
        compares = false;
        if (exchangeState.number() > number) {
            new StateComparison(this).apply(exchangeState);
        }
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        if (compares) {
            compares = false;
            return;
        }
        decoder.decode(buffer, offset);
        last.take(buffer, offset, length);
    }

    @Override
    public void onHeader(long output, long timeMicros) {
        number = output;
        batch.advance(output, timeMicros);
    }

    @Override
    public void onTimelineBegan(TimelineBeganDecoder event) {
        timelines = timelines.with(Timeline.of(event));
    }

    /** The rows are the same in all versions. */
    @Override
    public void onVersionSwitched(VersionSwitchedDecoder event) {}

    @Override
    public void onAssetAdded(AssetAddedDecoder event) {
        batch.assets().put(event.assetId()).put(event.symbol()).put(event.decimals());
    }

    @Override
    public void onInstrumentAdded(InstrumentAddedDecoder event) {
        batch.instruments()
                .put(event.instrumentId())
                .put(event.symbol())
                .put(event.baseAssetId())
                .put(event.quoteAssetId())
                .put(event.lotBaseUnits())
                .put(event.tickQuoteUnits())
                .put(Math.max(1, event.tickDivisor()));
        instruments.put(
                event.instrumentId(),
                new TradedInstrument(
                        event.baseAssetId(), event.quoteAssetId(), event.lotBaseUnits(), new BestPrices()));
    }

    @Override
    public void onTicksSet(TicksSetDecoder event) {
        if (event.factor() != 1) {
            refine(
                    event.instrumentId(),
                    new TickHistory.Change(number, batch.time(), event.tickDivisor()),
                    event.factor());
        }
    }

    /** Open orders count in the finer ticks from now on. All other rows stay as they are. */
    void refine(int instrument, TickHistory.Change change, int factor) {
        batch.refine(instrument, change, factor);
        BestPrices prices = instrument(instrument).prices();
        orders.forEachLong((id, order) -> {
            if (order.instrument == instrument) {
                boolean resting = order.resting;
                prices.remove(order);
                order.change(order.price * factor, order.stopPrice * factor, order.quantity);
                if (resting) {
                    prices.add(order);
                }
                batch.change(order);
            }
        });
    }

    @Override
    public void onTransferChanged(TransferChangedDecoder event) {
        long amount = event.transferType() == TransferType.DEPOSIT ? event.amount() : -event.amount();
        batch.row(batch.transfers())
                .put(event.accountId())
                .put(event.assetId())
                .put(amount)
                .put(names.of(event.transferType()))
                .put(event.reference())
                .put(names.of(event.state()))
                .put(event.transferId())
                .put(event.correctedId())
                .put(event.reason())
                .put(event.destinationId());
        if (event.state() == TransferState.PAID) {
            batch.own(event.accountId(), event.assetId(), amount);
            if (event.cost() != 0) {
                batch.depositCosts().put(number).put(batch.time()).put(event.cost());
            }
        }
    }

    /** An adjustment is stored like a paid transfer, with its cause as the kind. */
    @Override
    public void onBalanceAdjusted(BalanceAdjustedDecoder event) {
        if (event.amount() == 0) {
            return;
        }
        batch.row(batch.transfers())
                .put(event.accountId())
                .put(event.assetId())
                .put(event.amount())
                .put(names.of(event.cause()))
                .put(String.valueOf(event.sourceId()))
                .put(names.of(TransferState.PAID))
                .put(event.sourceId())
                .put(0L)
                .put("")
                .put(0L);
        batch.own(event.accountId(), event.assetId(), event.amount());
    }

    /** The action has its row already. A dividend below a tick adjusts no instrument, and so has no such output. */
    @Override
    public void onInstrumentAdjusted(InstrumentAdjustedDecoder event) {}

    /** The adjustments before this output have already changed the balances. */
    @Override
    public void onTradeAmended(TradeAmendedDecoder event) {
        batch.amendedTrades()
                .put(number)
                .put(batch.time())
                .put(event.matchId())
                .put(event.tradeTime())
                .put(event.accountId())
                .put(event.instrumentId())
                .put(event.side() == Side.BUY)
                .put(event.oldQuantity())
                .put(event.oldValue())
                .put(event.oldFee())
                .put(event.quantity())
                .put(event.value())
                .put(event.fee())
                .put(event.price())
                .put(event.reason());
        addBaseFee(event.baseFee(), event.oldBaseFee());
    }

    private void addBaseFee(long units, long oldUnits) {
        if (units != 0 || oldUnits != 0) {
            batch.baseFees().put(number).put(batch.time()).put(units).put(oldUnits);
        }
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        ReportedOrder order = new ReportedOrder(
                batch.time(), event.orderId(), event.accountId(), event.instrumentId(), event.side() == Side.BUY);
        BestPrices prices = instrument(order.instrument).prices();
        order.type = names.of(event.orderType());
        order.price = event.price();
        order.quantity = event.quantity();
        order.stopPrice = event.stopPrice();
        order.timeInForce = names.of(event.timeInForce());
        order.bid = prices.bid();
        order.ask = prices.ask();
        orders.put(order.id, order);
        batch.accept(order);
    }

    @Override
    public void onOrderOptionsSet(OrderOptionsSetDecoder event) {
        if (event.sellShort() == Flag.YES) {
            batch.sellsShort(event.orderId());
        }
        if (event.liquidation() == 1) {
            batch.liquidates(event.orderId());
        }
        if (event.ocoStopPrice() != 0) {
            ReportedOrder order = changed(event.orderId());
            order.type = EnumNames.OCO;
            order.stopPrice = event.ocoStopPrice();
        }
    }

    @Override
    public void onOrderRested(OrderRestedDecoder event) {
        ReportedOrder order = changed(event.orderId());
        if (!order.resting) {
            order.price = event.price();
        }
        instrument(order.instrument).prices().add(order);
    }

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        ReportedOrder order = changed(event.orderId());
        if (event.keptPriority() == Flag.NO) {
            instrument(order.instrument).prices().remove(order);
        }
        order.change(event.price(), event.stopPrice(), event.quantity());
    }

    /** The table of orders has none of these terms. */
    @Override
    public void onOrderTermsChanged(OrderTermsChangedDecoder event) {}

    /** The outputs that follow say whether the order rests or trades. */
    @Override
    public void onOrderTriggered(OrderTriggeredDecoder event) {}

    @Override
    public void onOrderAdjusted(OrderAdjustedDecoder event) {
        ReportedOrder order = changed(event.orderId());
        if (event.moved() == Flag.YES) {
            instrument(order.instrument).prices().remove(order);
        }

        order.change(event.price(), event.stopPrice(), event.quantity());
        order.filled = event.quantity() - event.remaining();
    }

    @Override
    public void onActionChanged(ActionChangedDecoder event) {
        CorporateAction action = CorporateAction.of(event);
        if (action.isApplied(ActionKind.SYMBOL_CHANGE)) {
            batch.symbols().remember(action);
            batch.symbols().instrument(action.instrument(), action.terms().symbol());
            if (action.renamesAsset()) {
                batch.symbols().asset(action.asset(), action.terms().symbol());
            }
        } else if (action.isApplied(ActionKind.DIVIDEND)) {
            addAction(action, 1, 1);
        } else if (action.isApplied(ActionKind.SPLIT)) {
            addAction(action, action.terms().newShares(), action.terms().oldShares());
            Adjustment split =
                    new Adjustment(action.terms().newShares(), action.terms().oldShares(), 0);
            // An order's filled quantity will be in new shares, so the quote at its arrival must be converted too.
            for (ReportedOrder order : orders.values()) {
                if (instrument(order.instrument).base() == action.asset()) {
                    order.bid = split.pastPrice(order.bid);
                    order.ask = split.pastPrice(order.ask);
                    batch.change(order);
                }
            }
        }
    }

    private void addAction(CorporateAction action, long newShares, long oldShares) {
        batch.adjustedInstruments()
                .put(number)
                .put(batch.time())
                .put(action.id())
                .put(action.instrument())
                .put(newShares)
                .put(oldShares);
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        end(changed(event.orderId()), names.of(event.reason()));
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        ReportedOrder order = changed(event.orderId());
        order.filled += event.quantity();
        order.value = Math.addExact(order.value, event.value());
        addExecution(event, order.buy);
        if (ExchangeTrade.isCountedBy(event)) {
            batch.trade(order.instrument, event.price(), event.quantity());
        }
        if (event.remaining() == 0) {
            end(order, "filled");
        }
    }

    /** The two sides of a match follow each other. Each row has the account of the other one. */
    private void addExecution(ExecutedDecoder event, boolean buy) {
        boolean second = openMatch == event.matchId();
        if (second) {
            batch.setCounterparty(event.accountId());
        }
        batch.row(batch.executions())
                .put(event.matchId())
                .put(event.orderId())
                .put(event.accountId())
                .put(second ? openMatchAccount : 0)
                .put(event.instrumentId())
                .put(buy)
                .put(names.of(event.liquidity()))
                .put(event.price())
                .put(event.quantity())
                .put(event.value())
                .put(event.fee());
        addBaseFee(event.baseFee(), 0);
        openMatch = second ? 0 : event.matchId();
        openMatchAccount = event.accountId();
        settle(TradeSide.of(event));
    }

    /** An allocation has no order, and its average price is no number of ticks. The fees of its sides add up to 0. */
    @Override
    public void onAllocated(AllocatedDecoder event) {
        boolean buy = event.side() == Side.BUY;
        batch.row(batch.executions())
                .put(event.allocationId())
                .put(0L)
                .put(event.accountId())
                .put(event.counterpartyId())
                .put(event.instrumentId())
                .put(buy)
                .put(openMatch == 0 ? "allocated-away" : "allocation")
                .put(0L)
                .put(event.quantity())
                .put(event.value())
                .put(event.fee());
        openMatch = openMatch == 0 ? event.allocationId() : 0;
        settle(TradeSide.of(event));
    }

    private void settle(TradeSide side) {
        TradedInstrument instrument = instrument(side.instrument());
        batch.own(side.account(), instrument.base(), side.baseChange(instrument.lotBaseUnits()));
        batch.own(side.account(), instrument.quote(), side.quoteChange());
        if (side.fee() != 0) {
            batch.own(Accounts.EXCHANGE, instrument.quote(), side.fee());
        }
        if (side.baseFee() != 0) {
            batch.own(Accounts.EXCHANGE, instrument.base(), side.baseFee());
        }
    }

    @Override
    public void onFirmJoined(FirmJoinedDecoder event) {
        batch.firmAccounts()
                .put(event.accountId())
                .put(event.firmId())
                .put(event.name())
                .put(event.block() == Flag.YES);
    }

    void end(ReportedOrder order, String reason) {
        instrument(order.instrument).prices().remove(order);
        order.end(batch.time(), reason);
        orders.remove(order.id);
    }

    TradedInstrument instrument(int id) {
        TradedInstrument found = instruments.get(id);
        if (found == null) {
            throw new IllegalStateException("output " + number + " refers to unknown instrument " + id);
        }
        return found;
    }

    private ReportedOrder changed(long id) {
        ReportedOrder order = Objects.requireNonNull(
                orders.get(id), () -> "output " + number + " refers to order " + id + ", which is not open");
        batch.change(order);
        return order;
    }
}
