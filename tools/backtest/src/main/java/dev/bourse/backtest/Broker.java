package dev.bourse.backtest;

import dev.bourse.backtest.OrderStatus.Event;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.message.Signal;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.SimulatedExchange;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A strategy's connection to its margin account in a {@link SimulatedExchange}. Each command reaches the core after the
 * latency. A listener gets the result, and may send further commands.
 *
 * <p>Instrument {@code i} of {@link #instruments} has the number {@code i + 1}. Prices and quantities are its ticks and
 * lots, and times are microseconds since 1970. Used by one thread.
 */
public final class Broker {
    /** The number of the strategy's account in the exchange. */
    public static final int ACCOUNT = CoreAccount.ID;

    private static final long MICROS = 1_000;

    private final SimulatedExchange exchange;
    private final BacktestTerms terms;
    private final BacktestListener listener;
    private final TradingAccount account;
    private final CoreAccount core;
    private final IntFunction<OrderRoute> routes;
    private final OwnOrders orders;
    private final long latency;
    private final Map<String, Integer> ids = new HashMap<>();
    private final Map<Long, OwnOrder> open = new TreeMap<>();
    private final Deque<InFlight> inFlight = new ArrayDeque<>();
    private Optional<Signal> cause = Optional.empty();
    private long signals;

    /**
     * The other traders, and when they trade.
     *
     * @param start the first moment
     * @param seed decides the random ends of auctions
     */
    public record Market(OrderFlow flow, TradingCalendar calendar, long start, long seed) {}

    private record InFlight(long arrival, int instrumentId, Command command) {}

    private sealed interface Command {}

    private record Place(OwnOrder order) implements Command {}

    private record Target(long number, long lots, Optional<Signal> signal) implements Command {}

    private record Change(Runnable action) implements Command {}

    private record Replace(long number, Consumer<OwnOrder> action) implements Command {}

    /** A broker for a market whose flow keeps orders in the books: a crowd, or a replay. */
    public Broker(Market market, BacktestTerms terms, BacktestListener listener) {
        this(market, new BacktestListing(market.flow(), terms, 0), terms, listener, null);
    }

    /** @param ofFiles the order routes of a market of files, which sets the account's prices itself. Null otherwise */
    Broker(
            Market market,
            BacktestListing listing,
            BacktestTerms terms,
            BacktestListener listener,
            @Nullable IntFunction<OrderRoute> ofFiles) {
        var setup = new SimulatedExchange.Setup(listing.commands(), CoreAccount.ID, (output, offset, length) -> {});
        this.exchange = new SimulatedExchange(market.flow(), market.calendar(), market.start(), market.seed(), setup);
        this.terms = terms;
        this.listener = listener;
        this.latency = TimeUnit.MICROSECONDS.convert(terms.latency());
        this.account = new TradingAccount(exchange.instruments(), listing, terms, listener);
        this.core = new CoreAccount(exchange, listing, account);
        OrderRoute direct = this::enterAtOnce;
        this.routes = ofFiles == null ? id -> direct : ofFiles;
        this.orders = new OwnOrders(exchange, core, terms, account, listener, open, routes);
        exchange.instruments().forEach(instrument -> ids.put(instrument.symbol(), ids.size() + 1));
        if (ofFiles == null) {
            exchange.observe(new Marks());
        }
        exchange.observe(orders);
    }

    /** The exchange, in which the strategy has the account 1. */
    public SimulatedExchange exchange() {
        return exchange;
    }

    /** The smallest amount of an instrument's currency. */
    public BigDecimal moneyStep(int instrumentId) {
        return account.holding(instrumentId).currency().amount(1);
    }

    /** The instruments of the market. */
    public List<FlowInstrument> instruments() {
        return exchange.instruments();
    }

    /**
     * The number of an instrument.
     *
     * @throws IllegalArgumentException if the market does not have it
     */
    public int instrumentId(String symbol) {
        Integer id = ids.get(symbol);
        if (id == null) {
            throw new IllegalArgumentException("symbol must be one of the market's symbols, such as "
                    + ids.keySet().stream().sorted().limit(5).toList() + ", but is '" + symbol + "'");
        }
        return id;
    }

    /** The money and the positions. */
    public TradingAccount account() {
        return account;
    }

    /** The virtual time. */
    public long now() {
        return exchange.now();
    }

    /** Sends an order, and returns its number. */
    public long place(NewOrder order) {
        return submit(order).number;
    }

    /**
     * Sends a market order that replaces the unfilled rest of earlier targets, and returns its number. Its side and
     * quantity are corrected on arrival, because fills can cross it. It shrinks to what the account can afford.
     *
     * @param position the quantity to hold once all open market orders have traded, negative for a short position
     */
    public long placeTarget(NewOrder order, BigDecimal position) {
        OwnOrder own = submit(order);
        own.isTarget = true;
        own.targetLots = account.holding(order.instrumentId()).lots(position);
        return own.number;
    }

    private OwnOrder submit(NewOrder order) {
        check(order.instrumentId());
        OwnOrder own = new OwnOrder(orders.nextNumber(), 0, order, cause);
        open.put(own.number, own);
        send(order.instrumentId(), new Place(own));
        return own;
    }

    /**
     * Cancels the orders of an instrument, and then trades at the market until the account has the given position, or
     * as much of it as it can afford. Returns the number of the market order, in case one is needed.
     */
    public long target(int instrumentId, long lots) {
        check(instrumentId);
        long number = orders.nextNumber();
        send(instrumentId, new Target(number, lots, cause));
        return number;
    }

    /** Changes an order. The quantity includes what has traded, and 0 leaves a value unchanged. */
    public void replace(long number, long price, long quantity, long stopPrice, OrderChange change) {
        Consumer<OwnOrder> action = order -> orders.replace(order, price, quantity, stopPrice, change);
        send(instrumentOf(number), new Replace(number, action));
    }

    /** Cancels an order. It can still trade until the cancel arrives. */
    public void cancel(long number) {
        Consumer<OwnOrder> action = order -> orders.cancel(order, CancelReason.REQUESTED);
        send(instrumentOf(number), new Change(() -> change(number, action)));
    }

    /** Cancels all orders. */
    public void cancelAll() {
        open.values().stream().map(OwnOrder::instrumentId).distinct().toList().forEach(this::cancelAll);
    }

    /** Cancels the orders of an instrument. */
    public void cancelAll(int instrumentId) {
        check(instrumentId);
        send(instrumentId, new Change(() -> orders.cancelAll(instrumentId, CancelReason.REQUESTED)));
    }

    /** The orders that have not ended, also those on their way, by their numbers. */
    public List<OrderStatus> openOrders() {
        return open.values().stream()
                .map(order -> orders.status(order, order.accepted ? Event.ACCEPTED : Event.SENT, ""))
                .toList();
    }

    /**
     * Does the next thing that is due at a time or before: an action of the market, or the arrival of a command.
     * Otherwise it moves the clock to that time and returns false. A {@link FileMarket} moves its clock itself.
     */
    public boolean step(long until) {
        InFlight next = inFlight.peek();
        boolean due = next != null && next.arrival() <= until;
        boolean acted = exchange.step(due ? nextArrival() : until);
        if (due && !acted) {
            arrive(inFlight.remove());
        }
        return due || acted;
    }

    /** When the next command arrives, or {@link Long#MAX_VALUE} if none is on its way. */
    public long nextArrival() {
        return inFlight.isEmpty() ? Long.MAX_VALUE : inFlight.element().arrival();
    }

    /** Does all that is due up to and including a time, and moves the clock there. */
    public void runUntil(long time) {
        while (step(time)) {
            // Each step has moved the clock.
        }
    }

    /** Ends the backtest. Positions stay open and count at their last prices. */
    public BacktestResult finish() {
        return account.finish(signals, orders.warnings());
    }

    CoreAccount core() {
        return core;
    }

    OwnOrders orders() {
        return orders;
    }

    /** Runs an action, and records the signal as the cause of the orders that it sends. */
    void because(Signal signal, Runnable action) {
        signals++;
        cause = Optional.of(signal);
        action.run();
        cause = Optional.empty();
    }

    /** Delivers each command that arrives before the time that the function gives for its instrument. */
    void arriveBefore(IntToLongFunction timeOfInstrument) {
        List<InFlight> early = new ArrayList<>();
        for (int left = inFlight.size(); left > 0; left--) {
            InFlight sent = inFlight.remove();
            (sent.arrival() < timeOfInstrument.applyAsLong(sent.instrumentId()) ? early : inFlight).add(sent);
        }
        early.forEach(this::arrive);
    }

    /** Converts the position and all orders to the shares after a split. A change that is on its way is refused. */
    void split(Holding holding, int newShares, int oldShares) {
        Adjustment split = new Adjustment(newShares, oldShares, 0);
        for (int left = inFlight.size(); left > 0; left--) {
            InFlight sent = inFlight.remove();
            Command command = sent.instrumentId() == holding.id() ? converted(sent.command(), split) : sent.command();
            inFlight.add(new InFlight(sent.arrival(), sent.instrumentId(), command));
        }
        orders.split(holding.id(), split);
        apply(holding, CorporateAction.Terms.split(newShares, oldShares));
        account.change(holding, () -> holding.split(BigDecimal.valueOf(newShares), BigDecimal.valueOf(oldShares)));
        listener.converted(holding.instrument().symbol(), holding.position());
    }

    private Command converted(Command command, Adjustment split) {
        return switch (command) {
            case Target(long number, long lots, Optional<Signal> signal) ->
                new Target(number, Long.signum(lots) * split.quantity(Math.abs(lots)), signal);
            case Replace(long number, Consumer<OwnOrder> _) ->
                new Replace(number, order -> orders.refuseChange(order, RejectReason.TICKS_CHANGED));
            case Place _, Change _ -> command;
        };
    }

    /** Pays a dividend for each unit that the account has now. A short position owes it. */
    void payDividend(Holding holding, BigDecimal perUnit) {
        long ofLot = perUnit.multiply(holding.instrument().lot())
                .multiply(holding.contract().multiplier())
                .movePointRight(holding.currency().decimals() + CorporateAction.DIVIDEND_DECIMALS)
                .setScale(0, RoundingMode.HALF_EVEN)
                .longValueExact();
        if (ofLot != 0) {
            apply(holding, CorporateAction.Terms.dividend(ofLot));
        }
        account.change(holding, () -> holding.dividend(perUnit));
    }

    private void apply(Holding holding, CorporateAction.Terms action) {
        if (holding.position().signum() != 0 || orders.of(holding.id()).stream().anyMatch(OwnOrder::isInCore)) {
            core.apply(holding, action);
        }
    }

    private void check(int instrumentId) {
        if (instrumentId < 1 || instrumentId > ids.size()) {
            throw new IllegalArgumentException(
                    "instrument must be from 1 to " + ids.size() + ", but is '" + instrumentId + "'");
        }
    }

    private int instrumentOf(long number) {
        OwnOrder order = open.get(number);
        return order == null ? 1 : order.instrumentId();
    }

    private void change(long number, Consumer<OwnOrder> action) {
        OwnOrder order = open.get(number);
        if (order == null) {
            OwnOrder unknown = new OwnOrder(number, 0, NewOrder.of(1).build(), Optional.empty());
            orders.refuseChange(unknown, RejectReason.UNKNOWN_ORDER);
        } else {
            action.accept(order);
        }
    }

    private void send(int instrumentId, Command command) {
        inFlight.add(new InFlight(Math.addExact(now(), latency), instrumentId, command));
    }

    private void arrive(InFlight sent) {
        OrderRoute route = routes.apply(sent.instrumentId());
        if (sent.command() instanceof Place(OwnOrder order)) {
            route.execute(() -> execute(sent), order);
        } else {
            route.execute(() -> execute(sent));
        }
    }

    private void execute(InFlight sent) {
        boolean early = now() / MICROS < terms.from();
        switch (sent.command()) {
            case Place(OwnOrder order) when !open.containsKey(order.number) -> {
                // A reverse split has left nothing of it.
            }
            case Place(OwnOrder order) when early -> orders.end(order, Event.REJECTED, "before-the-start");
            case Place(OwnOrder order) when order.isTarget -> orders.arriveAsTarget(order);
            case Place(OwnOrder order) -> orders.arrive(order);
            case Target target -> {
                if (!early) {
                    tradeTo(sent.instrumentId(), target);
                }
            }
            case Change(Runnable action) -> action.run();
            case Replace(long number, Consumer<OwnOrder> action) -> change(number, action);
        }
    }

    private void tradeTo(int instrumentId, Target target) {
        orders.cancelAll(instrumentId, CancelReason.REQUESTED);
        Holding holding = account.holding(instrumentId);
        long lots = Math.subtractExact(target.lots(), holding.lots(holding.position()));
        if (lots != 0) {
            NewOrder market = OwnOrders.atMarket(instrumentId, lots)
                    .set(OrderField.SELL_SHORT, lots < 0 && target.lots() < 0 ? 1 : 0)
                    .build();
            OwnOrder order = new OwnOrder(target.number(), 0, market, target.signal());
            order.isTarget = true;
            orders.arrive(order);
        }
    }

    private void enterAtOnce(OwnOrder order) {
        core.tellPrices();
        orders.send(order, 0, /* mayWait= */ false);
    }

    /** Values the account at each trade of the market. */
    private final class Marks extends OutputObserver {
        private final long[] last = new long[ids.size() + 1];

        @Override
        public void onExecuted(ExecutedDecoder event) {
            account.advance(Math.floorDiv(outputTime(), MICROS));
            if (last[event.instrumentId()] != event.price()) {
                last[event.instrumentId()] = event.price();
                Holding holding = account.holding(event.instrumentId());
                account.mark(holding, holding.instrument().price(event.price()));
                account.measure();
            }
        }
    }
}
