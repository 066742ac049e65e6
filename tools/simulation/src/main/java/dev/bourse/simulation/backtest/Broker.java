package dev.bourse.simulation.backtest;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.market.message.Signal;
import dev.bourse.simulation.backtest.OrderStatus.Event;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.SimulatedExchange;
import java.math.BigDecimal;
import java.math.MathContext;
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
 * A strategy's connection to a {@link SimulatedExchange}. Each command reaches the core after the latency, if the
 * {@link TradingAccount} can afford it. A listener gets the result, and may send further commands.
 *
 * <p>Instrument {@code i} of {@link #instruments} has the number {@code i + 1}. Prices and quantities are its ticks and
 * lots, and times are microseconds since 1970. Used by one thread.
 */
public final class Broker {
    private static final long MICROS = 1_000;
    private static final long LIQUIDATE_EVERY = TimeUnit.SECONDS.toMicros(1);

    private final SimulatedExchange exchange;
    private final BacktestTerms terms;
    private final BacktestListener listener;
    private final TradingAccount account;
    private final IntFunction<OrderRoute> routes;
    private final OwnOrders orders;
    private final long latency;
    private final Map<String, Integer> ids = new HashMap<>();
    private final Map<Long, OwnOrder> open = new TreeMap<>();
    private final Deque<InFlight> inFlight = new ArrayDeque<>();
    private Optional<Signal> cause = Optional.empty();
    private long signals;
    private long nextLiquidation = Long.MIN_VALUE;

    private record InFlight(long arrival, int instrumentId, Command command) {}

    private sealed interface Command {}

    private record Place(OwnOrder order) implements Command {}

    private record Target(long number, long lots, Optional<Signal> signal) implements Command {}

    private record Change(Runnable action) implements Command {}

    /** A broker for a market whose flow keeps orders in the books: a crowd, or a replay. */
    public Broker(SimulatedExchange exchange, BacktestTerms terms, BacktestListener listener) {
        this(exchange, terms, listener, null);
        exchange.observe(new Marks());
        exchange.observe(orders);
    }

    /** @param ofFiles the order routes of a market of files, which sets the account's prices itself. Null otherwise */
    Broker(
            SimulatedExchange exchange,
            BacktestTerms terms,
            BacktestListener listener,
            @Nullable IntFunction<OrderRoute> ofFiles) {
        this.exchange = exchange;
        this.terms = terms;
        this.listener = listener;
        this.latency = TimeUnit.MICROSECONDS.convert(terms.latency());
        this.account = new TradingAccount(exchange.instruments(), terms, listener);
        OrderRoute direct = this::enterAtOnce;
        this.routes = ofFiles == null ? id -> direct : ofFiles;
        this.orders = new OwnOrders(exchange, terms, account, listener, open, routes);
        exchange.instruments().forEach(instrument -> ids.put(instrument.symbol(), ids.size() + 1));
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

    /** Sends an order, and returns its number. A sale of more than the position is a short sale. */
    public long place(NewOrder order) {
        return place(order, true);
    }

    /** @param mayGoShort if false, a sale is rejected unless the position covers it and all other open sales */
    public long place(NewOrder order, boolean mayGoShort) {
        check(order.instrumentId());
        OwnOrder own = new OwnOrder(orders.nextNumber(), 0, order, cause);
        own.mayGoShort = mayGoShort;
        open.put(own.number, own);
        send(order.instrumentId(), new Place(own));
        return own.number;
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
        change(number, order -> orders.replace(order, price, quantity, stopPrice, change));
    }

    /** Cancels an order. It can still trade until the cancel arrives. */
    public void cancel(long number) {
        change(number, orders::cancel);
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
        liquidateIfBankrupt();
        orders.followPositions();
        InFlight next = inFlight.peek();
        boolean due = next != null && next.arrival() <= until;
        boolean acted = exchange.step(due ? nextArrival() : until);
        if (due && !acted) {
            arrive(inFlight.remove());
        }
        orders.followPositions();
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

    /**
     * A target position is converted to the new shares. A split cancels all other orders, because they have the old
     * prices.
     */
    void split(int instrumentId, BigDecimal newShares, BigDecimal oldShares) {
        Holding holding = account.holding(instrumentId);
        Optional<Target> unfinished = orders.of(instrumentId).stream()
                .filter(order -> order.isTarget)
                .findFirst()
                .map(order -> new Target(
                        orders.nextNumber(),
                        holding.lots(holding.position()) + (order.isBuy() ? order.remaining : -order.remaining),
                        order.signal));
        List<InFlight> sent = new ArrayList<>(inFlight);
        unfinished.ifPresent(target -> sent.addFirst(new InFlight(now(), instrumentId, target)));
        inFlight.clear();
        List<OwnOrder> ended = new ArrayList<>();
        for (InFlight each : sent) {
            switch (each.command()) {
                case Target(long number, long lots, Optional<Signal> signal)
                when each.instrumentId() == instrumentId -> {
                    BigDecimal old = holding.instrument().quantity(lots);
                    long after = holding.lots(old.multiply(newShares).divide(oldShares, MathContext.DECIMAL128));
                    inFlight.add(new InFlight(each.arrival(), instrumentId, new Target(number, after, signal)));
                }
                case Place(OwnOrder order) when each.instrumentId() == instrumentId -> ended.add(order);
                default -> inFlight.add(each);
            }
        }
        account.change(holding, () -> holding.split(newShares, oldShares));
        orders.cancelAll(instrumentId, CancelReason.CORPORATE_ACTION);
        ended.forEach(order -> orders.end(order, Event.CANCELLED, OwnOrders.wireName(CancelReason.CORPORATE_ACTION)));
    }

    private void check(int instrumentId) {
        if (instrumentId < 1 || instrumentId > ids.size()) {
            throw new IllegalArgumentException(
                    "instrument must be from 1 to " + ids.size() + ", but is '" + instrumentId + "'");
        }
    }

    private void change(long number, Consumer<OwnOrder> action) {
        OwnOrder order = open.get(number);
        Runnable refusal = () -> listener.ordered(new OrderStatus(
                now(),
                number,
                0,
                Event.CHANGE_REJECTED,
                OwnOrders.wireName(RejectReason.UNKNOWN_ORDER),
                order == null ? NewOrder.of(1).build() : order.terms,
                order == null ? 0 : order.filled,
                0,
                Optional.empty()));
        send(
                order == null ? 1 : order.instrumentId(),
                new Change(() -> Optional.ofNullable(open.get(number)).ifPresentOrElse(action, refusal)));
    }

    private void send(int instrumentId, Command command) {
        inFlight.add(new InFlight(Math.addExact(now(), latency), instrumentId, command));
    }

    private void arrive(InFlight sent) {
        routes.apply(sent.instrumentId()).execute(() -> {
            boolean early = now() / MICROS < terms.from();
            switch (sent.command()) {
                case Place(OwnOrder order)
                when account.isBankrupt() -> orders.refuse(order, RejectReason.ACCOUNT_CLOSED);
                case Place(OwnOrder order) when early -> orders.end(order, Event.REJECTED, "before-the-start");
                case Place(OwnOrder order) -> orders.arrive(order);
                case Target target -> {
                    if (!early && !account.isBankrupt()) {
                        tradeTo(sent.instrumentId(), target);
                    }
                }
                case Change(Runnable action) -> action.run();
            }
        });
    }

    private void tradeTo(int instrumentId, Target target) {
        orders.cancelAll(instrumentId, CancelReason.REQUESTED);
        Holding holding = account.holding(instrumentId);
        long lots = Math.subtractExact(target.lots(), holding.lots(holding.position()));
        if (lots != 0) {
            NewOrder market = NewOrder.of(instrumentId)
                    .side(lots > 0 ? Side.BUY : Side.SELL)
                    .type(OrderType.MARKET)
                    .timeInForce(TimeInForce.IOC)
                    .quantity(Math.abs(lots))
                    .build();
            OwnOrder order = new OwnOrder(target.number(), 0, market, target.signal());
            order.isTarget = true;
            open.put(order.number, order);
            orders.arrive(order);
        }
    }

    /** Closes all positions of a bankrupt account. It retries while a market has too few buyers or sellers. */
    private void liquidateIfBankrupt() {
        if (!account.isBankrupt() || now() < nextLiquidation) {
            return;
        }
        boolean first = nextLiquidation == Long.MIN_VALUE;
        nextLiquidation = account.exposure().signum() == 0 ? Long.MAX_VALUE : now() + LIQUIDATE_EVERY;
        for (int id = 1; id <= ids.size(); id++) {
            int instrumentId = id;
            if (first || (orders.of(id).isEmpty() && account.position(id).signum() != 0)) {
                routes.apply(id)
                        .execute(() -> tradeTo(instrumentId, new Target(orders.nextNumber(), 0, Optional.empty())));
            }
        }
    }

    /** An order without a limit is checked at its stop price, or else at the best price that it would get. */
    private void enterAtOnce(OwnOrder order) {
        FlowInstrument instrument = account.holding(order.instrumentId()).instrument();
        OrderBook book = exchange.view().book(order.instrumentId());
        long best = book.bestPrice(
                order.isBuy() ? dev.bourse.exchange.matching.Side.SELL : dev.bourse.exchange.matching.Side.BUY);
        long ticks = Math.max(order.terms.price(), order.terms.get(OrderField.OCO_LIMIT_PRICE));
        if (order.isMarket() || (!order.isBuy() && best != OrderBook.NO_PRICE && order.reaches(best))) {
            ticks = best;
        } else if (ticks == 0) {
            ticks = order.stopPrice();
        }
        if (ticks <= 0) {
            ticks = book.lastPrice() == OrderBook.NO_PRICE ? instrument.referencePrice() : book.lastPrice();
        }
        if (orders.afford(order, instrument.price(ticks))) {
            orders.send(order);
        }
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
