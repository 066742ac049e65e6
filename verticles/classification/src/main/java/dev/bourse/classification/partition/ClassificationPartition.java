package dev.bourse.classification.partition;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.RuleResult;
import dev.bourse.classification.engine.StateView;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.partition.Partitions;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The class of each instrument of a partition for each engine. A signal is a change of class. The first class of an
 * instrument is a change unless it is the normal class of the engine. Used by one thread.
 */
public final class ClassificationPartition {
    /** Stands for the class if an engine has not evaluated the instrument yet. */
    public static final int NOT_EVALUATED = Integer.MIN_VALUE;

    private final Partitions partitions;
    private final Engine[] engines;
    private final List<EngineStatus> statuses;
    private final StateLayout layout;
    private final RuleResult ruleResult = new RuleResult();
    private @Nullable Entry[] entries = new Entry[16];

    /** An instrument with its rule and class for each engine. */
    private final class Entry {
        private final Instrument instrument;
        private final GuardedRule[] rules;
        private final int[] classes;

        Entry(Instrument instrument, int @Nullable [] earlier) {
            this.instrument = instrument;
            this.rules = new GuardedRule[engines.length];
            this.classes = new int[engines.length];
            for (int i = 0; i < engines.length; i++) {
                rules[i] = new GuardedRule(engines[i], instrument, layout, statuses.get(i));
                classes[i] = earlier == null || earlier[i] == NOT_EVALUATED ? engines[i].restingClass() : earlier[i];
            }
        }
    }

    /**
     * A partition without instruments, for states of one layout.
     *
     * @throws IllegalArgumentException if such states lack values that an engine needs
     */
    public ClassificationPartition(
            Partitions partitions, List<Engine> engines, Function<Engine, EngineStatus> statuses, StateLayout layout) {
        this.partitions = partitions;
        this.engines = engines.toArray(Engine[]::new);
        this.statuses = engines.stream().map(statuses).toList();
        this.layout = layout;
        engines.forEach(engine -> engine.require(layout));
    }

    /** The layout that the states must have. */
    public StateLayout layout() {
        return layout;
    }

    /** Adds an instrument. Does nothing if the partition already has it. */
    public void add(Instrument instrument) {
        add(instrument, null);
    }

    /**
     * Adds an instrument with its earlier class for each engine. {@link #NOT_EVALUATED} stands for an engine without
     * one, and null for no classes at all.
     */
    public void add(Instrument instrument, int @Nullable [] earlier) {
        int slot = partitions.slot(instrument.id());
        if (slot >= entries.length) {
            entries = Arrays.copyOf(entries, Math.max(slot + 1, entries.length * 2));
        }
        if (entries[slot] == null) {
            entries[slot] = new Entry(instrument, earlier);
        }
    }

    /** Passes a copy of each instrument's classes to the consumer, together with the instrument's id. */
    public void forEach(ObjIntConsumer<int[]> consumer) {
        for (Entry entry : entries) {
            if (entry != null) {
                consumer.accept(entry.classes.clone(), entry.instrument.id());
            }
        }
    }

    /** Takes the new symbol of an instrument, which keeps its classes. Does nothing if the partition lacks it. */
    void rename(Instrument instrument) {
        Entry entry = entry(instrument.id());
        if (entry != null) {
            entries[partitions.slot(instrument.id())] = new Entry(instrument, entry.classes);
        }
    }

    /** Removes an instrument and its classes. */
    public void remove(int instrument) {
        int slot = partitions.slot(instrument);
        if (slot < entries.length) {
            entries[slot] = null;
        }
    }

    /** Evaluates a state. Returns false if the partition does not have the instrument. */
    public boolean classify(int instrument, StateView state, ClassListener listener) {
        Entry entry = entry(instrument);
        if (entry == null) {
            return false;
        }
        boolean readsAll = listener.readsAllResults();
        for (int i = 0; i < engines.length; i++) {
            GuardedRule guarded = entry.rules[i];
            guarded.evaluate(state, ruleResult, readsAll ? RuleResult.NONE : entry.classes[i]);
            int signalClass = ruleResult.signalClass();
            if (signalClass != RuleResult.NONE && readsAll) {
                listener.evaluated(entry.instrument, i, signalClass, ruleResult.strength(), state, guarded.rule());
            }
            if (signalClass != RuleResult.NONE && signalClass != entry.classes[i]) {
                entry.classes[i] = signalClass;
                listener.changed(entry.instrument, i, signalClass, ruleResult.strength(), state, guarded.rule());
            }
        }
        return true;
    }

    private @Nullable Entry entry(int instrument) {
        int slot = partitions.slot(instrument);
        return slot < entries.length ? entries[slot] : null;
    }
}
