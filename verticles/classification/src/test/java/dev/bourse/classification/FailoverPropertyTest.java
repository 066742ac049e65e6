package dev.bourse.classification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.classification.checkpoint.ClassificationCheckpoint;
import dev.bourse.classification.checkpoint.ClassificationCheckpoint.EngineIdentity;
import dev.bourse.classification.checkpoint.SignalProgress;
import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.RuleResult;
import dev.bourse.classification.engine.StateView;
import dev.bourse.classification.partition.EngineStatus;
import dev.bourse.classification.partition.StateClassifier;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.flow.InboundSequence;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.Overflow;
import dev.bourse.platform.log.PartitionLog;
import dev.bourse.platform.partition.Partitions;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Random failovers of one partition. A previous owner that has not noticed its failover continues for any time. Batches
 * arrive twice, late or too early, and checkpoints are stored now and then. Every signal must be in the log exactly
 * once and in order, for cheap and for heavy engines.
 */
class FailoverPropertyTest {
    private static final Partitions ONE = new Partitions(1);
    private static final StateLayout LAYOUT = new StateLayout(List.of());
    private static final int INSTRUMENTS = 3;
    private static final int BATCHES = 40;
    private static final long MAX_BYTES = 1 << 20;
    private static final Engine CHEAP = new LastDigit("cheap", Engine.Cost.CHEAP, 3);
    private static final Engine HEAVY = new LastDigit("heavy", Engine.Cost.HEAVY, 4);
    private static final List<EngineIdentity> IDENTITIES =
            List.of(new EngineIdentity("cheap", "1", "a"), new EngineIdentity("heavy", "1", "b"));

    private PartitionLog log = new PartitionLog();
    private final List<Long> published = new ArrayList<>();
    private Checkpoints checkpoints = Checkpoints.NONE;

    /** The class is the remainder of the last price. */
    private record LastDigit(String id, Cost cost, int classCount) implements Engine {
        @Override
        public String version() {
            return "1";
        }

        @Override
        public List<String> classes() {
            return List.of("A", "B", "C", "D").subList(0, classCount);
        }

        @Override
        public int restingClass() {
            return 0;
        }

        @Override
        public void require(StateLayout layout) {
            // Every state has a last price.
        }

        @Override
        public Rule rule(Instrument instrument, StateLayout layout) {
            return new Rule() {
                @Override
                public void evaluate(StateView state, RuleResult ruleResult) {
                    ruleResult.is((int) (state.value(StateField.LAST) % classCount), 0);
                }

                @Override
                public void inputs(StateView state, Inputs inputs) {
                    inputs.input("last", state.value(StateField.LAST), 0);
                }
            };
        }
    }

    /** A process that acts as the owner of the partition, in the same order as the verticle. */
    private final class Owner {
        private final long epoch;
        private final InboundSequence inbound;
        private final StateClassifier cheap = classifier(CHEAP);
        private final StateClassifier heavy = classifier(HEAVY);
        private final SignalDeduplicator deduplicator;
        private final ArrayDeque<Runnable> worker = new ArrayDeque<>();
        private final ArrayDeque<Runnable> outlet = new ArrayDeque<>();
        private long numbered;
        private boolean fenced;

        Owner(long epoch) {
            this.epoch = epoch;
            checkpoints = checkpoints.open(epoch).orElseThrow();
            log.open(epoch);
            ClassificationCheckpoint classes = checkpoints.newestFirst().isEmpty()
                    ? ClassificationCheckpoint.NONE
                    : ClassificationCheckpoint.of(
                            checkpoints.newestFirst().getFirst().bytes());
            cheap.restore(classes.classesFor(IDENTITIES.subList(0, 1)));
            heavy.restore(classes.classesFor(IDENTITIES.subList(1, 2)));
            inbound = new InboundSequence(
                    0,
                    checkpoints.newestFirst().isEmpty()
                            ? 0
                            : checkpoints.newestFirst().getFirst().sequence());
            deduplicator = new SignalDeduplicator(SignalProgress.of(log.head().note()), List.of());
            numbered = log.head().last();
        }

        void receive(StateBatch states) {
            long sequence = states.header().sequence();
            if (fenced || inbound.receive(1, sequence) != InboundSequence.Verdict.APPLY) {
                return;
            }
            publish(deduplicator.cheap(sequence, cheap.classify(states)));
            worker.add(() -> publish(deduplicator.heavy(sequence, heavy.classify(states))));
        }

        void checkpoint() {
            long sequence = inbound.applied();
            Map<Integer, int[]> own = cheap.classes();
            worker.add(() -> {
                byte[] bytes = new ClassificationCheckpoint(
                                0, IDENTITIES, ClassificationCheckpoint.join(own, 1, heavy.classes(), 1), 0)
                        .bytes();
                outlet.add(() -> {
                    Optional<Checkpoints> stored = checkpoints.add(epoch, new Checkpoint(sequence, bytes), sequence);
                    fenced |= stored.isEmpty();
                    checkpoints = stored.orElse(checkpoints);
                });
            });
        }

        void work() {
            if (!worker.isEmpty()) {
                worker.remove().run();
            }
        }

        void publishNext() {
            if (!fenced && !outlet.isEmpty()) {
                outlet.remove().run();
            }
        }

        void finish() {
            while (!worker.isEmpty() || !outlet.isEmpty()) {
                work();
                publishNext();
            }
        }

        private void publish(List<Signal> signals) {
            if (signals.isEmpty()) {
                return;
            }
            SignalBatch batch = new SignalBatch(new BatchHeader(0, epoch, ++numbered, 0, 0, 0), signals);
            LogEntry entry = new LogEntry(
                    numbered, BatchCodec.encode(batch), deduplicator.progress().bytes());
            outlet.add(() -> {
                AppendResult result = log.append(epoch, List.of(entry), MAX_BYTES, Overflow.DROP_OLDEST);
                if (result.outcome() == AppendResult.Outcome.APPENDED) {
                    published.add(entry.sequence());
                } else {
                    assertThat(result.outcome()).isEqualTo(AppendResult.Outcome.FENCED);
                    fenced = true;
                }
            });
        }
    }

    @Property(tries = 300)
    void everySignalIsPublishedExactlyOnceAfterAnyFailovers(@ForAll long seed) {
        log = new PartitionLog();
        published.clear();
        checkpoints = Checkpoints.NONE;
        Random random = new Random(seed);
        List<StateBatch> states = states(random);
        List<Owner> former = new ArrayList<>();
        Owner owner = new Owner(1);
        for (int step = 0; step < 400; step++) {
            Owner acting =
                    former.isEmpty() || random.nextInt(3) > 0 ? owner : former.get(random.nextInt(former.size()));
            switch (random.nextInt(12)) {
                case 0, 1, 2, 3, 4 -> acting.receive(states.get(next(acting, random)));
                case 5, 6 -> acting.work();
                case 7, 8, 9 -> acting.publishNext();
                case 10 -> acting.checkpoint();
                default -> {
                    if (random.nextInt(4) == 0) {
                        former.add(owner);
                        owner = new Owner(owner.epoch + 1);
                    }
                }
            }
        }
        for (StateBatch batch : states.subList((int) owner.inbound.applied(), BATCHES)) {
            owner.receive(batch);
        }
        former.forEach(Owner::checkpoint);
        former.forEach(old -> states.forEach(old::receive));
        former.forEach(old -> {
            while (!old.worker.isEmpty()) {
                old.work();
            }
            old.publishNext();
        });
        owner.finish();

        for (Engine engine : List.of(CHEAP, HEAVY)) {
            assertThat(logged(engine.id())).as(engine.id()).isEqualTo(expected(engine, states));
        }
        assertThat(published).isEqualTo(numbers(log.head().last()));
    }

    /** Usually the next batch, sometimes a repeated one or one that is too early. */
    private static int next(Owner owner, Random random) {
        int applied = (int) owner.inbound.applied();
        int index = random.nextInt(4) == 0 ? applied + random.nextInt(7) - 3 : applied;
        return Math.clamp(index, 0, BATCHES - 1);
    }

    private List<Signal> logged(String engine) {
        return log.read(0, MAX_BYTES).entries().stream()
                .map(entry -> (SignalBatch) BatchCodec.decode(ByteBuffer.wrap(entry.batch())))
                .flatMap(batch -> batch.signals().stream())
                .filter(signal -> signal.source().engine().equals(engine))
                .toList();
    }

    private static List<Signal> expected(Engine engine, List<StateBatch> states) {
        StateClassifier classifier = classifier(engine);
        return states.stream()
                .flatMap(batch -> classifier.classify(batch).stream())
                .toList();
    }

    private static List<Long> numbers(long last) {
        List<Long> numbers = new ArrayList<>();
        for (long number = 1; number <= last; number++) {
            numbers.add(number);
        }
        return numbers;
    }

    private static StateClassifier classifier(Engine engine) {
        return new StateClassifier(
                ONE,
                List.of(engine),
                any -> new EngineStatus(),
                id -> Optional.of(new Instrument(id, "S" + id, 0, 0, 1, 1, 0)),
                null);
    }

    private static List<StateBatch> states(Random random) {
        Map<Integer, Long> sequences = new TreeMap<>();
        List<StateBatch> batches = new ArrayList<>();
        for (int number = 1; number <= BATCHES; number++) {
            int size = random.nextInt(4);
            int[] instruments = new int[size];
            long[] records = new long[size * LAYOUT.stride()];
            Arrays.fill(records, StateField.ABSENT);
            for (int row = 0; row < size; row++) {
                instruments[row] = random.nextInt(INSTRUMENTS);
                int at = row * LAYOUT.stride();
                records[at + StateField.SEQUENCE.ordinal()] = sequences.merge(instruments[row], 1L, Long::sum);
                records[at + StateField.TIME.ordinal()] = number;
                records[at + StateField.LAST.ordinal()] = random.nextInt(100);
            }
            batches.add(new StateBatch(new BatchHeader(0, 1, number, 0, 0, 0), LAYOUT, instruments, records));
        }
        return batches;
    }
}
