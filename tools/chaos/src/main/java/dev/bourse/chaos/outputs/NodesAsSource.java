package dev.bourse.chaos.outputs;

import dev.bourse.chaos.outputs.CommittedLog.Saved;
import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import dev.bourse.exchange.output.ArchivedOutputs;
import dev.bourse.exchange.output.ClientRuntime;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.JournalAnswer;
import dev.bourse.exchange.output.JournalAnswer.Part;
import dev.bourse.exchange.output.JournalQuery;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.output.OutputNode;
import dev.bourse.exchange.output.OutputReader;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.Timelines;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The nodes as one process reads them. The production readers choose the node, check the sequence and replay the
 * journal. A call that blocks in production takes no time here, and fails if its node cannot be reached at that moment.
 */
final class NodesAsSource implements FollowedOutputs.Source {
    private static final long NODE_TIMEOUT_MILLIS = 2_500;
    private static final int MAX_BATCHES_A_POLL = 16;

    private final World world;
    private final RaftModel raft;
    private final SimulatedProcess process;
    private final Supplier<AutoCloseable> companions;
    private final List<Remote> nodes = new ArrayList<>();

    /** @param companions opens the resources that share a subscription's connection and are closed with it */
    NodesAsSource(World world, RaftModel raft, SimulatedProcess process, Supplier<AutoCloseable> companions) {
        this.world = world;
        this.raft = raft;
        this.process = process;
        this.companions = companions;
        raft.nodes.forEach(node -> nodes.add(new Remote(node)));
        Collections.shuffle(nodes, world.random());
    }

    @Override
    public ClientRuntime runtime() {
        return new VirtualRuntime(world, process);
    }

    @Override
    public FollowedOutputs open(long from) {
        return new WithCompanion(new OutputReader(nodes, from, NODE_TIMEOUT_MILLIS, runtime()), companions.get());
    }

    @Override
    public FollowedOutputs archived(long from) {
        world.count("reading from the archive");
        return ArchivedOutputs.from(List.copyOf(nodes), from);
    }

    @Override
    public Timelines timelines() {
        return ArchivedOutputs.timelines(List.copyOf(nodes), () -> {});
    }

    @Override
    public ExchangeState stateBefore(long output) {
        return ArchivedOutputs.state(List.copyOf(nodes), JournalQuery.Kind.STATE_BEFORE, output, () -> {});
    }

    @Override
    public ExchangeState stateAfter(long output) {
        return ArchivedOutputs.state(List.copyOf(nodes), JournalQuery.Kind.STATE_AFTER, output, () -> {});
    }

    @Override
    public ExchangeState exchangeState() {
        ExchangeState newest = nodes.stream()
                .filter(remote -> raft.reaches(process, remote.node.process()))
                .flatMap(remote -> remote.node.snapshots().stream())
                .max(Comparator.comparingLong(Saved::output))
                .orElseThrow(() -> new IllegalStateException("no node has a readable snapshot"))
                .state();
        world.count("model starts from the state of the exchange");
        return newest;
    }

    private final class Remote implements OutputNode, JournalAnswer.Node {
        private final NodeModel node;

        Remote(NodeModel node) {
            this.node = node;
        }

        @Override
        public String name() {
            return "node " + node.number;
        }

        @Override
        public Batches open(long next, long from) {
            NodeModel.Recording recording = node.recording();
            if (!raft.reaches(process, node.process()) || recording.batches.isEmpty()) {
                throw new IllegalStateException("it does not answer, or has no outputs");
            }
            long oldest = recording.batches.get(recording.start).first();
            if (oldest > next) {
                throw new OutputsPurgedException("its first output is " + oldest);
            }
            int at = recording.batches.size() - 1;
            while (at > recording.start && recording.batches.get(at).first() > from) {
                at--;
            }
            // Aeron's search for the position is not exact either.
            return new Replayed(
                    node.process(),
                    recording,
                    Math.max(recording.start, at - world.random().nextInt(3)));
        }

        @Override
        public JournalAnswer ask(JournalQuery.Kind kind, long output) {
            MultipartAnswer answer = new MultipartAnswer(node.process());
            if (!raft.isServing(node)) {
                answer.add(Part.BUSY, "it does not serve");
            } else if (kind == JournalQuery.Kind.TIMELINES) {
                answer.add(Part.END, node.counts().timelines().text());
            } else {
                addPast(answer, kind, output);
            }
            return answer;
        }

        private void addPast(MultipartAnswer answer, JournalQuery.Kind kind, long output) {
            List<Saved> known = (raft.hasArchive ? raft.log.snapshots() : node.snapshots())
                    .stream().filter(saved -> saved.entries() <= node.applied()).toList();
            boolean after = kind == JournalQuery.Kind.STATE_AFTER;
            Optional<Saved> start = after
                    ? known.stream().filter(saved -> saved.output() >= output).findFirst()
                    : known.reversed().stream()
                            .filter(saved -> saved.output() <= output)
                            .findFirst();
            if (start.isEmpty() && (after || !(raft.hasArchive || known.isEmpty()))) {
                answer.add(Part.LACKING, "it has no such snapshot");
                return;
            }
            start.ifPresent(saved -> answer.parts.add(new Sent(Part.SNAPSHOT, saved.bytes())));
            answer.add(Part.START, "");
            if (kind == JournalQuery.Kind.JOURNAL) {
                raft.log
                        .entries()
                        .subList(start.map(Saved::entries).orElse(0), node.applied())
                        .forEach(entry -> answer.parts.add(new Sent(Part.MESSAGE, entry.encode())));
            }
            answer.add(Part.END, "");
        }
    }

    private final class Replayed implements OutputNode.Batches {
        private final SimulatedProcess sender;
        private final NodeModel.Recording recording;
        /** Whether the reader notices at once that the sender has died, as it does only on the same machine. */
        private final boolean noticesEnd = world.chance(0.5);

        private int next;

        Replayed(SimulatedProcess sender, NodeModel.Recording recording, int next) {
            this.sender = sender;
            this.recording = recording;
            this.next = next;
        }

        @Override
        public int poll(OutputNode.BatchHandler handler) {
            int count = Math.min(recording.batches.size() - next, MAX_BATCHES_A_POLL);
            if (count == 0 || !raft.reaches(process, sender)) {
                return 0;
            }
            count = world.chance(0.2) ? 1 : count;
            for (int i = 0; i < count; i++) {
                DirectBuffer batch = recording.batches.get(next++).bytes();
                handler.onBatch(batch, 0, batch.capacity());
            }
            return count;
        }

        @Override
        public boolean isOver() {
            return noticesEnd && !sender.isAlive();
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }

    private record Sent(Part part, DirectBuffer content) {}

    private final class MultipartAnswer implements JournalAnswer {
        final Queue<Sent> parts = new ArrayDeque<>();
        private final SimulatedProcess sender;
        private DirectBuffer content = new UnsafeBuffer(new byte[0]);

        MultipartAnswer(SimulatedProcess sender) {
            this.sender = sender;
        }

        void add(Part part, String text) {
            parts.add(new Sent(part, new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8))));
        }

        @Override
        public Part next() {
            if (!raft.reaches(process, sender)) {
                throw new IllegalStateException("it does not answer");
            }
            Sent sent = parts.remove();
            content = sent.content();
            return sent.part();
        }

        @Override
        public DirectBuffer content() {
            return content;
        }

        @Override
        public void close() {
            parts.clear();
        }
    }

    private record WithCompanion(FollowedOutputs reader, AutoCloseable companion) implements FollowedOutputs {
        @Override
        public int poll(NumberedOutputConsumer consumer) {
            return reader.poll(consumer);
        }

        @Override
        public boolean takeMissedComparison() {
            return reader.takeMissedComparison();
        }

        @Override
        public long time() {
            return reader.time();
        }

        @Override
        public long end() {
            return reader.end();
        }

        @Override
        public String state() {
            return reader.state();
        }

        @Override
        public void close() {
            CloseHelper.closeAll(companion, reader);
        }
    }
}
