package dev.bourse.classification;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.cache.CacheSource;
import dev.bourse.platform.cache.CacheUpdate;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.http.SignalDocument;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Writes a partition's signals for the cache: the newest one of each instrument, and each signal once as a message.
 * Used on the partition's context.
 */
final class SignalCache implements CacheSource {
    /** Most signals that wait while Redis is unavailable. */
    static final int MAX_MESSAGES = 10_000;

    private final Node node;
    private final int partition;
    private final Counter dropped;
    /** In the order of their batches, so that changes are found without a search. */
    private final SequencedMap<Integer, Numbered> newest = new LinkedHashMap<>();

    private final ArrayDeque<Numbered> messages = new ArrayDeque<>();
    /** The last batch of earlier owners. */
    private final long earlier;

    private Universe universe;
    private long batch;
    private long removals;
    private boolean upToDate;

    private record Numbered(long batch, Signal signal) {}

    /** @param earlier the last batch that earlier owners have published */
    SignalCache(Node node, int partition, long earlier) {
        this.node = node;
        this.partition = partition;
        this.earlier = earlier;
        this.batch = earlier;
        this.universe = node.instruments().universe();
        this.dropped = node.telemetry()
                .counter("cache.signals.dropped", "Signals not sent to Redis, because it was unavailable for too long");
    }

    /** Adds the newest batches of earlier owners, oldest first. Before that, nothing is written. */
    void addEarlier(List<SignalBatch> batches) {
        for (SignalBatch earlierBatch : batches.reversed()) {
            for (Signal signal : earlierBatch.signals().reversed()) {
                Numbered numbered = new Numbered(earlierBatch.header().sequence(), signal);
                if (!newest.containsKey(signal.instrument())) {
                    newest.putFirst(signal.instrument(), numbered);
                }
                if (messages.size() < MAX_MESSAGES) {
                    messages.addFirst(numbered);
                }
            }
        }
        upToDate = true;
    }

    /** Adds signals that are about to be published. */
    void add(SignalBatch signals) {
        batch = signals.header().sequence();
        for (Signal signal : signals.signals()) {
            Numbered numbered = new Numbered(batch, signal);
            newest.putLast(signal.instrument(), numbered);
            if (messages.size() == MAX_MESSAGES) {
                messages.remove();
                dropped.increment();
            }
            messages.add(numbered);
        }
    }

    @Override
    public boolean isUpToDate() {
        return upToDate;
    }

    @Override
    public long batch() {
        return batch;
    }

    @Override
    public long removals() {
        Universe now = node.instruments().universe();
        if (now != universe) {
            boolean removed = newest.keySet().removeIf(id -> now.byId(id).isEmpty());
            removals += removed || now.size() < universe.size() ? 1 : 0;
            universe = now;
        }
        return removals;
    }

    @Override
    public int countChangedAfter(long after) {
        return (int) changedAfter(after).count();
    }

    private Stream<Signal> changedAfter(long after) {
        return newest.reversed().values().stream()
                .takeWhile(signal -> signal.batch() > after)
                .map(Numbered::signal);
    }

    @Override
    public void write(long after, CacheUpdate update) {
        changedAfter(after).forEach(signal -> update.put(signal.symbol(), fields(signal), ""));
        if (after == BEGINNING) {
            // Keeps the cached signals of instruments whose newest signal is older than any that this owner has.
            for (Instrument instrument : universe.instruments()) {
                if (node.partitions().of(instrument.id()) == partition) {
                    update.keep(instrument.symbol());
                }
            }
        }
        messages.forEach(message ->
                update.publish(SignalDocument.of(message.signal()).json().encode()));
    }

    /** The earlier owner may have ended before it sent its last signals, so they are sent now. */
    @Override
    public void continued(long last) {
        removeMessages(last == BEGINNING ? earlier : Math.min(last, earlier));
    }

    @Override
    public boolean stored(long last) {
        removeMessages(last);
        return !messages.isEmpty();
    }

    private void removeMessages(long last) {
        while (!messages.isEmpty() && messages.element().batch() <= last) {
            messages.remove();
        }
    }

    private static List<String> fields(Signal signal) {
        JsonObject document = SignalDocument.of(signal).json();
        List<String> fields = new ArrayList<>(2 * document.size());
        document.forEach(field -> {
            fields.add(field.getKey());
            fields.add(String.valueOf(field.getValue()));
        });
        return fields;
    }
}
