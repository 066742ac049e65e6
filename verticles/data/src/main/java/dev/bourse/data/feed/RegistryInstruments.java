package dev.bourse.data.feed;

import dev.bourse.data.vendor.VendorFields;
import dev.bourse.files.record.InstrumentDirectory;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.registry.InstrumentRegistry;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The instruments of the cluster. Safe for all threads. */
public final class RegistryInstruments implements InstrumentDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryInstruments.class);
    private static final long TIMEOUT_SECONDS = 30;

    private final InstrumentRegistry registry;
    private volatile boolean adding;
    private volatile int max;
    private final Counter failures;
    private volatile int version;
    private volatile Future<?> batch = Future.succeededFuture();
    private final AtomicBoolean retrying = new AtomicBoolean();
    private volatile @Nullable Missing missing;

    /** A symbol that could not be added, and the reason. */
    private record Missing(InstrumentDraft draft, String reason) {}

    /**
     * @param adding whether unknown symbols are added
     * @param max no symbol is added once there are this many instruments
     * @param failures counts symbols that could not be added
     */
    public RegistryInstruments(InstrumentRegistry registry, boolean adding, int max, Counter failures) {
        this.registry = registry;
        this.adding = adding;
        this.max = max;
        this.failures = failures;
    }

    /** Follows the changes of the registry on the current context. */
    public void follow() {
        registry.onChange((change, universe) -> changed());
    }

    /** Changes whether unknown symbols are added, and up to which number of instruments. */
    public void limit(boolean addUnknown, int maxInstruments) {
        adding = addUnknown;
        max = maxInstruments;
    }

    @Override
    public Optional<Instrument> find(String symbol) {
        return registry.universe().bySymbol(symbol);
    }

    /** Blocks until the cluster has the instrument. Only for threads that may block. */
    @Override
    public Optional<Instrument> findOrAdd(InstrumentDraft draft) {
        if (!mayAdd()) {
            return find(draft.symbol());
        }
        try {
            return Optional.of(add(draft)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join());
        } catch (CompletionException failed) {
            addFailed(draft, failed.getCause());
            throw new IllegalStateException(
                    "symbol " + draft.symbol() + " could not be added to the cluster", failed.getCause());
        }
    }

    /**
     * Adds as many symbols as the limit allows, with the default decimals. They are added together, because each change
     * takes the cluster's lock, rebuilds the universe and causes an fsync. If a batch is already being added, this only
     * waits for it, and the caller then looks up its symbols again.
     */
    public Future<?> addAll(Supplier<Collection<String>> symbols) {
        // A vendor that retries a slow request must not queue the same work again.
        if (batch.isComplete()) {
            batch = addBatch(symbols.get());
        }
        return batch;
    }

    private Future<?> addBatch(Collection<String> symbols) {
        List<InstrumentDraft> drafts = symbols.stream()
                .limit(adding ? Math.max(0, max - registry.universe().size()) : 0)
                .map(symbol -> new InstrumentDraft(symbol, VendorFields.DECIMALS, VendorFields.DECIMALS, 1, 1, 0))
                .toList();
        return drafts.isEmpty()
                ? Future.failedFuture(new NoSuchElementException("no symbols can be added"))
                : registry.addAll(drafts).onFailure(cause -> addFailed(drafts.getFirst(), cause));
    }

    /**
     * The symbol that could not be added and the reason. Its ticks are rejected. Empty if there is none, or if the
     * cluster has it by now.
     */
    public Optional<String> problem() {
        Missing symbol = missing;
        if (symbol == null || find(symbol.draft().symbol()).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                "symbol " + symbol.draft().symbol() + " could not be added to the cluster: " + symbol.reason());
    }

    /** Tries again to add the symbol of {@link #problem}. Succeeds at once if there is none. */
    public Future<Void> retry() {
        Missing symbol = missing;
        if (symbol == null || problem().isEmpty() || !mayAdd() || !retrying.compareAndSet(false, true)) {
            return Future.succeededFuture();
        }
        return add(symbol.draft()).onComplete(tried -> retrying.set(false)).mapEmpty();
    }

    /** Blocks until the cluster has the new symbol. Only for threads that may block. */
    @Override
    public void rename(String from, String to) {
        try {
            registry.rename(from, to)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException failed) {
            throw new IllegalStateException("symbol " + from + " could not be changed to " + to, failed.getCause());
        }
    }

    /** Whether an unknown symbol may be added. */
    public boolean mayAdd() {
        return adding && registry.universe().size() < max;
    }

    @Override
    public int version() {
        return version;
    }

    private Future<Instrument> add(InstrumentDraft draft) {
        return registry.addAll(List.of(draft)).map(List::getFirst).onFailure(cause -> addFailed(draft, cause));
    }

    private void addFailed(InstrumentDraft draft, @Nullable Throwable cause) {
        boolean first = problem().isEmpty();
        missing = new Missing(draft, String.valueOf(cause));
        failures.increment();
        if (first) {
            LOG.warn("symbol {} could not be added to the cluster, rejecting its ticks", draft.symbol(), cause);
        }
    }

    /** Changes arrive on one context, so the increment need not be atomic. */
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void changed() {
        version++;
    }
}
