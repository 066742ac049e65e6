package dev.bourse.gateway.backoffice.routing;

import dev.bourse.gateway.backoffice.store.ParentStore;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** A store for a single order, with faults. */
final class OneParentStore implements ParentStore {
    final Faults faults = new Faults();
    final Map<Integer, Sealed> decisions = new TreeMap<>();
    Stored order = new Stored(1, 0, "");
    OptionalLong due = OptionalLong.empty();

    @Override
    public Future<Added> add(Draft draft, int maxOpen) {
        order = new Stored(1, 0, draft.content());
        due = OptionalLong.of(draft.time());
        return Future.succeededFuture(new Added(1, false));
    }

    @Override
    public Future<Optional<Stored>> read(long id) {
        return faults.call(() -> Optional.of(order));
    }

    @Override
    public Future<List<Stored>> list(int account, boolean onlyOpen, long after, int limit) {
        return faults.call(() -> List.of(order));
    }

    @Override
    public Future<Boolean> replace(Stored changed, OptionalLong next, Optional<Sealed> decision) {
        return faults.call(() -> {
            if (changed.version() != order.version()) {
                return false;
            }
            order = new Stored(1, order.version() + 1, changed.content());
            due = next;
            decision.ifPresent(made -> decisions.merge(
                    made.number(),
                    made,
                    (old, fresh) -> new Sealed(old.number(), old.content(), old.seal(), fresh.results())));
            return true;
        });
    }

    @Override
    public Future<List<Sealed>> decisions(long id, int after, int limit) {
        return faults.call(() -> List.copyOf(decisions.values()));
    }

    @Override
    public Future<OptionalLong> nextDue() {
        return faults.call(() -> due);
    }

    /** Postpones nothing, so that gateways collide as often as possible. */
    @Override
    public Future<List<Stored>> claim(long now, long until, int limit) {
        return faults.call(() -> due.orElse(Long.MAX_VALUE) <= now ? List.of(order) : List.of());
    }
}
