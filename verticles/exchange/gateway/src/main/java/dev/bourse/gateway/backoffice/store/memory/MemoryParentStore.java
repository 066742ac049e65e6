package dev.bourse.gateway.backoffice.store.memory;

import static io.vertx.core.Future.succeededFuture;

import dev.bourse.gateway.backoffice.store.ParentStore;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The parent orders and their decisions. When there are too many, the oldest one that has ended is evicted. */
final class MemoryParentStore implements ParentStore {
    private static final int KEPT = 10_000;
    private static final long FIRST_DUE_MICROS = 1_000_000;

    private final NavigableMap<Long, ParentRow> orders = new TreeMap<>();
    private final Map<Long, NavigableMap<Integer, Sealed>> decisions = new HashMap<>();
    private long lastId;

    private record ParentRow(Draft draft, Stored order, OptionalLong due) {
        boolean isOpen() {
            return due.isPresent();
        }
    }

    void copyFrom(MemoryParentStore other) {
        orders.putAll(other.orders);
        other.decisions.forEach((id, made) -> decisions.put(id, new TreeMap<>(made)));
        lastId = other.lastId;
    }

    @Override
    public Future<Added> add(Draft draft, int maxOpen) {
        List<ParentRow> own = orders.values().stream()
                .filter(row -> row.draft().account() == draft.account())
                .toList();
        for (ParentRow row : own) {
            if (!draft.clientOrderId().isEmpty()
                    && draft.clientOrderId().equals(row.draft().clientOrderId())) {
                return succeededFuture(row)
                        .map(earlier -> Added.again(
                                earlier.order().id(), earlier.draft().request(), draft));
            }
        }
        if (own.stream().filter(ParentRow::isOpen).count() >= maxOpen) {
            return Future.failedFuture(ParentStore.tooMany(maxOpen));
        }
        if (orders.size() >= KEPT) {
            orders.values().stream().filter(row -> !row.isOpen()).findFirst().ifPresent(oldest -> {
                orders.remove(oldest.order().id());
                decisions.remove(oldest.order().id());
            });
        }
        long id = ++lastId;
        orders.put(
                id,
                new ParentRow(
                        draft, new Stored(id, 1, draft.content()), OptionalLong.of(draft.time() + FIRST_DUE_MICROS)));
        return succeededFuture(new Added(id, false));
    }

    @Override
    public Future<Optional<Stored>> read(long id) {
        return succeededFuture(Optional.ofNullable(orders.get(id)).map(ParentRow::order));
    }

    @Override
    public Future<List<Stored>> list(int account, boolean onlyOpen, long after, int limit) {
        return succeededFuture(orders.tailMap(after, false).values().stream()
                .filter(row -> row.draft().account() == account
                        || (account != 0 && row.draft().firm() == account))
                .filter(row -> !onlyOpen || row.isOpen())
                .limit(limit)
                .map(ParentRow::order)
                .toList());
    }

    @Override
    public Future<Boolean> replace(Stored order, OptionalLong due, Optional<Sealed> decision) {
        ParentRow row = orders.get(order.id());
        if (row == null || row.order().version() != order.version()) {
            return succeededFuture(false);
        }
        orders.put(
                order.id(),
                new ParentRow(row.draft(), new Stored(order.id(), order.version() + 1, order.content()), due));
        decision.ifPresent(made -> decisions
                .computeIfAbsent(order.id(), first -> new TreeMap<>())
                .merge(made.number(), made, MemoryParentStore::withResults));
        return succeededFuture(true);
    }

    private static Sealed withResults(Sealed first, Sealed later) {
        return new Sealed(first.number(), first.content(), first.seal(), later.results());
    }

    @Override
    public Future<List<Sealed>> decisions(long id, int after, int limit) {
        return succeededFuture(
                decisions.getOrDefault(id, Collections.emptyNavigableMap()).tailMap(after, false).values().stream()
                        .limit(limit)
                        .toList());
    }

    @Override
    public Future<OptionalLong> nextDue() {
        return succeededFuture(orders.values().stream()
                .flatMapToLong(row -> row.due().stream())
                .min());
    }

    @Override
    public Future<List<Stored>> claim(long now, long until, int limit) {
        List<ParentRow> due = orders.values().stream()
                .filter(row -> row.isOpen() && row.due().getAsLong() <= now)
                .sorted(Comparator.comparingLong(row -> row.due().getAsLong()))
                .limit(limit)
                .toList();
        due.forEach(
                row -> orders.put(row.order().id(), new ParentRow(row.draft(), row.order(), OptionalLong.of(until))));
        return succeededFuture(due.stream().map(ParentRow::order).toList());
    }
}
