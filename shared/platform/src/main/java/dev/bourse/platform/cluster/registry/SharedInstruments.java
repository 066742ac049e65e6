package dev.bourse.platform.cluster.registry;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentChange;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.instrument.InstrumentListener;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.bus.SerialQueue;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.platform.replica.MapChange;
import dev.bourse.platform.replica.Metadata;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Stores the instruments in the {@link SharedMaps}. Changes wait for as long as the cluster is unavailable. */
public final class SharedInstruments implements InstrumentRegistry {
    /** The counter with the number of partitions. */
    public static final String PARTITIONS = "partitions";

    private static final String NEXT_ID = "instrument.id";

    /** Every change raises this counter, so concurrent changes conflict and symbols stay unique. */
    private static final String REVISION = "instrument.revision";

    private final Vertx vertx;
    private final SharedMaps maps;
    private final SerialQueue queue;
    private final UniverseFollower follower;
    private final CompanyDirectory companies;
    private final List<Registration> listeners = new CopyOnWriteArrayList<>();

    /** Unlike the universe, these two never lag behind the maps, whose lock guards them. */
    private final Map<String, Instrument> bySymbol = new HashMap<>();

    private int nextId;

    private record Registration(Context context, InstrumentListener listener) {}

    public SharedInstruments(Vertx vertx, SharedMaps maps) {
        Context context = vertx.getOrCreateContext();
        this.vertx = vertx;
        this.maps = maps;
        this.queue = new SerialQueue(context);
        this.companies = new CompanyDirectory(maps.texts(MapType.COMPANIES));
        this.follower = new UniverseFollower(context, this::notifyListeners);
        maps.follow(MapType.INSTRUMENTS, this::rowChanged);
    }

    /** Lists the sorted symbols of each partition in metadata that no process may have loaded yet. */
    public static IntFunction<List<String>> symbolsByPartition(Metadata metadata) {
        List<Instrument> all = metadata.entries(MapType.INSTRUMENTS.name()).values().stream()
                .map(InstrumentRow::read)
                .toList();
        Partitions partitions = MapType.COUNTERS
                .values()
                .decode(metadata.get(MapType.COUNTERS.name(), PARTITIONS))
                .map(count -> new Partitions(count.intValue()))
                .orElse(Partitions.DEFAULT);
        return partition -> all.stream()
                .filter(each -> partitions.of(each.id()) == partition)
                .map(Instrument::symbol)
                .sorted()
                .toList();
    }

    @Override
    public Future<Void> refresh() {
        return onCallersContext(maps.untilAvailable(maps::sync).compose(synced -> follower.settled()));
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
        Set<Instrument> attempted = new HashSet<>();
        return change(changes -> {
                    if (bySymbol.containsKey(draft.symbol())) {
                        return bySymbol.get(draft.symbol());
                    }
                    Instrument created = create(List.of(draft), changes).getFirst();
                    attempted.add(created);
                    return created;
                })
                .compose(found -> attempted.contains(found)
                        ? Future.succeededFuture(found)
                        : Future.failedFuture(new IllegalArgumentException(
                                "symbol must be unique, but another instrument has '" + draft.symbol() + "'")));
    }

    @Override
    public Future<List<Instrument>> addAll(Collection<InstrumentDraft> drafts) {
        return change(changes -> {
            Map<String, InstrumentDraft> added = new LinkedHashMap<>();
            drafts.forEach(draft -> added.putIfAbsent(draft.symbol(), draft));
            List<Instrument> all = new ArrayList<>(find(added.keySet()));
            added.keySet().removeIf(bySymbol::containsKey);
            all.addAll(create(added.values(), changes));
            return all;
        });
    }

    @Override
    public Future<Instrument> remove(String symbol) {
        List<Instrument> attempted = new ArrayList<>();
        return change(changes -> attempted.addAll(delete(Set.of(symbol), changes)))
                .compose(done -> attempted.isEmpty()
                        ? Future.failedFuture(new NoSuchElementException("symbol: '" + symbol + "' is not known"))
                        : Future.succeededFuture(attempted.getLast()));
    }

    @Override
    public Future<Void> removeAll(Collection<String> symbols) {
        return change(changes -> delete(new LinkedHashSet<>(symbols), changes)).mapEmpty();
    }

    @Override
    public Future<Void> rename(String from, String to) {
        return change(changes -> {
                    Universe.of(bySymbol.values())
                            .bySymbol(from)
                            .filter(found -> !bySymbol.containsKey(to))
                            .ifPresent(found -> changes.add(store(found.renamed(to))));
                    return to;
                })
                .mapEmpty();
    }

    @Override
    public void onChange(InstrumentListener listener) {
        listeners.add(new Registration(vertx.getOrCreateContext(), listener));
    }

    /** Runs a transaction that adds to a list of changes, and returns its result once the universe includes them. */
    private <T> Future<T> change(Function<List<MapChange>, T> transaction) {
        AtomicReference<T> result = new AtomicReference<>();
        Supplier<List<MapChange>> attempt = () -> {
            List<MapChange> changes = new ArrayList<>();
            result.set(transaction.apply(changes));
            long revision = maps.get(MapType.COUNTERS, REVISION).orElse(0L);
            changes.add(maps.set(MapType.COUNTERS, REVISION, changes.isEmpty() ? revision : revision + 1));
            return changes;
        };
        return onCallersContext(queue.add(() -> maps.untilAvailable(() -> maps.transact(attempt)))
                .compose(committed -> follower.settled())
                .map(settled -> result.get()));
    }

    private <T> Future<T> onCallersContext(Future<T> future) {
        return Future.fromCompletionStage(future.toCompletionStage(), vertx.getOrCreateContext());
    }

    private List<Instrument> find(Set<String> symbols) {
        return symbols.stream().map(bySymbol::get).filter(Objects::nonNull).toList();
    }

    private List<Instrument> create(Collection<InstrumentDraft> drafts, List<MapChange> changes) {
        int id = Math.max(
                nextId, Math.toIntExact(maps.get(MapType.COUNTERS, NEXT_ID).orElse(0L)));
        List<Instrument> created = new ArrayList<>();
        for (InstrumentDraft draft : drafts) {
            created.add(draft.withId(id++));
            changes.add(store(created.getLast()));
        }
        if (!created.isEmpty()) {
            changes.add(maps.set(MapType.COUNTERS, NEXT_ID, (long) id));
        }
        return created;
    }

    private MapChange store(Instrument instrument) {
        return maps.set(MapType.INSTRUMENTS, instrument.id(), InstrumentRow.of(instrument));
    }

    private List<Instrument> delete(Set<String> symbols, List<MapChange> changes) {
        List<Instrument> found = find(symbols);
        found.forEach(instrument -> changes.add(maps.set(MapType.INSTRUMENTS, instrument.id(), null)));
        return found;
    }

    private void rowChanged(MapChange change) {
        Optional<Instrument> before =
                MapType.INSTRUMENTS.values().decode(change.expected()).map(InstrumentRow::read);
        Optional<Instrument> after =
                MapType.INSTRUMENTS.values().decode(change.value()).map(InstrumentRow::read);
        before.ifPresent(old -> bySymbol.remove(old.symbol(), old));
        if (after.isEmpty()) {
            follower.take(new InstrumentChange.Removed(before.orElseThrow()));
            return;
        }
        Instrument current = after.get();
        bySymbol.put(current.symbol(), current);
        nextId = Math.max(nextId, current.id() + 1);
        follower.take(before.isPresent() ? new InstrumentChange.Renamed(current) : new InstrumentChange.Added(current));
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
