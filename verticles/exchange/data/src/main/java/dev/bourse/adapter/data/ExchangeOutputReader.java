package dev.bourse.adapter.data;

import dev.bourse.adapter.data.trade.ExchangeTick;
import dev.bourse.adapter.data.trade.ExchangeTrades;
import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.ModelStart;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.ExchangeReplacedException;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.platform.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the outputs of the exchange and hands over their ticks in blocks. Waits while too many blocks are waiting. If
 * outputs after a position were deleted, reads them from the archive. If that lacks them too, or if there is no
 * position, continues after a state of the exchange and counts the missing outputs. If the exchange is another one than
 * before, waits for the next {@link #seek}. One thread may seek and take the blocks.
 */
final class ExchangeOutputReader extends ModelHost<ExchangeTrades> {
    private static final int MAX_BLOCKS = 8;
    /**
     * The usual size of a block. It is smaller if no other block is waiting, and larger after a large batch of outputs.
     */
    private static final int BLOCK_TICKS = 4_096;

    private static final Duration REST = Duration.ofMillis(10);
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long MICROS = 1_000;

    private final Runnable ready;
    private final AtomicLong missed = new AtomicLong();
    private volatile Seek seek = new Seek(ExchangePosition.START, new ConcurrentLinkedQueue<>());
    private volatile boolean started;
    private volatile long receivedAt;

    // Used by the reading thread only.
    private Seek current = seek;
    private List<ExchangeTick> ticks = new ArrayList<>();
    private long number;
    private long time;
    private boolean pending;
    private final BlockPace pace = new BlockPace(nanoTime());
    private Timelines exchange = Timelines.NONE;

    /**
     * The ticks of some outputs. An output may be read again, if the state of the exchange is older than the position.
     *
     * @param number the last output that was read for the block, with or without a tick
     * @param time watermark in milliseconds. Later blocks have no earlier ticks
     * @param timelines those of the exchange, at least up to the block
     */
    record Block(List<ExchangeTick> ticks, long number, long time, Timelines timelines) {}

    /** The output after which to read, and the blocks from there. */
    private record Seek(ExchangePosition after, Queue<Block> blocks) {}

    /**
     * @param source connection to the exchange
     * @param models creates a converter for the outputs
     * @param ready called on the reading thread when a block is ready
     */
    ExchangeOutputReader(FollowedOutputs.Source source, Supplier<ExchangeTrades> models, Clock clock, Runnable ready) {
        super(source, new ModelSnapshots("exchange-trades", SnapshotOptions.none()), models, clock, 2);
        this.ready = ready;
        restBetweenOutputs(REST);
    }

    /** Reads the outputs after this one, and discards earlier blocks. The first call starts the thread. */
    void seek(ExchangePosition after) {
        seek = new Seek(after, new ConcurrentLinkedQueue<>());
        receivedAt = System.nanoTime();
        if (started) {
            restart();
        } else {
            started = true;
            start();
        }
    }

    /** The next block since {@link #seek}, null if none is ready. */
    @Nullable
    Block poll() {
        return seek.blocks().poll();
    }

    /** Why no outputs arrive, empty if reading works. Safe for all threads. */
    Optional<String> problem() {
        boolean silent = started && System.nanoTime() - receivedAt > SILENCE_NANOS;
        return failure()
                .or(() -> silent ? Optional.of("no output from the exchange for 10 s, " + state()) : Optional.empty());
    }

    /**
     * Number of outputs that were deleted before they were read, including the first ones of the exchange. Safe for all
     * threads.
     */
    long missed() {
        return missed.get();
    }

    /** Old outputs are needed only to continue from a position. A first start begins at the present. */
    @Override
    protected boolean keepsRecords() {
        Seek wanted = seek;
        return wanted.after().output() > 0 || (wanted.equals(current) && number > 0);
    }

    @Override
    protected long resume(Timelines ofExchange) {
        ExchangePosition after = seek.after();
        Timelines.Place place = ofExchange.locate(after.timelines(), after.output());
        String both = "the signal pipeline has processed trades from "
                + after.timelines().describe() + ", but the nodes are running " + ofExchange.describe();
        if (place instanceof Timelines.Foreign) {
            throw new ExchangeReplacedException(both);
        }
        if (place instanceof Timelines.Later) {
            throw new IllegalStateException(both);
        }
        exchange = ofExchange;
        // Send a block even if the market is quiet, so that the feed learns of a restore.
        pending = true;
        return after.on(ofExchange).output();
    }

    @Override
    protected ModelStart first() {
        current = seek;
        ticks = new ArrayList<>();
        long after = current.after().on(exchange).output();
        number = after;
        time = 0;
        return new ModelStart(
                ModelStart.Kind.SNAPSHOT, after, 0, trades -> ((ExchangeTrades) trades).continueAfter(after));
    }

    @Override
    protected void begin(ExchangeTrades fresh) {
        missed.addAndGet(Math.max(0, fresh.number() - number));
        number = fresh.number();
    }

    @Override
    protected boolean isReady() {
        boolean hasRoom = seek.blocks().size() < MAX_BLOCKS;
        receivedAt = hasRoom ? receivedAt : System.nanoTime();
        return hasRoom;
    }

    /** The cluster may have refused to store or add an instrument. No later tick may be sent before that. */
    @Override
    protected boolean isTemporary(RuntimeException fault) {
        return !(fault instanceof ExchangeReplacedException);
    }

    /** Hands over the ticks so far, if there are enough for a block, or if it is time and no block is waiting. */
    @Override
    protected void update(ExchangeTrades trades, boolean history) {
        trades.drainTo(ticks);
        if (trades.number() != number || time() > time) {
            number = trades.number();
            time = time();
            receivedAt = System.nanoTime();
            pending = true;
        }
        long now = nanoTime();
        boolean due =
                pace.dueInNanos(ticks.size(), now) <= 0 && current.blocks().isEmpty();
        if (pending && (due || ticks.size() >= BLOCK_TICKS)) {
            pending = false;
            pace.handedOver(ticks.size(), now);
            current.blocks()
                    .add(new Block(
                            ticks,
                            number,
                            time / MICROS,
                            exchange.upTo(number).equals(timelines()) ? exchange : timelines()));
            ticks = new ArrayList<>();
            ready.run();
        }
    }

    @Override
    protected long dueInNanos() {
        return pending && current.blocks().isEmpty() ? pace.dueInNanos(ticks.size(), nanoTime()) : Long.MAX_VALUE;
    }
}
