package dev.bourse.sandbox.market;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderDecoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsDecoder;
import dev.bourse.exchange.protocol.TickDecoder;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.gateway.inprocess.OutputStore;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.SimulatedExchange;
import dev.bourse.simulator.crowd.Crowd;
import dev.bourse.simulator.crowd.CrowdStock;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A simulated exchange that records its inputs, so that it can be replayed. Between two calls, everything that is due
 * at the current time has happened, so the size of the time steps makes no difference. Used by the market's thread.
 */
public final class DrivenMarket {

    /** Bounds the memory of a market's input log. */
    private static final int MAX_INPUTS = 200_000;
    /** Bounds the time of a restore. */
    private static final long MAX_REPLAYED_COMMANDS = 20_000_000;
    /** The most actions of the flow that run while a client's command waits. */
    private static final int SLICE = 100;
    /** How long watched instruments stay busy without a renewal. It keeps a step of days cheap. */
    private static final long WATCH_MICROS = 15 * 60_000_000L;

    /** The gateway counts its own correlation ids from 1. */
    static final long CORRELATION = 1L << 62;

    private final byte[] written = new byte[CommandWriter.LONGEST];
    private final UnsafeBuffer buffer = new UnsafeBuffer(written);
    private final CommandWriter writer = new CommandWriter(buffer);
    private final MarketBlueprint blueprint;
    private final MarketInputLog origin;
    private final OutputStore log;
    private final OrderFlow flow;
    private final SimulatedExchange exchange;
    private final WallTimers timers;
    private final List<MarketInputLog.Input> inputs = new ArrayList<>();
    /** When halts end, by the number of the instrument. */
    private final Map<Integer, Long> haltEnds = new TreeMap<>();

    /** The symbols that faults have halted. Their timers do not outlive a restore. */
    private final Set<String> faultHalts = new TreeSet<>();

    private final MarketPast past;

    /** The steps that happen only once, and have happened. */
    private final Set<String> done = new HashSet<>();

    private final Set<OrderHook> orderHooks = new LinkedHashSet<>();
    private boolean remembers;
    private long watchedUntil = OrderFlow.NEVER;

    /** Changes the market around a trader's order, with no action of the crowd in between. */
    public interface OrderHook {
        /** Runs just before the order, and returns what to run just after it. */
        Runnable before(DrivenMarket market, PlaceOrderDecoder order);
    }

    /** Lists the instruments and opens the accounts. The flow waits for {@link #begin}. */
    DrivenMarket(
            MarketBlueprint blueprint, MarketInputLog origin, OutputStore log, Clock wall, Consumer<Headline> news) {
        this.blueprint = blueprint;
        this.origin = origin;
        this.log = log;
        flow = blueprint.flow(origin.seed(), origin.start());
        exchange = new SimulatedExchange(
                flow,
                blueprint.calendar(),
                blueprint.joining(origin.start()),
                origin.seed(),
                new SimulatedExchange.Setup(
                        blueprint.listing(), blueprint.traders().size(), log::append));
        exchange.read(news);
        past = new MarketPast(blueprint, origin);
        timers = new WallTimers(exchange, wall);
        // Filters would stop the accounts that make the market. All are exempt before execute() lets the first quote.
        if (!blueprint.filters().isEmpty()) {
            makerAccounts().forEach(account -> exchange.send(exempt(exchange.writer(), account)));
        }
        // Fees would drain them.
        makerAccounts().forEach(account -> execute(writer.setFeeSchedule(0, account, FeeSchedule.FREE)));
        Interventions interventions = new Interventions(this);
        flow.instruments().forEach(interventions::setGrid);
        blueprint.traders().forEach(interventions::open);
        if (flow instanceof Crowd) {
            flow.instruments().forEach(interventions::tradeFirstLot);
        }
    }

    private static int exempt(CommandWriter to, int account) {
        return to.lengthOf(to.setAccountLimits(0).accountId(account).exempt(Flag.YES));
    }

    /**
     * Replays the input log with which the market was created. From here on, the market records its inputs.
     *
     * @param betweenSlices lets the readers of the outputs keep up
     */
    void begin(Runnable betweenSlices) {
        remembers = true;
        for (MarketInputLog.Input input : origin.inputs()) {
            runUntil(input.time(), betweenSlices);
            input.action().accept(this);
        }
        runUntil(origin.end(), betweenSlices);
        timers.ofConnections().forEach(this::apply);
        List.copyOf(faultHalts).forEach(this::endFaultHalt);
    }

    private void runUntil(long time, Runnable betweenSlices) {
        do {
            advance(time);
            betweenSlices.run();
        } while (now() < time);
    }

    /** The market so far. */
    MarketInputLog inputLog() {
        if (!remembers || exchange.commands() > MAX_REPLAYED_COMMANDS) {
            throw Problem.of(
                    ErrorCode.CONFLICT,
                    "The market has run too long to be saved. The limits are " + MAX_INPUTS + " client commands and "
                            + MAX_REPLAYED_COMMANDS + " commands in total. Reset it first");
        }
        return new MarketInputLog(origin.seed(), origin.start(), List.copyOf(inputs), now());
    }

    private void remember(Consumer<DrivenMarket> action) {
        remembers &= inputs.size() < MAX_INPUTS;
        if (remembers) {
            inputs.add(new MarketInputLog.Input(now(), action));
        } else {
            inputs.clear();
        }
    }

    /** Advances the market towards a time, by at most one slice of work. */
    void advance(long time) {
        advance(time, () -> time);
    }

    /** The same with a further limit, which the market's own actions can bring forward. */
    void advance(long time, LongSupplier limit) {
        long stop = haltEnds.values().stream().reduce(Math.min(time, timers.nextRenewal()), Math::min);
        for (int actions = 0; actions < SLICE && exchange.step(Math.min(stop, limit.getAsLong())); actions++) {
            // Each step has moved the clock.
        }
        exchange.runUntil(now());
        timers.renewIfDue();
        endHalts();
    }

    /** Leaves out what the crowd would do until a time. Each of its traders then acts once. */
    void skipTo(long time) {
        remember(market -> market.skipTo(time));
        exchange.skipTo(time);
        exchange.runUntil(now());
        timers.renewIfDue();
        endHalts();
    }

    /** There is no reopening auction, for whose end a paused market would wait in vain. */
    private void endHalts() {
        haltEnds.forEach((instrument, end) -> {
            if (end <= now() && phase(instrument) == Phase.HALTED) {
                exchange.send(exchange.writer().changePhaseImmediately(0, instrument, scheduledPhase()));
                if (flow instanceof Crowd crowd) {
                    crowd.quoteNow(instrument, now());
                }
            }
        });
        haltEnds.values().removeIf(end -> end <= now());
        exchange.runUntil(now());
    }

    /** Applies commands with nothing in between. */
    List<CommittedAnswer> applyTogether(List<byte[]> commands) {
        if (commands.stream().allMatch(DrivenMarket::isTick)) {
            // A gateway sends tick commands to learn the newest output. Nothing is due, so they are not applied or
            // recorded.
            return Collections.nCopies(commands.size(), log.answer(exchange.commands(), () -> {}));
        }
        List<Runnable> afterwards = new ArrayList<>();
        commands.forEach(command -> prepareForOrder(command, afterwards));
        remember(market -> market.applyTogether(commands));
        List<CommittedAnswer> answers = commands.stream()
                .map(command -> log.answer(exchange.commands() + 1, () -> exchange.send(command)))
                .toList();
        answers.forEach(timers::follow);
        finishWork();
        afterwards.forEach(Runnable::run);
        return answers;
    }

    /** A client's first order in a pair must meet the whole book. */
    private void prepareForOrder(byte[] command, List<Runnable> afterwards) {
        UnsafeBuffer message = new UnsafeBuffer(command);
        int template = Messages.templateId(message, 0);
        if (template == PlaceOrderDecoder.TEMPLATE_ID || template == PlaceOrderWithOptionsDecoder.TEMPLATE_ID) {
            PlaceOrderDecoder order = new PlaceOrderDecoder()
                    .wrap(message, Messages.HEADER, PlaceOrderDecoder.BLOCK_LENGTH, PlaceOrderDecoder.SCHEMA_VERSION);
            if (order.accountId() != house()) {
                activate(order.instrumentId());
                orderHooks.forEach(hook -> afterwards.add(hook.before(this, order)));
            }
        }
    }

    /** Lets a crowd trade a pair in earnest that has been idle so far. */
    public void activate(int instrument) {
        if (flow instanceof Crowd crowd && crowd.activate(instrument, now())) {
            remember(market -> market.activate(instrument));
            finishWork();
        }
    }

    /** Makes an instrument that a client has asked for trade as often as a liquid one. */
    void watch(int instrument) {
        activate(instrument);
        if (flow instanceof Crowd crowd) {
            remember(market -> market.watch(instrument));
            crowd.watch(instrument);
            extendWatch(crowd);
        }
    }

    /** Keeps the watched instruments busy. Call it regularly while the market runs. */
    void renewWatch() {
        if (now() > watchedUntil - WATCH_MICROS / 2 && flow instanceof Crowd crowd) {
            remember(DrivenMarket::renewWatch);
            extendWatch(crowd);
        }
    }

    private void extendWatch(Crowd crowd) {
        watchedUntil = now() + WATCH_MICROS;
        crowd.tradeWatchedUntil(now(), watchedUntil);
    }

    /** Lets the instruments that nobody has asked for so far be idle until somebody does. */
    void tradeOnDemand() {
        if (flow instanceof Crowd crowd) {
            remember(DrivenMarket::tradeOnDemand);
            crowd.tradeOnDemand(now());
            finishWork();
        }
    }

    /** Notes a step that is to happen only once. False if it has happened, also before a save. */
    boolean isFirst(String step) {
        boolean first = done.add(step);
        if (first) {
            remember(market -> market.isFirst(step));
        }
        return first;
    }

    /** Gives stocks that were just listed their past and their crowd. */
    void admit(List<CrowdStock> stocks) {
        remember(market -> market.admit(stocks));
        past.add(stocks, blueprint.simulation(stocks, origin.seed(), now()));
        if (flow instanceof Crowd crowd) {
            List<FlowStart.Listed> listed = stocks.stream()
                    .map(stock -> {
                        int id = instrument(stock.symbol());
                        return new FlowStart.Listed(id, stock.instrument().referencePrice(), phase(id));
                    })
                    .toList();
            crowd.add(stocks, new FlowStart(now(), blueprint.calendar(), listed, makerAccounts()));
            // The makers react a moment later, for which a paused market would wait in vain.
            listed.forEach(stock -> crowd.quoteNow(stock.id(), now()));
            finishWork();
        }
    }

    private static boolean isTick(byte[] command) {
        return Messages.templateId(new UnsafeBuffer(command), 0) == TickDecoder.TEMPLATE_ID;
    }

    private CommittedAnswer apply(byte[] command) {
        return applyTogether(List.of(command)).getFirst();
    }

    /** Finishes the core's backlog at once, because the clock may be paused. */
    private void finishWork() {
        while (view().hasBacklog()) {
            exchange.send(exchange.writer().tick(0));
        }
        exchange.runUntil(now());
    }

    /** Cancels the orders of the timers that have run out on the wall clock. */
    void expireTimers() {
        timers.overdue().forEach(this::apply);
    }

    /** Tells a crowd that the value of an instrument has changed. */
    public void shock(int instrument, BigDecimal percent) {
        if (flow instanceof Crowd crowd) {
            remember(market -> market.shock(instrument, percent));
            crowd.shock(instrument, percent.doubleValue(), now(), exchange);
            finishWork();
        }
    }

    void publish(Headline headline) {
        remember(market -> market.publish(headline));
        exchange.publish(headline);
    }

    /** Sets when the halt of an instrument ends, which can be {@link OrderFlow#NEVER}. */
    void endHaltAt(int instrument, long time) {
        remember(market -> market.endHaltAt(instrument, time));
        faultHalts.remove(view().instrumentSymbol(instrument));
        haltEnds.put(instrument, time);
        endHalts();
    }

    /** Marks a halt as caused by a fault, until another call changes its end. */
    public void markFaultHalt(String symbol) {
        remember(market -> market.markFaultHalt(symbol));
        faultHalts.add(symbol);
    }

    /** Ends the halt of a fault. False if there is none. */
    public boolean endFaultHalt(String symbol) {
        boolean halted = faultHalts.contains(symbol);
        if (halted) {
            new Interventions(this).unhalt(symbol);
        }
        return halted;
    }

    /** Writes the next command for {@link #send}. */
    public CommandWriter writer() {
        return writer;
    }

    /** Applies the command that the writer has written last, which has this length in bytes. */
    public CommittedAnswer send(int length) {
        buffer.putLong(Messages.HEADER, CORRELATION, MessageHeaderEncoder.BYTE_ORDER);
        return apply(Arrays.copyOf(written, length));
    }

    /** As {@link #send}, and throws the {@link Problem} of a rejection. */
    public void execute(int length) {
        CommandOutcome.of(send(length), 0).rejection().ifPresent(reason -> {
            throw Rejections.problem(reason);
        });
    }

    /** The same for a command that is encoded already. */
    void execute(byte[] command) {
        buffer.putBytes(0, command);
        execute(command.length);
    }

    /** The books and accounts, which must not be changed. */
    public CoreView view() {
        return exchange.view();
    }

    /** The market's time in microseconds since 1970. */
    public long now() {
        return exchange.now();
    }

    /** An account without an owner, which pays no fees and has more of each asset than it can spend. */
    public int house() {
        return exchange.ownAccount();
    }

    /** The accounts of the flow, and then the house. */
    public List<Integer> makerAccounts() {
        return IntStream.rangeClosed(house() - flow.accounts(), house()).boxed().toList();
    }

    /** Lists the broker's stocks if a test names one before any client has. After that, it lists any other ticker. */
    public void listIfBrokers(String symbol) {
        StockBroker broker = new StockBroker(this);
        if (blueprint.brokerStocks().stream().anyMatch(stock -> stock.symbol().equals(symbol))) {
            broker.listStocks();
        } else if (done.contains(StockBroker.LISTING) && broker.assetId(symbol) < 0) {
            broker.listTickers(List.of(symbol));
        }
    }

    /** A live, thread-safe view of the blueprint's instruments and the tickers listed on demand. */
    public List<FlowInstrument> instruments() {
        return past.instruments();
    }

    /** The number of an instrument. Throws a {@link Problem} if there is none with this symbol. */
    public int instrument(String symbol) {
        listIfBrokers(symbol);
        int id = view().instrumentId(symbol);
        if (id < 0) {
            throw Problem.of(ErrorCode.UNKNOWN_INSTRUMENT, "The instrument '" + symbol + "' does not exist")
                    .field("symbol");
        }
        return id;
    }

    /** An account's open orders in all instruments. */
    public List<ExchangeOrder> openOrders(int owner) {
        List<ExchangeOrder> orders = new ArrayList<>();
        if (view().openOrders(owner) > 0) {
            view().exchangeState().visit(new ExchangeStateVisitor() {
                @Override
                public void order(ExchangeOrder order) {
                    if (order.account() == owner) {
                        orders.add(order);
                    }
                }
            });
        }
        return orders;
    }

    public Phase phase(int instrument) {
        return Phase.valueOf(view().book(instrument).phase().name());
    }

    /** The phase that the calendar has now. */
    Phase scheduledPhase() {
        return Phase.valueOf(blueprint
                .calendar()
                .at(Instant.EPOCH.plus(now(), ChronoUnit.MICROS))
                .phase()
                .name());
    }

    /** Whether an instrument collects orders for an auction. */
    boolean hasAuction() {
        return IntStream.range(0, view().instrumentCount())
                .anyMatch(
                        index -> view().book(view().instrumentId(index)).phase().collects());
    }

    public MarketBlueprint blueprint() {
        return blueprint;
    }

    Simulation past() {
        return past;
    }

    long lastOutput() {
        return log.last();
    }

    ExchangeState copyState() {
        return exchange.copyState();
    }

    /** The hooks that see each trader's order. Callers add and remove their own. */
    public Set<OrderHook> orderHooks() {
        return orderHooks;
    }

    /** The terms of a listed instrument. */
    public FlowInstrument listing(int instrument) {
        String symbol = view().instrumentSymbol(instrument);
        return instruments().stream()
                .filter(each -> each.symbol().equals(symbol))
                .findFirst()
                .orElseThrow();
    }
}
