package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.SimulatedDisk;
import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.market.snapshot.Snapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A machine with a disk, which runs a group that follows the outputs. The disk outlives the group's processes. */
abstract class FollowingGroup {
    final World world;
    final RaftModel raft;
    final String name;
    /** Whether the next start runs the next build. */
    boolean upgraded;

    private final Builds builds;
    private final Duration snapshotInterval;
    private SimulatedDisk disk;
    private @Nullable SimulatedProcess process;
    private boolean launched;

    FollowingGroup(Site site, String name) {
        world = site.world();
        raft = site.raft();
        builds = site.builds();
        this.name = name;
        disk = new SimulatedDisk(world, name);
        snapshotInterval = world.millis(2_000, 20_000);
    }

    /** What all machines of a run share. */
    record Site(World world, RaftModel raft, Builds builds) {}

    /** Creates and starts the production classes, in the new process. */
    abstract void launch() throws IOException;

    /** Why the group cannot go on. Like the methods below, it is called only after {@link #launch}. */
    abstract Optional<String> failure();

    /** Whether the group has read all outputs up to this one, and has stored the data that it derives from them. */
    abstract boolean has(long output);

    /** Compares the state and the records with those of the surviving history, after {@link #has} its last output. */
    abstract void verify();

    /** Describes what the group does, for the message of a failure. */
    abstract String state();

    /** Whether the process ends, so that it starts afresh, if the exchange was restored under it. */
    boolean endsAfterRestore() {
        return false;
    }

    /** Starts a process if none is alive. */
    final void start() {
        if (process != null && process.isAlive()) {
            return;
        }
        SimulatedProcess started = builds.start(name, upgraded);
        process = started;
        launched = false;
        started.after(Duration.ZERO, () -> {
            try {
                launch();
                launched = true;
            } catch (IOException unusable) {
                world.note(started + " cannot start: " + unusable.getMessage());
                started.kill();
            }
        });
    }

    final SimulatedProcess process() {
        return Objects.requireNonNull(process);
    }

    final boolean isUp() {
        return launched && process().isAlive();
    }

    final SimulatedDisk disk() {
        return disk;
    }

    /** Ends the process, and gives the next one another disk. */
    final void replace(SimulatedDisk other) {
        process().kill();
        disk = other;
    }

    final NodesAsSource source() {
        return new NodesAsSource(world, raft, process(), () -> () -> {});
    }

    final ModelSnapshots snapshots(String kind) {
        SnapshotOptions options = new SnapshotOptions(disk.path("/snapshots"), snapshotInterval, Long.MAX_VALUE);
        return new ModelSnapshots(kind, options, new VirtualRuntime(world, process()));
    }

    /**
     * Requires that a model equals one that was built from the outputs without faults. If the model started from a
     * state of the exchange, the reference model does too.
     *
     * @param settle applies the updates that depend on when the model is read
     */
    final <M extends ExchangeModel> void requireSame(M model, Supplier<M> empty, Consumer<M> settle) {
        List<Optional<ExchangeState>> starts = model.since() == 0
                ? List.of(Optional.empty())
                : raft.log.statesAt(model.since()).stream().map(Optional::of).toList();
        settle.accept(model);
        List<String> found = describe(model);
        List<String> expected = List.of();
        for (Optional<ExchangeState> start : starts) {
            M reference = empty.get();
            start.ifPresent(reference::seed);
            settle.accept(raft.log.feed(reference, model.since()));
            expected = describe(reference);
            if (expected.equals(found)) {
                return;
            }
        }
        requireSame("model since output " + model.since(), found, expected);
    }

    final void requireSame(String what, List<String> found, List<String> expected) {
        for (int line = 0; line < Math.max(found.size(), expected.size()); line++) {
            String has = line < found.size() ? found.get(line) : "nothing";
            String needs = line < expected.size() ? expected.get(line) : "nothing";
            if (!has.equals(needs)) {
                throw new AssertionError(name + " has " + has + " in line " + line + " of its " + what
                        + ", and the outputs give " + needs);
            }
        }
    }

    /** Lists the contents of a model's snapshot. */
    List<String> describe(ExchangeModel model) {
        List<String> lines = new ArrayList<>();
        model.transfer(new Snapshot(false) {
            @Override
            public long number(String field, long value) {
                lines.add(field + " " + value);
                return value;
            }
        });
        return lines;
    }
}
