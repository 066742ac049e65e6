package dev.bourse.exchange.follow;

import dev.bourse.exchange.output.ClientRuntime;
import dev.bourse.exchange.output.LastOutput;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.SnapshotException;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.telemetry.Telemetry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots of one model in a folder. The two newest are kept.
 *
 * <p>While a snapshot is taken, the model must not change. A separate thread copies the model into memory, releases it,
 * and then writes the copy to the disk. If the disk fails, only the snapshot is lost.
 *
 * <p>{@link #isDue} and {@link #take} are called by the model's thread, {@link #newest} and {@link #ignore} by the
 * thread that starts the model. The counters are thread-safe.
 */
public final class ModelSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(ModelSnapshots.class);
    private static final int MAX_FILES = 2;
    private static final String SUFFIX = ".snapshot";
    /** The model is copied for less than one part in 50 of the time, even if outputs arrive very fast. */
    private static final int MIN_INTERVAL_FACTOR = 50;

    private static final long MIN_INTERVAL_NANOS = 10_000_000_000L;

    private final String kind;
    private final SnapshotOptions options;
    private final ClientRuntime runtime;
    private final Set<Path> ignored = new HashSet<>();
    private final AtomicLong taken = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong unusable = new AtomicLong();
    private volatile Timelines timelines = Timelines.NONE;
    private volatile long output;
    private volatile long bytes;
    private volatile long blockedNanos;
    private volatile long copyNanos;
    private volatile boolean holding;
    private volatile boolean writing;
    private long takenAt;

    /**
     * Creates the snapshots of a model.
     *
     * @param kind the model's name, which is part of the file names
     */
    public ModelSnapshots(String kind, SnapshotOptions options) {
        this(kind, options, ClientRuntime.SYSTEM);
    }

    /** Creates snapshots that are taken by the time and on the threads of a runtime. */
    public ModelSnapshots(String kind, SnapshotOptions options, ClientRuntime runtime) {
        this.runtime = runtime;
        takenAt = runtime.nanoTime();
        this.kind = kind;
        this.options = options;
    }

    public SnapshotOptions options() {
        return options;
    }

    /** Returns the model's name. */
    String kind() {
        return kind;
    }

    /** Registers the metrics of the snapshots. */
    public void measure(Telemetry telemetry) {
        String[] of = {"model", kind};
        telemetry.gauge("reader.snapshots.taken", "Model snapshots written", taken::get, of);
        telemetry.gauge("reader.snapshots.failed", "Model snapshots that could not be written", failed::get, of);
        telemetry.gauge("reader.snapshots.unusable", "Invalid snapshots ignored at startup", unusable::get, of);
        telemetry.gauge("reader.snapshot.output", "last output in the latest snapshot", () -> output, of);
        telemetry.gauge("reader.snapshot.bytes", "size of the latest snapshot", () -> bytes, of);
        telemetry.gauge(
                "reader.snapshot.hold.seconds",
                "How long the latest snapshot blocked the model",
                () -> blockedNanos / 1e9,
                of);
    }

    /** Returns how many snapshots were taken since the start. */
    public long taken() {
        return taken.get();
    }

    /** Returns how many invalid snapshots were ignored. The log has the reason for each. */
    public long unusable() {
        return unusable.get();
    }

    /** Returns the number of the last output in the newest snapshot. */
    public long output() {
        return output;
    }

    /**
     * Checks the latest snapshot before a start. The model's history, such as cost bases, could not be rebuilt exactly
     * without it. Blocks.
     *
     * @throws VersionException if it is too old for this build
     */
    public void rejectIfTooOld() {
        try {
            if (options.areTaken()) {
                files().reversed().stream().findFirst().ifPresent(path -> SnapshotFile.open(path, kind));
            }
        } catch (VersionException unsupported) {
            if (unsupported.isTooOld()) {
                throw unsupported;
            }
        } catch (SnapshotException | UncheckedIOException invalid) {
            // The model reports an invalid snapshot when it starts.
        }
    }

    /** Returns the newest snapshot with a valid format that was not ignored before. Blocks. */
    Optional<SnapshotFile> newest() {
        if (!options.areTaken()) {
            return Optional.empty();
        }
        for (Path path : files().reversed()) {
            if (!ignored.contains(path)) {
                try {
                    return Optional.of(SnapshotFile.open(path, kind));
                } catch (SnapshotException | UncheckedIOException invalid) {
                    ignore(path, String.valueOf(invalid.getMessage()));
                } catch (VersionException unsupported) {
                    if (!unsupported.isTooOld()) {
                        throw unsupported;
                    }
                    ignore(path, "it predates data version " + DataVersion.OLDEST);
                }
            }
        }
        return Optional.empty();
    }

    /** Ignores an invalid snapshot from now on, and logs the reason. */
    void ignore(Path path, String why) {
        ignored.add(path);
        unusable.incrementAndGet();
        LOG.warn("ignoring snapshot {}: {}", path, why);
    }

    /** Sets the timelines of the model's outputs. */
    void follow(Timelines history) {
        timelines = history;
    }

    /** Notes that the model starts again, perhaps at an earlier output than that of its newest snapshot. */
    void forget() {
        output = 0;
    }

    /** Marks a snapshot as used, so that the next one is due later. */
    void used(SnapshotFile file) {
        output = file.head().number();
        takenAt = runtime.nanoTime();
        LOG.info("model {} is starting from snapshot {}, output {}", kind, file.path(), output);
    }

    /** Returns whether a snapshot is due. None is taken while the model reads outputs of a version that is too old. */
    public boolean isDue(LastOutput last) {
        return last.version() >= DataVersion.OLDEST && isDue(last.number());
    }

    /** Returns whether a snapshot is due for a model with the outputs up to this number. */
    public boolean isDue(long number) {
        long since = runtime.nanoTime() - takenAt;
        return options.areTaken()
                && !writing
                && number > output
                && (since >= options.interval().toNanos()
                        || (number - output >= options.outputs()
                                && since >= Math.max(MIN_INTERVAL_NANOS, MIN_INTERVAL_FACTOR * copyNanos)));
    }

    /** Returns whether a snapshot copies the model, which must not change in the meantime. */
    public boolean isHolding() {
        return holding;
    }

    /**
     * Takes a snapshot on another thread. The model must not change until {@code released} is called.
     *
     * @param last the last output in the model
     */
    public void take(ExchangeModel model, LastOutput last, Runnable released) {
        SnapshotFile.Head head = new SnapshotFile.Head(
                kind, last.version(), last.number(), last.checksum(), timelines.upTo(last.number()));
        holding = true;
        writing = true;
        takenAt = runtime.nanoTime();
        runtime.runOnce(kind + "-snapshot", () -> write(model, head, released));
    }

    private void write(ExchangeModel model, SnapshotFile.Head head, Runnable released) {
        try {
            SnapshotBuffer snapshot = hold(model, head, released);
            write(snapshot);
            output = head.number();
            bytes = snapshot.length();
            taken.incrementAndGet();
            LOG.debug("wrote a snapshot of model {} after output {}, {} bytes", kind, head.number(), snapshot.length());
        } catch (IOException | RuntimeException unwritable) {
            failed.incrementAndGet();
            LOG.warn("cannot write the snapshot of model {} after output {}", kind, head.number(), unwritable);
        } finally {
            writing = false;
        }
    }

    private SnapshotBuffer hold(ExchangeModel model, SnapshotFile.Head head, Runnable released) {
        long began = runtime.nanoTime();
        Runnable release = () -> {
            if (holding) {
                blockedNanos = runtime.nanoTime() - began;
                holding = false;
                released.run();
            }
        };
        try {
            SnapshotBuffer snapshot = new SnapshotBuffer();
            SnapshotWriter writer = new SnapshotWriter(snapshot);
            writer.version("the snapshot", head.version());
            writer.value("head", head);
            model.save(writer, release);
            writer.finish();
            return snapshot;
        } finally {
            copyNanos = runtime.nanoTime() - began;
            release.run();
        }
    }

    private void write(SnapshotBuffer snapshot) throws IOException {
        PrivateFiles.folder(options.folder());
        List<Path> before = files();
        long newest = before.isEmpty() ? 0 : sequence(before.getLast());
        Path path = options.folder().resolve("%s-%012d%s".formatted(kind, newest + 1, SUFFIX));
        SnapshotFile.write(path, snapshot);
        for (Path old : before.subList(0, Math.max(0, before.size() - MAX_FILES + 1))) {
            Files.deleteIfExists(old);
        }
    }

    /**
     * Returns the files in the order in which they were taken. Their output numbers would not tell, because a file may
     * belong to another exchange.
     */
    private List<Path> files() {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(options.folder())) {
            try (Stream<Path> all = Files.list(options.folder())) {
                all.filter(path -> sequence(path) > 0).sorted().forEach(found::add);
            } catch (IOException unreadable) {
                throw new UncheckedIOException("cannot read " + options.folder(), unreadable);
            }
        }
        return found;
    }

    private long sequence(Path path) {
        String name = path.getFileName().toString();
        String stem = kind + "-";
        return name.startsWith(stem)
                        && name.endsWith(SUFFIX)
                        && name.substring(stem.length(), name.length() - SUFFIX.length())
                                .matches("\\d{12}")
                ? Long.parseLong(name.substring(stem.length(), name.length() - SUFFIX.length()))
                : 0;
    }
}
