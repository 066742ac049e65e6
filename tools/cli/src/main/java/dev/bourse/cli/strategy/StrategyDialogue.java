package dev.bourse.cli.strategy;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.message.Signal;
import dev.bourse.simulation.backtest.BacktestListener;
import dev.bourse.simulation.backtest.Broker;
import dev.bourse.simulation.backtest.OrderStatus;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.Headline;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One run of a strategy in any market. The market passes what happens, and gives the strategy a {@link #turn} after
 * each moment. It then hears all events of that moment at once, and its answer goes to the broker. Times are
 * microseconds since 1970. Used by one thread.
 */
public final class StrategyDialogue {
    /** A strategy that answers each rejection with a new order would otherwise stop the clock for ever. */
    private static final int MAX_TURNS_AT_ONCE = 10_000;

    private final StrategyLink link;
    private final StrategyRequest request;
    private final Broker broker;
    private final StrategyEvents events = new StrategyEvents();
    private final StrategyOrders orders;
    private final StrategyBars bars;
    private final Set<String> followed = new HashSet<>();
    private final boolean wantsTrades;
    private final boolean wantsBars;
    private State state = State.RUNNING;
    private long wake = Long.MAX_VALUE;
    private long told = Long.MIN_VALUE;
    private int turnsAtOnce;

    private enum State {
        RUNNING,
        FINISHED,
        ABANDONED
    }

    /** @throws IllegalArgumentException if the strategy follows a symbol that the market does not have */
    StrategyDialogue(StrategyLink link, StrategyRequest request, Broker broker, TradingCalendar calendar) {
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

    /** Passes the events of the account to a listener, and to the dialogue once it exists. */
    static final class Relay implements BacktestListener {
        private final BacktestListener results;
        private @Nullable StrategyDialogue dialogue;

        Relay(BacktestListener results) {
            this.results = results;
        }

        StrategyDialogue to(StrategyDialogue made) {
            dialogue = made;
            return made;
        }

        @Override
        public void filled(Fill fill, BigDecimal position) {
            results.filled(fill, position);
            if (dialogue != null) {
                dialogue.position(fill.symbol(), position);
                dialogue.orders.filled(fill);
            }
        }

        @Override
        public void ordered(OrderStatus status) {
            results.ordered(status);
            if (dialogue != null) {
                dialogue.orders.changed(status);
            }
        }

        @Override
        public void valued(Valuation valuation) {
            results.valued(valuation);
        }
    }

    /** Describes the market, and takes the strategy's first orders. */
    void begin(long time, long seed) {
        JsonArray instruments = new JsonArray();
        for (FlowInstrument instrument : broker.instruments()) {
            instruments.add(JsonObject.of(
                    "symbol", instrument.symbol(),
                    "tickSize", instrument.tick().toPlainString(),
                    "lotSize", instrument.lot().toPlainString()));
        }
        told = time;
        ask(JsonObject.of("time", time, "seed", seed, "instruments", instruments)
                .encode());
    }

    boolean follows(String symbol) {
        return followed.contains(symbol);
    }

    /** Whether the strategy wants more of the market. */
    boolean isRunning() {
        return state == State.RUNNING;
    }

    /** The last microsecond that may pass before the next {@link #turn}, because of a timer or of a bar's end. */
    long due() {
        return Math.min(wake, bars.end() - 1);
    }

    boolean hasEvents() {
        return !events.isEmpty();
    }

    /** @param aggressor null if it is not known */
    void trade(String symbol, long time, BigDecimal price, BigDecimal quantity, @Nullable String aggressor) {
        if (wantsTrades) {
            events.begin("trade").text(symbol).whole(time);
            events.number(price).number(quantity).text(aggressor).end();
        }
        if (wantsBars) {
            bars.add(symbol, time, new StrategyBars.Prices(price, price, price, price, quantity));
        }
    }

    /** A bar of a file has ended. */
    void bar(String symbol, long start, long end, StrategyBars.Prices prices) {
        if (!wantsBars) {
            return;
        }
        if (request.bars().isEmpty()) {
            prices.write(events, symbol, start, end);
            told = Math.max(told, end);
            return;
        }
        bars.add(symbol, start, prices);
        if (end > bars.end()) {
            throw new IllegalArgumentException("bars: '" + request.bars().orElseThrow() + "' is not allowed, because"
                    + " the bars of " + symbol + " in the file do not fit into them. Leave it empty to get those");
        }
    }

    /** Begins the event of a book. The caller adds both sides, and ends it. */
    StrategyEvents book(String symbol, long time) {
        return events.begin("book").text(symbol).whole(time);
    }

    void signal(Signal signal) {
        if (request.wants("signal") && follows(signal.symbol())) {
            events.begin("signal").text(signal.symbol()).whole(signal.cause().time() * 1_000);
            events.text(signal.source().engine()).text(signal.signalClass());
            events.whole(signal.strength()).end();
        }
    }

    void news(Headline news) {
        List<String> symbols = news.symbols();
        if (request.wants("news") && (symbols.isEmpty() || symbols.stream().anyMatch(this::follows))) {
            events.begin("news").open();
            symbols.forEach(events::text);
            events.end().whole(news.time()).text(news.text()).end();
        }
    }

    void position(String symbol, BigDecimal position) {
        events.begin("position").text(symbol).text(position.toPlainString()).end();
    }

    /** All that happens up to and including this time has happened. Tells the strategy, if there is anything. */
    void turn(long time) {
        long now = Math.max(told, time);
        if (time >= bars.end() - 1) {
            now = Math.max(now, bars.end());
            bars.close(events);
        }
        if (!isRunning() || (events.isEmpty() && now < wake)) {
            return;
        }
        turnsAtOnce = now == told ? turnsAtOnce + 1 : 0;
        if (turnsAtOnce == MAX_TURNS_AT_ONCE) {
            throw new IllegalArgumentException("the strategy has answered its own orders " + MAX_TURNS_AT_ONCE
                    + " times while no time has passed. Look at on_order and on_fill, or set --latency");
        }
        told = now;
        wake = now < wake ? wake : Long.MAX_VALUE;
        ask(events.take(now));
    }

    /** Tells the strategy that the market has ended. Returns whether it wants the results. */
    boolean end(long time) {
        if (isRunning()) {
            ask(events.begin("end").end().take(Math.max(told, time)));
        }
        return state == State.FINISHED;
    }

    /** How many new orders were rejected. */
    long rejected() {
        return orders.rejected();
    }

    private void ask(String line) {
        link.write(line);
        String answer = link.read();
        while (answer.equals("?")) {
            link.write("[" + broker.account().cash().toPlainString() + ","
                    + broker.account().equity().toPlainString() + "]");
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

    private void execute(JsonArray command) {
        switch (command.getString(0)) {
            case "wake" -> wake = command.getLong(1);
            case "place" -> orders.place(command.getJsonObject(1).getMap());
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
            default -> throw new IllegalArgumentException("the strategy has sent the unknown command " + command);
        }
    }
}
