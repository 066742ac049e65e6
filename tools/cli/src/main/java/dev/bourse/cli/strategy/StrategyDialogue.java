package dev.bourse.cli.strategy;

import dev.bourse.backtest.Broker;
import dev.bourse.backtest.OrderStatus;
import dev.bourse.backtest.TradingAccount;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.message.Signal;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.Headline;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run of a strategy in Python. In each turn, the strategy receives all events of one moment, and its reply goes to
 * the broker. Used by one thread.
 */
public final class StrategyDialogue implements BacktestTrader {
    /** A strategy that answers each rejection with a new order would otherwise stop the clock for ever. */
    private static final int MAX_TURNS_AT_ONCE = 10_000;

    private final StrategyLink link;
    private final StrategyRequest request;
    private final Broker broker;
    private final StrategyEvents events = new StrategyEvents();
    private final StrategyOrders orders;
    private final StrategyBars bars;
    private final Set<String> followed = new HashSet<>();
    private final long seed;
    private final boolean wantsTrades;
    private final boolean wantsBars;
    private State state = State.RUNNING;
    private long wake = Long.MAX_VALUE;
    private long told = Long.MIN_VALUE;
    private long closedAt = Long.MIN_VALUE;
    private int turnsAtOnce;

    private enum State {
        RUNNING,
        FINISHED,
        ABANDONED
    }

    /** @throws IllegalArgumentException if the strategy follows a symbol that the market does not have */
    public StrategyDialogue(
            StrategyLink link, StrategyRequest request, Broker broker, TradingCalendar calendar, long seed) {
        this.seed = seed;
        this.link = link;
        this.request = request;
        this.broker = broker;
        this.orders = new StrategyOrders(broker, events);
        this.bars = new StrategyBars(request.bars().orElse(BarSize.MINUTE), calendar);
        this.wantsTrades = request.wants("trade");
        this.wantsBars = request.wants("bar");
        request.symbols().forEach(broker::instrumentId);
        followed.addAll(request.symbols());
        if (followed.isEmpty()) {
            broker.instruments().forEach(instrument -> followed.add(instrument.symbol()));
        }
    }

    @Override
    public void filled(Fill fill, BigDecimal position) {
        converted(fill.symbol(), position);
        orders.filled(fill);
    }

    @Override
    public void ordered(OrderStatus status) {
        orders.changed(status);
    }

    /** Describes the market, and takes the strategy's first orders. */
    @Override
    public void begin(long time) {
        JsonArray instruments = new JsonArray();
        for (FlowInstrument instrument : broker.instruments()) {
            instruments.add(JsonObject.of(
                    "symbol", instrument.symbol(),
                    "tickSize", instrument.tick().toPlainString(),
                    "lotSize", instrument.lot().toPlainString()));
        }
        told = time;
        ask(JsonObject.of("time", time, "seed", seed, "symbols", request.symbols(), "instruments", instruments)
                .encode());
        turn(time);
    }

    @Override
    public boolean follows(String symbol) {
        return followed.contains(symbol);
    }

    @Override
    public int depth() {
        return request.wants("book") ? request.depth() : 0;
    }

    @Override
    public boolean isRunning() {
        return state == State.RUNNING;
    }

    /** Timers and the end of a bar come before all other events with the same time. */
    @Override
    public long due() {
        return Math.min(wake, bars.end()) - 1;
    }

    @Override
    public boolean hasEvents() {
        return !events.isEmpty();
    }

    @Override
    public void trade(String symbol, long time, BigDecimal price, BigDecimal quantity, @Nullable String aggressor) {
        if (wantsTrades) {
            events.begin("trade").text(symbol).whole(time);
            events.number(price).number(quantity).text(aggressor).end();
        }
        if (wantsBars) {
            bars.add(symbol, time, new BarPrices(Bar.Prices.flat(price), quantity));
        }
    }

    @Override
    public void bar(String symbol, long start, long end, BarPrices prices) {
        if (!wantsBars) {
            return;
        }
        if (request.bars().isEmpty()) {
            prices.write(events, symbol, start, end);
            closedAt = end;
            return;
        }
        bars.add(symbol, start, prices);
        if (end > bars.end()) {
            throw new IllegalArgumentException("bars: '" + request.bars().orElseThrow()
                    + "' is not allowed, because that size cannot be built from the " + symbol
                    + " bars in the file. Leave it empty to use the file's bars");
        }
    }

    @Override
    public void book(String symbol, long time, List<BigDecimal> bids, List<BigDecimal> asks) {
        events.begin("book").text(symbol).whole(time);
        for (List<BigDecimal> side : List.of(bids, asks)) {
            events.open();
            for (int i = 0; i < side.size(); i += 2) {
                events.open().number(side.get(i)).number(side.get(i + 1)).end();
            }
            events.end();
        }
        events.end();
    }

    @Override
    public void signal(Signal signal) {
        if (request.wants("signal") && follows(signal.symbol())) {
            events.begin("signal").text(signal.symbol()).whole(signal.cause().time() * 1_000);
            events.text(signal.source().engine()).text(signal.signalClass());
            events.whole(signal.strength()).end();
        }
    }

    @Override
    public void news(Headline news) {
        List<String> symbols = news.symbols();
        if (request.wants("news") && (symbols.isEmpty() || symbols.stream().anyMatch(this::follows))) {
            events.begin("news").open();
            symbols.forEach(events::text);
            events.end().whole(news.time()).text(news.text()).end();
        }
    }

    @Override
    public void converted(String symbol, BigDecimal position) {
        events.begin("position").text(symbol).text(position.toPlainString()).end();
    }

    @Override
    public void turn(long time) {
        long now = Math.max(Math.max(told, time), closedAt);
        if (time >= bars.end() - 1) {
            now = Math.max(now, bars.end());
            bars.close(events);
        }
        now = time >= wake - 1 ? Math.max(now, wake) : now;
        // An invalid order is rejected at once, which gives the strategy another turn.
        while (isRunning() && (!events.isEmpty() || now >= wake)) {
            tell(now);
        }
    }

    private void tell(long now) {
        turnsAtOnce = now == told ? turnsAtOnce + 1 : 0;
        if (turnsAtOnce == MAX_TURNS_AT_ONCE) {
            throw new IllegalArgumentException("the strategy reacted to its own orders " + MAX_TURNS_AT_ONCE
                    + " times without time advancing. Check on_order and on_fill for a loop, or set --latency");
        }
        told = now;
        wake = now < wake ? wake : Long.MAX_VALUE;
        ask(events.take(now));
    }

    @Override
    public boolean end(long time) {
        if (isRunning()) {
            ask(events.begin("end").end().take(Math.max(told, time)));
        }
        return state == State.FINISHED;
    }

    @Override
    public List<String> warnings() {
        Stream<String> unheard = request.events().stream()
                .filter(kind -> !events.hasHad(kind))
                .map(kind -> "on_" + kind + " was never called, because the market produced no such event.");
        return Stream.concat(unheard, orders.warning().stream()).toList();
    }

    private void ask(String line) {
        link.write(line);
        String answer = link.read();
        while (answer.startsWith("?")) {
            link.write(valuation(answer.substring(1)));
            answer = link.read();
        }
        link.endTurn();
        if (!answer.isEmpty()) {
            JsonArray commands = new JsonArray(answer);
            for (int i = 0; i < commands.size(); i++) {
                execute(commands.getJsonArray(i));
            }
        }
    }

    /** The cash and the equity, or the value of a unit of the symbol in a JSON string. */
    private String valuation(String symbol) {
        TradingAccount account = broker.account();
        return symbol.isEmpty()
                ? "[" + account.cash().toPlainString() + "," + account.equity().toPlainString() + "]"
                : account.unitValue(broker.instrumentId(String.valueOf(Json.decodeValue(symbol))))
                        .toPlainString();
    }

    private void execute(JsonArray command) {
        switch (command.getString(0)) {
            case "wake" -> wake = command.getLong(1);
            case "place" -> orders.place(command.getJsonObject(1).getMap(), null);
            case "target" -> orders.place(command.getJsonObject(1).getMap(), new BigDecimal(command.getString(2)));
            case "replace" ->
                orders.replace(command.getString(1), command.getJsonObject(2).getMap());
            case "cancel" -> orders.cancel(command.getString(1));
            case "cancel-all" -> {
                if (command.hasNull(1)) {
                    broker.cancelAll();
                } else {
                    broker.cancelAll(broker.instrumentId(command.getString(1)));
                }
            }
            case "finish" -> state = State.FINISHED;
            case "abandon" -> state = State.ABANDONED;
            default -> throw new IllegalArgumentException("the strategy sent the unknown command " + command);
        }
    }
}
