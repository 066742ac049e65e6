package dev.bourse.platform.bus;

import dev.bourse.market.bar.BarColumns;
import dev.bourse.market.bar.WarmUp;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.snapshot.ByteSnapshot;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import java.util.List;
import java.util.Map;

/**
 * Asks the history group for the bars of many instruments. Neighbouring symbols are cheapest to read together.
 *
 * @param lookbacks the number of bars to read, by bar size
 * @param rebuilds whether the response also needs the {@linkplain WarmUp#records records} that rebuild a state
 * @param positions by partition, the tick batch that the history must have stored first. May be empty
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record WarmUpRequest(List<Item> items, Map<String, Integer> lookbacks, boolean rebuilds, long[] positions) {
    /** The event bus address of the request. */
    public static final String ADDRESS = "history.warm-ups";

    /**
     * Takes the latest import revision that the caller knows. Responds with the revision of each symbol imported since.
     */
    public static final String IMPORTS = "history.imports";

    /** A revision for {@link #IMPORTS} that also asks for the symbols with recent bars from a feed, as revision 0. */
    public static final long WITH_FED_SYMBOLS = -1;

    /** Takes {@link Versions}, and responds with the number of those that were already stored. */
    public static final String STORED = "history.stored";

    /** The history publishes the number of a partition here if it has missed some of its batches. */
    public static final String GAPS = "history.gaps";

    private static final long TIMEOUT_MILLIS = 120_000;

    /**
     * One instrument.
     *
     * @param symbols its former symbols, then the current one
     * @param scale the fewest decimals of split-adjusted values
     * @param before the epoch millisecond from which history is ignored, or {@link BarRequest#NOW}
     * @param live whether it has had ticks
     */
    public record Item(List<String> symbols, Scale scale, long before, boolean live) {}

    /**
     * The warm-ups of the leading instruments, at least one.
     *
     * @param positions by partition, the last tick batch that they include
     */
    public record Response(List<WarmUp> warmUps, long[] positions) {}

    /**
     * Records from a feed that may be resends.
     *
     * @param records {@link BarColumns} with one record for each symbol
     * @param receivedNanos only versions that were stored before this epoch nanosecond count
     */
    public record Versions(List<String> symbols, byte[] records, long receivedNanos) {}

    /** Sends this request. Fails with {@code NO_HANDLERS} if there is no history group. */
    public Future<Response> send(Vertx vertx) {
        return vertx.eventBus()
                .<byte[]>request(
                        ADDRESS, ByteSnapshot.save(ADDRESS, this), new DeliveryOptions().setSendTimeout(TIMEOUT_MILLIS))
                .map(response -> ByteSnapshot.load(ADDRESS, Response.class, response.body()));
    }
}
