package dev.bourse.chaos.analysis;

import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.EntryEventType;
import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.core.ReadOnly;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.listener.EntryRemovedListener;
import com.hazelcast.map.listener.EntryUpdatedListener;
import com.hazelcast.map.listener.MapListener;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionException;
import dev.bourse.chaos.seed.PartialStub;
import dev.bourse.chaos.seed.World;
import dev.bourse.platform.cluster.member.ClusterNames;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One member's access to a map. An asynchronous call waits while the member with the entry cannot be reached, so calls
 * can overtake each other. A change without a quorum is refused. If its copy cannot be made, it takes place and fails.
 * Blocking calls take effect at once. The methods are called through {@link PartialStub}.
 */
final class ModelMap {
    private static final Duration BACKUP_TIMEOUT = Duration.ofSeconds(1);

    private final World world;
    private final HazelcastModel model;
    private final ModelMember member;
    private final String name;
    private final List<MapListener> listeners = new ArrayList<>();

    private enum Access {
        READ,
        PROTECTED_READ,
        WRITE
    }

    ModelMap(World world, HazelcastModel model, ModelMember member, String name) {
        this.world = world;
        this.model = model;
        this.member = member;
        this.name = name;
    }

    boolean isFollowed() {
        return !listeners.isEmpty();
    }

    @SuppressWarnings("unchecked")
    void report(Object key, @Nullable Object value) {
        EntryEvent<Object, Object> event = new EntryEvent<>(name, null, EntryEventType.UPDATED.getType(), key, value);
        for (MapListener listener : listeners) {
            if (value == null) {
                ((EntryRemovedListener<Object, Object>) listener).entryRemoved(event);
            } else {
                ((EntryUpdatedListener<Object, Object>) listener).entryUpdated(event);
            }
        }
    }

    UUID addEntryListener(MapListener listener, boolean withValues) {
        listeners.add(listener);
        return new UUID(0, 0);
    }

    CompletionStage<@Nullable Object> submitToKey(Object key, EntryProcessor<Object, Object, Object> processor) {
        // Hazelcast protects every entry processor as a change, even one that only reads.
        return call(key, processor instanceof ReadOnly ? Access.PROTECTED_READ : Access.WRITE, () -> {
            Processed entry = new Processed(key, entries().get(key));
            Object result = processor.process(entry);
            if (entry.changed) {
                member.side().processed(name, key, entry.getValue(), processor);
            }
            return result;
        });
    }

    CompletionStage<@Nullable Object> getAsync(Object key) {
        return call(key, Access.READ, () -> entries().get(key));
    }

    CompletionStage<@Nullable Object> setAsync(Object key, Object value) {
        return change(key, value);
    }

    CompletionStage<@Nullable Object> removeAsync(Object key) {
        return change(key, null);
    }

    Set<Map.Entry<Object, Object>> entrySet() {
        return new LinkedHashMap<>(entries()).entrySet();
    }

    private Map<Object, Object> entries() {
        return member.side().map(name);
    }

    private CompletionStage<@Nullable Object> change(Object key, @Nullable Object value) {
        return call(key, Access.WRITE, () -> {
            member.side().put(name, key, value);
            return null;
        });
    }

    private CompletionStage<@Nullable Object> call(Object key, Access access, Supplier<@Nullable Object> operation) {
        Call call = new Call(key, access, operation);
        call.send();
        return call.answer;
    }

    private final class Call {
        private final CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
        private final Object key;
        private final Access access;
        private final Supplier<@Nullable Object> operation;

        Call(Object key, Access access, Supplier<@Nullable Object> operation) {
            this.key = key;
            this.access = access;
            this.operation = operation;
        }

        /** A call that is on its way takes place even if the caller dies. */
        void send() {
            if (access != Access.READ && !member.hasQuorum()) {
                fail(delay(), new SplitBrainProtectionException("no quorum"));
            } else if (member.process().isAlive()) {
                HazelcastModel.Side side = member.side();
                world.after(delay(), () -> arrive(side));
            }
        }

        private void arrive(HazelcastModel.Side side) {
            if (!member.reaches(member.side().replica(key, 0)) || !side.equals(member.side())) {
                member.process().after(world.millis(10, 500), this::send);
                return;
            }
            boolean writes = access == Access.WRITE;
            boolean fails = writes && model.failsChange();
            Object result = fails && world.chance(0.5) ? null : operation.get();
            boolean copied = !writes
                    || name.equals(ClusterNames.LEASES)
                    || member.reaches(member.side().replica(key, 1));
            if (fails || !copied) {
                world.count("change with an unknown outcome");
                fail(copied ? delay() : BACKUP_TIMEOUT, new IndeterminateOperationStateException("no copy"));
            } else {
                member.process().after(delay(), () -> answer.complete(result));
            }
        }

        private void fail(Duration after, RuntimeException failure) {
            member.process().after(after, () -> answer.completeExceptionally(failure));
        }

        private Duration delay() {
            return Duration.ofNanos(world.network().delay());
        }
    }

    private static final class Processed extends AbstractMap.SimpleEntry<Object, Object> {
        private static final long serialVersionUID = 1L;

        private boolean changed;

        @SuppressWarnings("NullAway") // Hazelcast passes null for an entry that does not exist.
        Processed(Object key, @Nullable Object value) {
            super(key, value);
        }

        @Override
        public Object setValue(Object value) {
            changed = true;
            return super.setValue(value);
        }
    }
}
