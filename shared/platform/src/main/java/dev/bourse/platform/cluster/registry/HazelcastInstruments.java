package dev.bourse.platform.cluster.registry;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionException;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentChange;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.instrument.InstrumentListener;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.cluster.member.ClusterRetry;
import dev.bourse.platform.cluster.member.MapMirror;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the instruments in three Hazelcast maps: {@code bourse.instruments} has the fields by id,
 * {@code bourse.symbols} has the ids by symbol, and {@code bourse.counters} has the next id. Changes are rare. They run
 * on a worker thread under one lock for the whole cluster. A symbol is stored before its instrument. If a process dies
 * in between, the symbol has no instrument and counts as free. A new cluster loads each map from a file of its own, and
 * after a full disk one of them can be older. So changes also check the known instruments, and not just the other two
 * maps.
 */
public final class HazelcastInstruments implements InstrumentRegistry {
    private static final Logger LOG = LoggerFactory.getLogger(HazelcastInstruments.class);
    private static final String NEXT_ID = "instrument.id";
    /** The key of an entry, in a query of Hazelcast. */
    private static final String KEY = "__key";
    /** Time after which the lock of a dead member expires. It is longer than any change takes. */
    private static final int LEASE_SECONDS = 30;

    private static final Retry RETRY = new Retry(Duration.ofMillis(500), Duration.ofMillis(500), 50);

    private final Vertx vertx;
    private final HazelcastInstance hazelcast;
    private final IMap<Integer, String> rows;
    private final IMap<String, Integer> symbols;
    private final IMap<String, Long> counters;
    private final MapMirror<Integer, String> mirror;
    private final UniverseFollower follower;
    private final CompanyDirectory companies;
    private final List<Registration> listeners = new CopyOnWriteArrayList<>();

    private record Registration(Context context, InstrumentListener listener) {}

    public HazelcastInstruments(Vertx vertx, HazelcastInstance hazelcast) {
        this.vertx = vertx;
        this.hazelcast = hazelcast;
        this.rows = hazelcast.getMap("bourse.instruments");
        this.symbols = hazelcast.getMap("bourse.symbols");
        this.counters = hazelcast.getMap("bourse.counters");
        this.companies = new CompanyDirectory(new HazelcastTexts(vertx, hazelcast.getMap("bourse.companies")));
        this.follower = new UniverseFollower(vertx.getOrCreateContext(), this::notifyListeners);
        this.mirror = new MapMirror<>(vertx, rows, this::rowChanged);
    }

    /** Starts to follow the maps. Completes when this process knows all instruments of the cluster. */
    public Future<Void> start() {
        hazelcast.getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleEvent.LifecycleState.MERGED) {
                mirror.reload()
                        .onFailure(failure -> LOG.error("cannot load the instruments after a cluster merge", failure));
            }
        });
        return mirror.start().compose(loaded -> follower.settled());
    }

    /** Completes when this process knows all instruments that are in the maps now. */
    public Future<Void> reload() {
        return mirror.reload().compose(loaded -> follower.settled());
    }

    @Override
    public CompanyDirectory companies() {
        return companies;
    }

    @Override
    public Universe universe() {
        return follower.universe();
    }

    @Override
    public Future<Instrument> add(InstrumentDraft draft) {
        return locked(again -> {
                    Instrument present = find(Set.of(draft.symbol())).get(draft.symbol());
                    if (present != null && again && present.equals(draft.withId(present.id()))) {
                        return present;
                    }
                    if (present != null) {
                        throw new IllegalArgumentException(
                                "symbol must be unique, but another instrument has '" + draft.symbol() + "'");
                    }
                    return store(List.of(draft)).getFirst();
                })
                .compose(added -> follower.knows(List.of(added)).map(added));
    }

    @Override
    public Future<List<Instrument>> addAll(Collection<InstrumentDraft> drafts) {
        return locked(again -> {
                    Map<String, InstrumentDraft> bySymbol = new LinkedHashMap<>();
                    drafts.forEach(draft -> bySymbol.putIfAbsent(draft.symbol(), draft));
                    Map<String, Instrument> existing = find(bySymbol.keySet());
                    bySymbol.keySet().removeAll(existing.keySet());
                    List<Instrument> all = new ArrayList<>(existing.values());
                    all.addAll(store(bySymbol.values()));
                    return all;
                })
                .compose(all -> follower.knows(all).map(all));
    }

    @Override
    public Future<Instrument> remove(String symbol) {
        AtomicReference<@Nullable Instrument> found = new AtomicReference<>();
        return locked(again -> {
                    Instrument present = find(Set.of(symbol)).get(symbol);
                    Instrument instrument = present == null ? found.get() : present;
                    if (instrument == null) {
                        throw new NoSuchElementException("symbol: '" + symbol + "' is not known");
                    }
                    found.set(instrument);
                    rows.delete(instrument.id());
                    symbols.delete(symbol);
                    return instrument;
                })
                .compose(removed -> follower.lacks(List.of(removed)).map(removed));
    }

    @Override
    public Future<Void> removeAll(Collection<String> gone) {
        return locked(again -> {
                    Map<String, Instrument> present = find(Set.copyOf(gone));
                    Integer[] ids =
                            present.values().stream().map(Instrument::id).toArray(Integer[]::new);
                    rows.removeAll(Predicates.in(KEY, ids));
                    symbols.removeAll(Predicates.in(KEY, present.keySet().toArray(String[]::new)));
                    return present.values();
                })
                .compose(follower::lacks);
    }

    @Override
    public Future<Void> rename(String from, String to) {
        return locked(again -> {
                    Optional<Instrument> known = universe()
                            .bySymbol(from)
                            .map(found -> rows.get(found.id()))
                            .map(InstrumentRow::read);
                    if (known.isPresent() && find(Set.of(to)).isEmpty()) {
                        symbols.set(to, known.get().id());
                        rows.set(known.get().id(), InstrumentRow.of(known.get().renamed(to)));
                    }
                    return to;
                })
                .compose(renamed -> reload());
    }

    @Override
    public void onChange(InstrumentListener listener) {
        listeners.add(new Registration(vertx.getOrCreateContext(), listener));
    }

    private Map<String, Instrument> find(Set<String> wanted) {
        Set<Integer> ids = new HashSet<>(symbols.getAll(wanted).values());
        Universe known = universe();
        wanted.forEach(symbol -> known.bySymbol(symbol).ifPresent(instrument -> ids.add(instrument.id())));
        Map<String, Instrument> found = new HashMap<>();
        rows.getAll(ids).values().stream()
                .map(InstrumentRow::read)
                .filter(instrument -> wanted.contains(instrument.symbol()))
                .forEach(instrument -> found.put(instrument.symbol(), instrument));
        return found;
    }

    private List<Instrument> store(Collection<InstrumentDraft> drafts) {
        Long next = counters.get(NEXT_ID);
        int id = Math.max(next == null ? 0 : Math.toIntExact(next), universe().nextId());
        List<Instrument> instruments = new ArrayList<>(drafts.size());
        Map<String, Integer> ids = new HashMap<>();
        Map<Integer, String> texts = new HashMap<>();
        for (InstrumentDraft draft : drafts) {
            Instrument instrument = draft.withId(id++);
            instruments.add(instrument);
            ids.put(instrument.symbol(), instrument.id());
            texts.put(instrument.id(), InstrumentRow.of(instrument));
        }
        counters.set(NEXT_ID, (long) id);
        symbols.putAll(ids);
        rows.putAll(texts);
        return instruments;
    }

    /**
     * Runs a change under the lock and repeats it if a member dies. Without a quorum it waits and retries, because all
     * ticks of a rejected symbol would be lost.
     */
    private <T> Future<T> locked(ClusterRetry.Change<T> change) {
        AtomicBoolean begun = new AtomicBoolean();
        Callable<T> attempt = () -> {
            int locks = lock();
            try {
                boolean repeated = begun.getAndSet(true);
                return ClusterRetry.blocking(again -> change.make(again || repeated));
            } finally {
                unlock(locks);
            }
        };
        return RETRY.call(
                vertx, SplitBrainProtectionException.class::isInstance, () -> vertx.executeBlocking(attempt, false));
    }

    /**
     * Acquires the lock. Returns how many times this thread may hold it, because an attempt with an unknown result may
     * have succeeded.
     */
    private int lock() {
        AtomicInteger locks = new AtomicInteger();
        return ClusterRetry.blocking(again -> {
            locks.incrementAndGet();
            counters.lock(NEXT_ID, LEASE_SECONDS, TimeUnit.SECONDS);
            return locks.get();
        });
    }

    private void unlock(int max) {
        try {
            for (int times = 0; times < max; times++) {
                counters.unlock(NEXT_ID);
            }
        } catch (IllegalMonitorStateException
                | IndeterminateOperationStateException
                | SplitBrainProtectionException released) {
            LOG.debug("failed to release the instrument lock after {} attempts, leaving it to expire", max, released);
        }
    }

    private void rowChanged(Integer id, @Nullable String before, @Nullable String after) {
        if (before != null
                && after != null
                && InstrumentRow.read(after)
                        .formerSymbols()
                        .contains(InstrumentRow.read(before).symbol())) {
            follower.take(new InstrumentChange.Renamed(InstrumentRow.read(after)));
            return;
        }
        if (before != null) {
            follower.take(new InstrumentChange.Removed(InstrumentRow.read(before)));
        }
        if (after != null) {
            follower.take(new InstrumentChange.Added(InstrumentRow.read(after)));
        }
    }

    private void notifyListeners(List<InstrumentChange> changes, Universe universe) {
        for (Registration registration : listeners) {
            registration
                    .context()
                    .runOnContext(now ->
                            changes.forEach(change -> registration.listener().changed(change, universe)));
        }
    }
}
