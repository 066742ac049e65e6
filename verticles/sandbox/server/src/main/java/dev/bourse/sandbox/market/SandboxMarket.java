package dev.bourse.sandbox.market;

import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.OnDemandMarket;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.gateway.inprocess.OutputStore;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.crowd.DayShape;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The market of one generation, on a thread of its own. To the gateways it is an exchange like any other, which also
 * takes orders while its time stands still. Time passes no faster than the readers of the outputs follow, so no speed
 * makes anything pile up. Thread-safe.
 *
 * <p>A call that changes the market completes when all APIs show the change. It fails with a {@link Problem}.
 */
public final class SandboxMarket implements Exchange, FollowedOutputs.Source, OnDemandMarket, AutoCloseable {

    /** Readers can go back by at least this many outputs. */
    public static final int STORED_OUTPUTS = 50_000;

    private static final Logger LOG = LoggerFactory.getLogger(SandboxMarket.class);

    /** Keeps the first outputs of a market with thousands of pairs as long as those of a small one. */
    private static final int STORED_FOR_INSTRUMENT = 40;

    private static final int MAX_UNREAD_OUTPUTS = 4_096;
    private static final int MAX_WAITING = 4_096;
    private static final int STORED_HEADLINES = 100;
    private static final long ROUND_MILLIS = 10;
    private static final Duration ROUTING_DELAY = Duration.ofMillis(250);
    private static final Duration TURN_TIMEOUT = Duration.ofSeconds(30);
    /** A market that falls further behind its pace than this does not catch up. */
    private static final long MAX_LAG_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A market that falls further behind a shared clock than this skips the crowd, since the program does not wait. */
    private static final long MAX_SHARED_LAG_NANOS = TimeUnit.MILLISECONDS.toNanos(30);

    /** In a faster market, the usual trades already come several times per wall-clock second. */
    private static final int MAX_WATCHED_SPEED = 20;

    private static final long SKIP_STEP = TimeUnit.SECONDS.toMicros(20);
    private static final int MAX_SKIP_STEPS = 100;

    /** Each step moves all books, while the program's orders wait. */
    private static final long LONG_SKIP_STEP = TimeUnit.MINUTES.toMicros(15);

    private static final long SECOND = TimeUnit.SECONDS.toMicros(1);
    private static final long LONGEST_AUCTION = TimeUnit.MINUTES.toMicros(15);

    private final BlockingQueue<Runnable> tasks = new ArrayBlockingQueue<>(MAX_WAITING);
    private final Set<Promise<?>> unanswered = ConcurrentHashMap.newKeySet();
    private final Set<String> requested = ConcurrentHashMap.newKeySet();
    private final OutputStore log;
    private final Deque<Headline> headlines = new ArrayDeque<>();
    private final List<Consumer<Headline>> newsReaders = new ArrayList<>();
    private final Clock wall;
    private final long seed;
    private final DrivenMarket market;
    private final Interventions interventions;
    private final Simulation simulation;
    private final MarketLimits limits;
    private final Lockstep lockstep;
    private final Thread thread;
    private volatile LongFunction<Future<Void>> shown = output -> Future.succeededFuture();
    private volatile MarketPace pace = new MarketPace(true, BigDecimal.ONE);
    private volatile @Nullable SandboxClock shared;
    private volatile long now;
    private volatile boolean closed;
    private volatile boolean routesImmediately;
    private @Nullable FastForward fastForward;
    /** The market's time at the monotonic time {@code anchorNanos}. The pace is measured from there. */
    private long anchorMicros;

    private long anchorNanos;

    /** The monotonic time at which the current step last advanced. */
    private long steppedNanos;

    /** A run at full speed up to {@code time}. It continues while an auction lasts, but not beyond {@code latest}. */
    private record FastForward(long time, long latest, Promise<Void> done) {}

    /** Sets the market up, and starts its thread. Time stands still until {@link #begin}. Blocks. */
    public SandboxMarket(MarketBlueprint blueprint, MarketInputLog inputLog, Clock wall) {
        this.wall = wall;
        seed = inputLog.seed();
        anchorNanos = wall.monotonicNanos();
        log = new OutputStore(Math.max(
                STORED_OUTPUTS, STORED_FOR_INSTRUMENT * blueprint.instruments().size()));

        try {
            market = new DrivenMarket(blueprint, inputLog, log, wall, this::tell);
        } catch (RuntimeException refused) {
            log.close();
            throw refused;
        }
        interventions = new Interventions(market);
        lockstep = new Lockstep(market, log);
        simulation = market.past();
        limits = MarketLimits.DEFAULTS
                .withCalendar(blueprint.calendar())
                .withPast(new SyntheticCandles(simulation, market.instruments(), blueprint.onDemand()));
        now = market.now();
        thread = Thread.ofPlatform().name("sandbox-market").daemon().start(this::run);
    }

    /**
     * Replays the market's input log, once the APIs follow the outputs.
     *
     * @param published completes when the APIs show the output with the given number
     */
    public Future<Void> begin(MarketPace first, LongFunction<Future<Void>> published) {
        shown = published;
        return change(() -> {
            market.begin(this::awaitReaders);
            long created = anchorNanos;
            setPace(first);
            // In real time, the market catches up on its startup time, so that it agrees with the clients' clocks.
            if (first.speed().compareTo(BigDecimal.ONE) == 0 && anchorNanos - created < MAX_LAG_NANOS) {
                anchorNanos = created;
            }
        });
    }

    /** Makes the market keep up with a clock that a program has too, unless it is paused. */
    public void follow(SandboxClock clock) {
        shared = clock;
    }

    /** The time of the clock that the market follows, in microseconds. Empty if there is none that can jump. */
    public Optional<Long> sharedTime() {
        return Optional.ofNullable(shared)
                .filter(_ -> !market.blueprint().isRecorded())
                .map(SandboxClock::micros);
    }

    /** Moves that clock and the market ahead, even a paused one. Call it on the market's thread. */
    public void jumpTo(long time) {
        Objects.requireNonNull(shared).jumpTo(time);
        skipTo(time);
    }

    /** The crowd trades now and then on the way, so that there are candles. */
    private void skipTo(long time) {
        long span = time - market.now();
        long step = span <= MAX_SKIP_STEPS * SKIP_STEP ? SKIP_STEP : Math.max(LONG_SKIP_STEP, span / MAX_SKIP_STEPS);
        while (market.now() < time) {
            // An opening auction needs the crowd's orders.
            long auction = day(market.now()).open() - SECOND;
            market.skipTo(Math.min(auction > market.now() ? Math.min(time, auction) : time, market.now() + step));
            awaitReaders();
        }
    }

    /** The market's time in microseconds since 1970. */
    public long now() {
        return now;
    }

    public long seed() {
        return seed;
    }

    public MarketPace pace() {
        return pace;
    }

    /** The companies and the invented past. */
    public Simulation simulation() {
        return simulation;
    }

    /** What a model of this market's data needs: the calendar and the invented past. */
    public MarketLimits limits() {
        return limits;
    }

    /** Stops the market's time. */
    public Future<Void> pause() {
        return change(() -> setPace(new MarketPace(true, pace.speed())));
    }

    /** Lets the market's time pass again. */
    public Future<Void> resume() {
        return change(() -> setPace(new MarketPace(false, pace.speed())));
    }

    /** Sets the market seconds per wall-clock second. A paused market stays paused. */
    public Future<Void> speed(BigDecimal factor) {
        return shared != null
                ? Future.failedFuture(
                        Problem.of(ErrorCode.CONFLICT, "The speed cannot change while a bot shares the market clock"))
                : change(() -> setPace(new MarketPace(pace.paused(), factor)));
    }

    /** Advances the market's time by a duration, as fast as possible. */
    public Future<Void> step(Duration length) {
        return fastForward(from -> from + TimeUnit.MICROSECONDS.convert(length), 0);
    }

    /**
     * Waits for a follower's next turn, which is immediate outside a step. From the first call until {@link #leave},
     * steps advance only while the follower waits here.
     *
     * @param wake the latest market time for the turn, in microseconds since 1970
     */
    public Future<Lockstep.Turn> nextTurn(Lockstep.Follower follower, long wake) {
        Promise<Lockstep.Turn> next = Promise.promise();
        return execute(() -> lockstep.request(follower, wake, next))
                .compose(_ -> unlessClosed(next.future()))
                .compose(turn -> turn.stepping() ? call(_ -> turn) : Future.succeededFuture(turn));
    }

    /** Lets steps advance without a follower. */
    public Future<Void> leave(Lockstep.Follower follower) {
        return execute(() -> lockstep.remove(follower));
    }

    /** Runs until the next opening auction has ended, or until the next day of a market that never closes. */
    public Future<Void> goToOpen() {
        return fastForward(
                from -> day(from).open() > from
                        ? day(from).open()
                        : day(day(from).end()).open(),
                LONGEST_AUCTION);
    }

    /** Runs until the next closing auction has ended, or until the next day of a market that never closes. */
    public Future<Void> goToClose() {
        return fastForward(from -> day(from).close(), LONGEST_AUCTION);
    }

    private DayShape day(long time) {
        return DayShape.next(market.blueprint().calendar(), time);
    }

    /** Lets the crowd trade a pair in earnest, before any later command. Returns false if there is nothing to do. */
    @Override
    public boolean activate(String symbol) {
        boolean first = market.blueprint().followsDemand(symbol) && requested.add(symbol);
        if (first) {
            execute(() -> market.watch(market.instrument(symbol))).onFailure(_ -> requested.remove(symbol));
        }
        return first;
    }

    @Override
    public Future<Void> listStocks(List<String> symbols) {
        return change(() -> new StockBroker(market).listTickers(symbols));
    }

    /** A paused market has no delay, so that a test that steps it is reproducible. */
    @Override
    public Duration routingDelay() {
        return routesImmediately || pace.paused()
                ? Duration.ZERO
                : Duration.ofMillis((long)
                        (ROUTING_DELAY.toMillis() / Math.max(1, pace.speed().doubleValue())));
    }

    /** Removes the default delay of a broker's cancels and replaces, so that only faults keep them pending. */
    public void routeImmediately() {
        routesImmediately = true;
    }

    /** Lists a broker's stocks, and makes the account, if there is one, like a new one at that broker. Only once. */
    public Future<Void> welcome(Dialect.Brokerage brokerage, OptionalInt account) {
        return change(() -> new StockBroker(market).welcome(brokerage, account));
    }

    /** Sets what an account has available of an asset. */
    public Future<Void> setBalance(int account, String asset, BigDecimal amount) {
        return change(() -> interventions.setBalance(account, asset, amount));
    }

    /** Sets what an account may borrow, in the currency in which it is valued. */
    public Future<Void> setCredit(int account, String asset, BigDecimal amount) {
        return change(() -> interventions.setCredit(account, asset, amount));
    }

    /** Publishes a headline, with which the price may {@link #jump}. */
    public Future<Void> news(String symbol, String headline, Optional<BigDecimal> percent) {
        return change(() -> interventions.news(symbol, headline, percent));
    }

    /** Halts an instrument for some of the market's time, or until {@link #unhalt}. */
    public Future<Void> halt(String symbol, Optional<Duration> length) {
        return change(() -> interventions.halt(symbol, length));
    }

    /** Ends a halt at once, if there is one. */
    public Future<Void> unhalt(String symbol) {
        return change(() -> interventions.unhalt(symbol));
    }

    /** Moves a price at once. Orders in its way are filled, and stop orders are triggered. */
    public Future<Void> jump(String symbol, BigDecimal percent) {
        return change(() -> interventions.jump(symbol, percent));
    }

    /** The input log so far, from which an equal market can be created. */
    public Future<MarketInputLog> save() {
        return ask(market::inputLog);
    }

    /** Runs code on the market's thread, with no other command in between. */
    public <T> Future<T> call(Function<DrivenMarket, T> code) {
        return unlessClosed(ask(() -> {
                    T result = code.apply(market);
                    log.awaitReaders(0);
                    return shown.apply(log.last()).map(result);
                })
                .compose(published -> published));
    }

    /** Passes all outputs from the first to an observer, on the market's thread. Fails if those are gone. */
    public Future<Void> observe(NumberedOutputConsumer observer) {
        return execute(() -> log.observe(1, observer));
    }

    /** Passes the latest headlines and all further ones to a reader, on the market's thread. */
    public Future<Void> onNews(Consumer<Headline> reader) {
        return execute(() -> {
            headlines.forEach(reader);
            newsReaders.add(reader);
        });
    }

    private void tell(Headline headline) {
        if (headlines.size() == STORED_HEADLINES) {
            headlines.removeFirst();
        }
        headlines.add(headline);
        newsReaders.forEach(reader -> reader.accept(headline));
    }

    @Override
    public Future<CommittedAnswer> submit(byte[] command) {
        return submitTogether(List.of(command)).map(List::getFirst);
    }

    @Override
    public Future<List<CommittedAnswer>> submitTogether(List<byte[]> commands) {
        List<byte[]> kept = List.copyOf(commands);
        return ask(() -> market.applyTogether(kept));
    }

    /** The outputs for a gateway. The market ends with it. */
    public Outputs outputs() {
        return new Outputs() {
            @Override
            public void follow(Owner owner, OutputQueue queue) {
                execute(() -> log.follow(owner, queue, market.view()));
            }

            @Override
            public void close() {
                SandboxMarket.this.close();
            }
        };
    }

    @Override
    public FollowedOutputs open(long from) {
        return log.read(from);
    }

    @Override
    public ExchangeState exchangeState() {
        return ask(market::copyState).toCompletionStage().toCompletableFuture().join();
    }

    /** Ends the thread, and fails the calls that wait. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        log.close();
        unanswered.forEach(call -> call.tryFail(ended()));
    }

    private static Problem ended() {
        return Problem.of(ErrorCode.EXCHANGE_UNAVAILABLE, "The sandbox was reset, restored or stopped");
    }

    private Future<Void> change(Runnable action) {
        return call(_ -> {
                    action.run();
                    return true;
                })
                .mapEmpty();
    }

    private Future<Void> execute(Runnable action) {
        return ask(() -> {
                    action.run();
                    return true;
                })
                .mapEmpty();
    }

    private <T> Future<T> ask(Supplier<T> task) {
        Promise<T> answer = Promise.promise();
        boolean accepted = tasks.offer(() -> {
            try {
                answer.complete(task.get());
            } catch (RuntimeException refused) {
                answer.tryFail(refused);
            }
        });
        return accepted
                ? unlessClosed(answer.future())
                : Future.failedFuture(Problem.of(ErrorCode.OVERLOADED, "The market's command queue is full"));
    }

    private <T> Future<T> unlessClosed(Future<T> result) {
        Promise<T> answer = Promise.promise();
        unanswered.add(answer);
        if (closed) {
            answer.tryFail(ended());
        }
        result.onComplete(answer::tryComplete, answer::tryFail);
        return answer.future().onComplete(_ -> unanswered.remove(answer));
    }

    private Future<Void> fastForward(LongUnaryOperator target, long forAuctions) {
        Promise<Void> done = Promise.promise();
        return execute(() -> {
                    if (fastForward != null) {
                        throw Problem.of(ErrorCode.CONFLICT, "Another step is in progress. Wait for it to finish");
                    }
                    long time = target.applyAsLong(market.now());
                    fastForward = new FastForward(time, time + forAuctions, done);
                    steppedNanos = wall.monotonicNanos();
                })
                .compose(begun -> unlessClosed(done.future()))
                .compose(arrived -> change(() -> {}));
    }

    private void setPace(MarketPace next) {
        pace = next;
        anchorMicros = market.now();
        anchorNanos = wall.monotonicNanos();
    }

    private void run() {
        try {
            boolean behind = false;
            while (!closed) {
                Runnable task = tasks.poll(behind ? 0 : ROUND_MILLIS, TimeUnit.MILLISECONDS);
                behind = fastForward == null ? keepPace() : continueFastForward(fastForward);
                market.expireTimers();
                awaitReaders();
                if (task != null) {
                    task.run();
                }
                if (fastForward == null) {
                    lockstep.release();
                } else {
                    behind |= task != null;
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | AssertionError fault) {
            if (!closed) {
                LOG.error("the market has failed, reset the sandbox", fault);
                close();
            }
        }
    }

    /** Does one slice of the work that is due, and returns whether more is due. */
    private boolean keepPace() {
        if (pace.paused()) {
            return false;
        }
        SandboxClock clock = shared;
        long due = clock != null ? clock.micros() : anchorMicros + pace.micros(wall.monotonicNanos() - anchorNanos);
        if (pace.speed().doubleValue() <= MAX_WATCHED_SPEED) {
            market.renewWatch();
        }
        market.advance(due);
        long lag = due - market.now();
        if (clock != null
                && lag > pace.micros(MAX_SHARED_LAG_NANOS)
                && !market.blueprint().isRecorded()) {
            skipTo(due);
        } else if (lag > pace.micros(MAX_LAG_NANOS)) {
            setPace(pace);
        }
        return market.now() < due;
    }

    private boolean continueFastForward(FastForward under) {
        List<Integer> busy = lockstep.giveTurns(under.time());
        if (!busy.isEmpty()) {
            if (wall.monotonicNanos() - steppedNanos > TURN_TIMEOUT.toNanos()) {
                endFastForward();
                under.done()
                        .fail(Problem.of(
                                ErrorCode.CONFLICT,
                                "The step was aborted, because the strategy of account " + busy.getFirst()
                                        + " has held the clock for " + TURN_TIMEOUT.toSeconds() + " s"));
            }
            return false;
        }
        if (market.now() < under.time()) {
            market.advance(under.time(), lockstep::nextTurn);
            steppedNanos = wall.monotonicNanos();
            return true;
        }
        if (under.time() < under.latest() && market.hasAuction()) {
            fastForward = new FastForward(under.time() + SECOND, under.latest(), under.done());
            return true;
        }
        endFastForward();
        under.done().complete();
        return false;
    }

    private void endFastForward() {
        fastForward = null;
        setPace(pace);
    }

    private void awaitReaders() {
        now = market.now();
        log.awaitReaders(MAX_UNREAD_OUTPUTS);
        if (closed) {
            throw ended();
        }
    }
}
