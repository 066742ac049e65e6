package dev.bourse.simulator;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.core.PlannedMarket;
import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.risk.Shares;
import dev.bourse.exchange.schedule.SchedulePlanner;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.market.calendar.TradingCalendar;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An order flow and its exchange, in virtual time. Time moves only when the caller says so, and jumps from one action
 * to the next. The same flow and the same calls give the same outputs. Used by one thread.
 *
 * <p>Without a {@link Setup}, instrument {@code i} of the flow has the number {@code i + 1}. The core charges no fees
 * here, counts money in ticks times lots, and gives every account more than it can spend.
 */
public final class SimulatedExchange implements FlowCommands {
    private static final int MONEY = 1;
    private static final int EXPECTED_ORDERS = 1 << 12;
    private static final int MAX_ORDERS = 4_000_000;
    /** All accounts together get the core's maximum amount divided by this, which leaves room for a split. */
    private static final int ROOM = 4;

    /** Stocks are split by 10 or by 50, and again and again. */
    private static final int ROOM_OF_SHARES = 4_096;

    private static final int MAX_SHARE_DECIMALS = 3;

    private static final long PLAN_EVERY = TimeUnit.DAYS.toMicros(7);

    private final ExchangeDriver driver = new ExchangeDriver(EXPECTED_ORDERS, this::now, this::distribute);
    private final CoreView view = driver.view();
    private final CommandWriter writer = driver.writer();
    private final List<Consumer<Headline>> readers = new ArrayList<>();
    private final OrderFlow flow;
    private final CommandTap journal;
    private final @Nullable Setup setup;
    private final SchedulePlanner planner;
    private OutputDecoder[] decoders = {};
    private long now;
    private long nextPlan;

    /**
     * A market with real assets, fees and further traders, in place of the plain one.
     *
     * @param listing commands that add the assets, and the flow's instruments in their order
     * @param reserved how many accounts from number 1 the caller opens itself
     * @param outputs receives all outputs from the first
     */
    public record Setup(List<byte[]> listing, int reserved, OutputConsumer outputs) {}

    /**
     * Lists the flow's instruments, opens the accounts and lets the flow join.
     *
     * @param start the time in microseconds since 1970
     * @param seed decides the random ends of auctions
     * @throws IllegalArgumentException if the core refuses an instrument of the flow
     */
    public SimulatedExchange(OrderFlow flow, TradingCalendar calendar, long start, long seed) {
        this(flow, calendar, start, seed, (command, length, time) -> {});
    }

    /** The same with a journal, from which another core can reach the same state. */
    public SimulatedExchange(OrderFlow flow, TradingCalendar calendar, long start, long seed, CommandTap journal) {
        this(flow, calendar, start, seed, journal, null);
    }

    /** The same in a market that the caller has described. */
    public SimulatedExchange(OrderFlow flow, TradingCalendar calendar, long start, long seed, Setup setup) {
        this(flow, calendar, start, seed, (command, length, time) -> {}, setup);
    }

    private SimulatedExchange(
            OrderFlow flow,
            TradingCalendar calendar,
            long start,
            long seed,
            CommandTap journal,
            @Nullable Setup setup) {
        this.setup = setup;
        this.journal = journal;
        this.flow = flow;
        this.planner = new SchedulePlanner(calendar);
        this.now = start;
        observe(new Refusals());
        if (setup == null) {
            list(seed);
        } else {
            setup.listing().forEach(this::send);
            send(writer.seedAuctions(0, seed, ~seed));
        }
        List<Integer> accounts = IntStream.range(ownAccount() - flow.accounts(), ownAccount())
                .boxed()
                .toList();
        accounts.forEach(this::open);
        open(ownAccount());
        plan();
        send(writer.tick(0));
        decoders = new OutputDecoder[0];
        List<FlowStart.Listed> listed = new ArrayList<>();
        for (FlowInstrument instrument : flow.instruments()) {
            int id = view.instrumentId(listed.size());
            listed.add(new FlowStart.Listed(
                    id,
                    instrument.referencePrice(),
                    Phase.valueOf(view.book(id).phase().name())));
        }
        flow.join(new FlowStart(start, calendar, listed, accounts));
        observe(flow);
    }

    /** Writes the command that makes room for any flow with so many accounts and instruments. Returns its length. */
    public static int capacities(CommandWriter writer, int accounts, int instruments) {
        return writer.lengthOf(writer.setCapacities(0)
                .orders(MAX_ORDERS)
                .ordersPerSide(OrderBook.MAX_ORDERS_PER_SIDE)
                .ordersPerAccount(MAX_ORDERS)
                // Adds spare capacity, because one account may use only a share of the free holdings.
                .holdings(2 * (accounts + Shares.OF_ACCOUNT) * (instruments + 1))
                // A recording may have any number of orders in one second.
                .idsPerSecond(Integer.MAX_VALUE));
    }

    private void list(long seed) {
        List<FlowInstrument> instruments = flow.instruments();
        send(writer.declareMarket(0, /* simulated= */ true));
        send(capacities(writer, ownAccount(), instruments.size()));
        send(writer.seedAuctions(0, seed, ~seed));
        send(writer.addAsset(0, MONEY, 0, "MONEY"));
        for (int id = 1; id <= instruments.size(); id++) {
            FlowInstrument instrument = instruments.get(id - 1);
            int limit = instrument.banded() ? CommandWriter.KEEP_INT : 0;
            send(writer.addAsset(0, MONEY + id, 0, "S" + id));
            send(writer.addInstrument(0, id, MONEY + id, MONEY, "S" + id));
            send(writer.setPriceBands(0, id, limit, limit, instrument.referencePrice()));
        }
    }

    private void open(int account) {
        send(writer.openAccount(0, account));
        send(writer.changeKyc(0, account, Kyc.VERIFIED));
        for (int index = 0; index < view.assetCount(); index++) {
            int asset = view.assetId(index);
            if (flow.startsWith(asset)) {
                long room = setup != null && isShare(asset) ? ROOM_OF_SHARES : ROOM;
                send(writer.deposit(0, account, asset, Money.MAX / room / (flow.accounts() + 1), asset));
            }
        }
    }

    /** Coins have more decimals, and money is what others are priced in. */
    private boolean isShare(int asset) {
        boolean fractional = flow.instruments().stream()
                .anyMatch(stock -> stock.shareLots() > 1 && stock.symbol().equals(view.assetSymbol(asset)));
        return (fractional || view.assetDecimals(asset) <= MAX_SHARE_DECIMALS)
                && IntStream.range(0, view.instrumentCount())
                        .noneMatch(index -> view.quoteAssetId(view.instrumentId(index)) == asset);
    }

    /** The number of the one funded account that is not the flow's. */
    public int ownAccount() {
        return (setup == null ? 0 : setup.reserved()) + flow.accounts() + 1;
    }

    /** The flow's instruments. */
    public List<FlowInstrument> instruments() {
        return flow.instruments();
    }

    /** Passes all further outputs to an observer, after the flow and the earlier observers have had them. */
    public void observe(OutputObserver observer) {
        observer.beginAfter(driver.outputNumber());
        decoders = Arrays.copyOf(decoders, decoders.length + 1);
        decoders[decoders.length - 1] = new OutputDecoder(observer);
    }

    /** Passes all further news to a reader. */
    public void read(Consumer<Headline> reader) {
        readers.add(reader);
    }

    /** The virtual time in microseconds since 1970. */
    public long now() {
        return now;
    }

    /** The books and accounts, which must not be changed. */
    public CoreView view() {
        return view;
    }

    /** A copy of the present state, which another thread may read. */
    public ExchangeState copyState() {
        return driver.copyState();
    }

    /** How many commands the core has applied. */
    public long commands() {
        return driver.commandNumber();
    }

    /** Does all that is due up to and including a time, and moves the clock there. */
    public void runUntil(long time) {
        while (step(time)) {
            // Each step has moved the clock.
        }
    }

    /**
     * Does the next action of the exchange or of the flow, if it is due at a time or before. Otherwise it moves the
     * clock to that time and returns false. The exchange goes first if both are due.
     */
    public boolean step(long time) {
        long ofExchange = Math.min(view.nextMoment(), nextPlan);
        long ofFlow = flow.nextTime();
        long next = Math.min(ofExchange, ofFlow);
        now = Math.max(now, Math.min(next, time));
        if (next > time) {
            return false;
        }
        if (ofFlow < ofExchange) {
            flow.act(now, this);
        } else {
            keepSchedule();
        }
        return true;
    }

    /** Moves the clock to a time without the flow, whose overdue actions are then due at once. */
    public void skipTo(long time) {
        while (Math.min(view.nextMoment(), nextPlan) <= time) {
            now = Math.max(now, Math.min(view.nextMoment(), nextPlan));
            keepSchedule();
        }
        now = Math.max(now, time);
    }

    /** Schedules no further days. The market keeps its last phase, and the caller ends the days that matter. */
    public void stopPlanning() {
        nextPlan = Long.MAX_VALUE;
    }

    private void keepSchedule() {
        if (nextPlan <= now) {
            plan();
        } else {
            send(writer.tick(0));
        }
    }

    private void plan() {
        nextPlan = now + PLAN_EVERY;
        for (PlannedMarket market : view.markets()) {
            planner.missing(market, now).forEach(this::send);
        }
    }

    /** Applies an already encoded command at the current time. */
    public void send(byte[] command) {
        apply(new UnsafeBuffer(command), command.length);
    }

    @Override
    public CommandWriter writer() {
        return writer;
    }

    @Override
    public void send(int length) {
        apply(driver.buffer(), length);
    }

    private void apply(DirectBuffer command, int length) {
        journal.accept(command, length, now);
        driver.send(command, length);
    }

    @Override
    public void publish(Headline headline) {
        readers.forEach(reader -> reader.accept(headline));
    }

    private void distribute(DirectBuffer output, int offset, int length) {
        if (setup != null) {
            setup.outputs().onOutput(output, offset, length);
        }
        for (OutputDecoder decoder : decoders) {
            decoder.decode(output, offset);
        }
    }

    private static final class Refusals extends OutputObserver {
        @Override
        public void onRejected(RejectedDecoder event) {
            throw new IllegalArgumentException("the exchange rejected the simulated market's setup: " + event.reason());
        }
    }
}
