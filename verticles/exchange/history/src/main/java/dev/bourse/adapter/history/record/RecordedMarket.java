package dev.bourse.adapter.history.record;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.book.InstrumentDefinition.AssetDefinition;
import dev.bourse.exchange.protocol.ActionChangedDecoder;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.AssetAddedDecoder;
import dev.bourse.exchange.protocol.BookListener;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.InstrumentAddedDecoder;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.ListingListener;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.protocol.TradeListener;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.market.snapshot.Snapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The order books of the exchange, and the rows of its trades and best prices. An output has a row of {@code books} if
 * it changes the best price of a side or the quantity there. Used by one thread.
 */
public final class RecordedMarket implements ExchangeModel, ListingListener, BookListener, TradeListener {
    private final RowBuilder trades = new RowBuilder();
    private final RowBuilder amendments = new RowBuilder();
    private final RowBuilder books = new RowBuilder();
    private final OutputDecoder decoder = new OutputDecoder(this);
    private final Map<Integer, AssetDefinition> assets = new HashMap<>();
    private final Int2ObjectHashMap<RecordedBook> instruments = new Int2ObjectHashMap<>();
    private long number;
    private long time;
    private long since;
    private long writtenTrades;
    private long writtenAmendments;
    private long writtenBooks;

    /** Leaves out the rows up to these outputs, because the history has them. */
    public void skip(long ofTrades, long ofAmendments, long ofBooks) {
        writtenAmendments = ofAmendments;
        writtenTrades = ofTrades;
        writtenBooks = ofBooks;
    }

    /** The rows of trades since they were cleared. */
    public RowBuilder trades() {
        return trades;
    }

    /** The rows of amendments since they were cleared. */
    public RowBuilder amendments() {
        return amendments;
    }

    /** The rows of best prices since they were cleared. */
    public RowBuilder books() {
        return books;
    }

    /** The time of the last output in microseconds. */
    public long time() {
        return time;
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public long since() {
        return since;
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        decoder.decode(buffer, offset);
    }

    @Override
    public void onHeader(long of, long timeMicros) {
        number = of;
        time = timeMicros;
    }

    @Override
    public void onAssetAdded(AssetAddedDecoder event) {
        assets.put(event.assetId(), new AssetDefinition(event.symbol(), event.decimals()));
    }

    @Override
    public void onInstrumentAdded(InstrumentAddedDecoder event) {
        add(InstrumentDefinition.of(event, asset(event.baseAssetId()), asset(event.quoteAssetId())));
    }

    @Override
    public void onTicksSet(TicksSetDecoder event) {
        instrument(event.instrumentId()).setTicks(event);
    }

    @Override
    public void onOrderRested(OrderRestedDecoder event) {
        RecordedBook of = instrument(event.instrumentId());
        long displayed = event.displayed();
        of.book()
                .add(
                        event.orderId(),
                        event.side() == Side.BUY,
                        event.price(),
                        displayed,
                        event.remaining() - displayed);
        write(of);
    }

    /**
     * The incoming order of a match rests in no book. In an auction both orders rest, and the buyer's event is first.
     */
    @Override
    public void onExecuted(ExecutedDecoder event) {
        if (event.liquidity() == Liquidity.TAKER) {
            return;
        }
        RecordedBook of = instrument(event.instrumentId());
        of.book().execute(event.orderId(), event.quantity());
        boolean buy = event.side() == Side.BUY;
        boolean auction = event.liquidity() == Liquidity.AUCTION;
        if ((!auction || !buy) && number > writtenTrades) {
            trades.row(time)
                    .put(number)
                    .put(event.matchId())
                    .put(of.definition().symbol())
                    .put(of.definition().price(event.price()))
                    .put(of.definition().quantity(event.quantity()))
                    .put(auction ? "auction" : buy ? "sell" : "buy")
                    .put(event.price())
                    .put(event.quantity())
                    .end();
        }
        write(of);
    }

    @Override
    public void onOrderAdjusted(OrderAdjustedDecoder event) {
        if (event.moved() == Flag.YES) {
            remove(event.instrumentId(), event.orderId());
        }
    }

    /** Existing rows keep the old symbol. */
    @Override
    public void onActionChanged(ActionChangedDecoder event) {
        CorporateAction action = CorporateAction.of(event);
        if (action.isApplied(ActionKind.SYMBOL_CHANGE)) {
            instruments.values().forEach(book -> book.rename(action));
            assets.put(
                    action.asset(), instrument(action.instrument()).definition().base());
        }
    }

    @Override
    public void onTradeAmended(TradeAmendedDecoder event) {
        InstrumentDefinition of = instrument(event.instrumentId()).definition();
        if (event.side() == Side.SELL && number > writtenAmendments) {
            amendments
                    .row(time)
                    .put(number)
                    .put(event.matchId())
                    .put(of.symbol())
                    .put(of.price(event.price()))
                    .put(of.quantity(event.quantity()))
                    .put(event.price())
                    .put(event.quantity())
                    .end();
        }
    }

    /** Existing rows keep their unadjusted prices. */
    @Override
    public void onInstrumentAdjusted(InstrumentAdjustedDecoder event) {}

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        remove(event.instrumentId(), event.orderId());
    }

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        if (event.keptPriority() != Flag.YES) {
            remove(event.instrumentId(), event.orderId());
            return;
        }
        RecordedBook of = instrument(event.instrumentId());
        if (of.book().has(event.orderId())) {
            of.book().reduce(event.orderId(), event.remaining());
            write(of);
        }
    }

    private void write(RecordedBook of) {
        if (of.update() && number > writtenBooks) {
            of.write(number, time, books);
        }
    }

    private void remove(int instrument, long order) {
        RecordedBook of = instrument(instrument);
        if (of.book().remove(order)) {
            write(of);
        }
    }

    private RecordedBook instrument(int id) {
        RecordedBook found = instruments.get(id);
        if (found == null) {
            throw new IllegalArgumentException("output " + number + " refers to the unknown instrument " + id);
        }
        return found;
    }

    private AssetDefinition asset(int id) {
        return Objects.requireNonNull(assets.get(id), () -> "output " + number + " refers to the unknown asset " + id);
    }

    private RecordedBook add(InstrumentDefinition definition) {
        RecordedBook added = new RecordedBook(definition);
        instruments.put(definition.id(), added);
        return added;
    }

    @Override
    public void seed(ExchangeState exchange) {
        number = exchange.number();
        time = exchange.time();
        since = exchange.number();
        exchange.visit(new ExchangeStateVisitor() {
            @Override
            public void asset(int id, String symbol, int decimals) {
                assets.put(id, new AssetDefinition(symbol, decimals));
            }

            @Override
            public void instrument(ExchangeInstrument of) {
                add(InstrumentDefinition.of(
                        of, RecordedMarket.this.asset(of.base()), RecordedMarket.this.asset(of.quote())));
            }

            @Override
            public void order(ExchangeOrder of) {
                if (!of.waits()) {
                    RecordedMarket.this
                            .instrument(of.instrument())
                            .book()
                            .add(of.id(), of.side() == Side.BUY, of.price(), of.displayed(), of.hidden());
                }
            }
        });
        // Notes the current best prices, so that a book gets its next row only when they change.
        instruments.values().forEach(RecordedBook::update);
    }

    @Override
    public void transfer(Snapshot snapshot) {
        number = snapshot.number("number", number);
        time = snapshot.number("time", time);
        since = snapshot.number("since", since);
        snapshot.values("assets", assets, int.class, AssetDefinition.class);
        snapshot.objects(
                "instruments",
                instruments.values(),
                InstrumentDefinition.class,
                RecordedBook::definition,
                this::add,
                book -> book.transfer(snapshot));
    }
}
