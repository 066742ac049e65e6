package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.World;
import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.journal.Replayer;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OutputListener;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.protocol.VersionSwitchedDecoder;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.exchange.state.Timelines;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The reference for a run: the committed entries, and the outputs that a fault-free exchange produces from them. A
 * restore cuts it back to the history that survives. It checks that no command is applied twice, and that no id is
 * given twice on any timeline.
 */
final class CommittedLog {
    /** Correlation ids from here on belong to the simulated traders, and each is used once. */
    static final long FIRST_CORRELATION = 1_000_000;

    static final int EXPECTED_ORDERS = 64;

    private final World world;
    private final List<ClusterEntry> entries = new ArrayList<>();
    private final List<DirectBuffer> outputs = new ArrayList<>();
    private final List<Saved> snapshots = new ArrayList<>();
    private final Set<Long> applied = new HashSet<>();
    // These include the abandoned branches.
    private final List<Saved> everSaved = new ArrayList<>();
    private final Map<Long, Set<Long>> everApplied = new HashMap<>();
    private final Set<DirectBuffer> everOutput = new HashSet<>();
    private final Map<String, String> ids = new HashMap<>();

    private final OutputDecoder decoder = new OutputDecoder(new Ids());
    private Replayer replayer = new Replayer(this::onBatch, this::beforeCommand);

    /**
     * A snapshot of the exchange.
     *
     * @param entries how many entries of the log it includes
     */
    record Saved(int entries, long output, UnsafeBuffer bytes) {
        SnapshotReader.BlockInput input() {
            ByteArrayInputStream in = new ByteArrayInputStream(bytes.byteArray());
            return (into, length) -> in.readNBytes(into, 0, length);
        }

        ExchangeState state() {
            return Replayer.stateOf(new SnapshotReader(input())).view().exchangeState();
        }
    }

    CommittedLog(World world) {
        this.world = world;
    }

    void commit(ClusterEntry entry) {
        entries.add(entry);
        DirectBuffer bytes = entry.encode();
        replayer.apply(bytes, 0, bytes.capacity());
        replayer.flush();
        if (entry instanceof ClusterEntry.SnapshotAction) {
            ByteArrayOutputStream saved = new ByteArrayOutputStream();
            SnapshotWriter writer = new SnapshotWriter((block, length) -> saved.write(block, 0, length));
            replayer.exchange().transfer(writer);
            writer.finish();
            snapshots.add(new Saved(entries.size(), outputs.size(), new UnsafeBuffer(saved.toByteArray())));
            everSaved.add(snapshots.getLast());
        }
    }

    /** Keeps only the first entries, as the archive of a lost site does. */
    void cutTo(int size) {
        List<ClusterEntry> kept = List.copyOf(entries.subList(0, size));
        entries.clear();
        outputs.clear();
        snapshots.clear();
        applied.clear();
        replayer = new Replayer(this::onBatch, this::beforeCommand);
        kept.forEach(this::commit);
    }

    List<ClusterEntry> entries() {
        return entries;
    }

    /** The snapshots of the surviving history, oldest first. */
    List<Saved> snapshots() {
        return snapshots;
    }

    /** The snapshot states at this output of the surviving history, including snapshots that a restore has cut off. */
    List<ExchangeState> statesAt(long output) {
        return everSaved.stream()
                .filter(saved -> saved.output() == output)
                .map(Saved::state)
                .filter(state -> view().timelines().locate(state.timelines(), output) instanceof Timelines.OnHistory)
                .toList();
    }

    long lastOutput() {
        return outputs.size();
    }

    DirectBuffer output(long number) {
        return outputs.get((int) number - 1);
    }

    CoreView view() {
        return replayer.exchange().view();
    }

    /** Whether the surviving history has this output. */
    boolean has(DirectBuffer output) {
        long number = Messages.numberOfOutput(output, 0);
        return number <= lastOutput() && output(number).equals(output);
    }

    /** Whether any timeline has had this output. */
    boolean hadOutput(DirectBuffer output) {
        return everOutput.contains(output);
    }

    /** Whether any timeline has applied this command. */
    boolean hadCommand(long correlationId) {
        return everApplied.containsKey(correlationId);
    }

    /** Whether any timeline has applied this command under this number. */
    boolean hadCommand(long correlationId, long number) {
        return everApplied.getOrDefault(correlationId, Set.of()).contains(number);
    }

    /** Applies all outputs after a number to a model. */
    <M extends ExchangeModel> M feed(M model, long after) {
        outputs.subList((int) after, outputs.size()).forEach(output -> model.onOutput(output, 0, output.capacity()));
        return model;
    }

    /** Returns the messages of a buffer, which follow each other from an offset on. */
    static List<DirectBuffer> split(DirectBuffer messages, int offset, int end) {
        List<DirectBuffer> each = new ArrayList<>();
        for (int at = offset; at < end; at += each.getLast().capacity()) {
            each.add(ClusterEntry.copy(messages, at, Messages.lengthAt(messages, at, end)));
        }
        return each;
    }

    /** Returns the outputs of a batch. */
    static List<DirectBuffer> outputsOf(DirectBuffer batch, int length) {
        return split(batch, Messages.lengthAt(batch, 0, length), length);
    }

    private void beforeCommand(DirectBuffer buffer, int offset, int length, long timestampMicros) {
        long correlation = Messages.correlationOfCommand(buffer, offset, length);
        if (correlation >= FIRST_CORRELATION) {
            world.check(applied.add(correlation), () -> "command " + correlation + " is applied twice");
            everApplied
                    .computeIfAbsent(correlation, first -> new HashSet<>())
                    .add(replayer.exchange().commandNumber() + 1);
        }
    }

    private void onBatch(Replayer.Batch batch) {
        for (DirectBuffer output : outputsOf(batch.bytes(), batch.bytes().capacity())) {
            outputs.add(output);
            if (everOutput.add(output)) {
                decoder.decode(output, 0);
            }
        }
    }

    /** Remembers what each id stands for. */
    private final class Ids implements OutputListener {
        private long time;

        @Override
        public long number() {
            return outputs.size() - 1L;
        }

        @Override
        public void onHeader(long number, long timeMicros) {
            time = timeMicros;
        }

        @Override
        public void onOrderAccepted(OrderAcceptedDecoder event) {
            given("order " + event.orderId(), "at " + time + " as output " + outputs.size());
        }

        @Override
        public void onExecuted(ExecutedDecoder event) {
            given("trade " + event.matchId(), "at " + time);
        }

        @Override
        public void onTransferChanged(TransferChangedDecoder event) {
            given("transfer " + event.transferId(), "as " + event.reference());
        }

        @Override
        public void onVersionSwitched(VersionSwitchedDecoder event) {
            world.count("version switched");
        }

        private void given(String id, String meaning) {
            String before = ids.putIfAbsent(id, meaning);
            world.check(before == null || before.equals(meaning), () -> id + " is given " + before + " and " + meaning);
        }
    }
}
