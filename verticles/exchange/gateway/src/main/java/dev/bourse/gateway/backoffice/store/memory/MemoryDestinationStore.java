package dev.bourse.gateway.backoffice.store.memory;

import static io.vertx.core.Future.succeededFuture;

import dev.bourse.gateway.backoffice.store.DestinationStore;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The destinations of withdrawals. */
final class MemoryDestinationStore implements DestinationStore {
    private static final long DAY_MICROS = TimeUnit.DAYS.toMicros(1);

    private final List<Destination> all = new ArrayList<>();
    private final Set<Long> removed = new HashSet<>();

    void copyFrom(MemoryDestinationStore other) {
        all.addAll(other.all);
        removed.addAll(other.removed);
    }

    @Override
    public Future<Boolean> add(Destination added) {
        long counted = everOf(added.account())
                .filter(known ->
                        !removed.contains(known.id()) || known.createdMicros() > added.createdMicros() - DAY_MICROS)
                .count();
        return succeededFuture(counted < MAX_DESTINATIONS && all.add(added));
    }

    @Override
    public Future<Boolean> remove(int account, long id) {
        boolean isOwn = everOf(account).anyMatch(known -> known.id() == id);
        if (isOwn) {
            removed.add(id);
        }
        return succeededFuture(isOwn);
    }

    @Override
    public Future<List<Destination>> ofAccount(int account) {
        return succeededFuture(
                everOf(account).filter(known -> !removed.contains(known.id())).toList());
    }

    @Override
    public Future<Map<Long, Destination>> find(Set<Long> ids) {
        return succeededFuture(all.stream()
                .filter(known -> ids.contains(known.id()))
                .collect(Collectors.toMap(Destination::id, Function.identity())));
    }

    private Stream<Destination> everOf(int account) {
        return all.stream().filter(known -> known.account() == account);
    }
}
