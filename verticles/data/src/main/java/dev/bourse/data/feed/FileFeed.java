package dev.bourse.data.feed;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.files.FileOptions;
import dev.bourse.files.ReadListener;
import dev.bourse.files.Recording;
import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.Rejection;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replays a recorded file at a configured speed. Each data process reads and sorts the whole file before it acquires
 * partitions, and uses the ticks of its own partitions. Partitions that are acquired together share one replay. A later
 * partition has its own, which starts after its position. If a partition has no room, the feed waits.
 */
public final class FileFeed implements Feed {
    static final String NAME = "file";

    /**
     * Partitions are acquired one by one, and each replay reads the ticks again. So a replay starts when no partition
     * was added for this time, or after the maximum number of such periods.
     */
    private static final long GATHER_MILLIS = 100;

    private static final int MAX_GATHERINGS = 10;
    private static final Logger LOG = LoggerFactory.getLogger(FileFeed.class);

    private final List<FileReplay> replays = new CopyOnWriteArrayList<>();
    private Path path = Path.of("");
    private double speed = 1;
    private @Nullable FileOptions options;
    private @Nullable FeedContext context;
    private @Nullable FileReplay gathering;
    private volatile @Nullable Recording recording;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void configure(Settings settings) {
        Optional<String> own = settings.text("data.file.path");
        path = Feeds.file(settings).orElseGet(() -> Path.of(own.orElse("")));
        if (path.toString().isEmpty() || !Files.isReadable(path)) {
            settings.fault("data.file.path", "'" + path + "' is not a readable file or directory");
        }
        try {
            speed = ReplayPace.parse(settings.text("data.file.speed", "1x"));
        } catch (IllegalArgumentException wrong) {
            settings.fault("data.file.speed", String.valueOf(wrong.getMessage()));
        }
        options = FileOptions.from(settings);
    }

    String describe() {
        return "the file " + path.getFileName();
    }

    @Override
    public boolean replays() {
        return true;
    }

    @Override
    public boolean waits() {
        return true;
    }

    @Override
    public Future<Void> start(FeedContext feedContext) {
        context = feedContext;
        // Use a separate thread, because a Vert.x worker may block for only a minute.
        CompletableFuture<Void> read = CompletableFuture.runAsync(
                () -> read(feedContext), Thread.ofPlatform().daemon().name("file-feed")::start);
        return Future.fromCompletionStage(read, feedContext.context())
                .recover(failed -> Future.failedFuture(failed.getCause()));
    }

    @Override
    public Future<Void> acquire(int partition, Optional<FeedPosition> after) {
        FeedContext active = started();
        FileReplay replay = gathering;
        if (replay == null) {
            FileReplay created = new FileReplay(
                    active,
                    Objects.requireNonNull(recording),
                    new ReplayPace(speed),
                    Objects.requireNonNull(options).hints().calendar());
            replays.add(created);
            gathering = created;
            gather(active, created, 0, 1);
            replay = created;
        }
        replay.add(partition, after.orElse(FeedPosition.START));
        return Future.succeededFuture();
    }

    @Override
    public Future<FeedPosition> release(int partition) {
        FeedPosition position = position(partition);
        replays.forEach(replay -> replay.remove(partition));
        // A finished replay still has the positions of its partitions.
        replays.removeIf(replay -> replay != gathering && replay.partitions() == 0);
        return Future.succeededFuture(position);
    }

    @Override
    public FeedPosition position(int partition) {
        return replays.stream()
                .filter(replay -> replay.contains(partition))
                .findFirst()
                .map(replay -> replay.position(partition))
                .orElse(FeedPosition.START);
    }

    @Override
    public void resume() {
        List.copyOf(replays).forEach(FileReplay::resume);
    }

    @Override
    public FeedReport report() {
        Recording read = recording;
        return read == null ? new FeedReport(0, 0, 0, Map.of(), Map.of(), List.of()) : read.report();
    }

    @Override
    public Optional<String> failure() {
        return replays.stream()
                .map(FileReplay::failure)
                .filter(Objects::nonNull)
                .findFirst();
    }

    @Override
    public Future<Void> stop() {
        replays.forEach(FileReplay::close);
        replays.clear();
        Recording read = recording;
        return read == null
                ? Future.succeededFuture()
                : started()
                        .context()
                        .executeBlocking(() -> {
                            read.close();
                            return read;
                        })
                        .mapEmpty();
    }

    private void gather(FeedContext active, FileReplay replay, int before, int times) {
        active.node().vertx().setTimer(GATHER_MILLIS, timer -> {
            int partitions = replay.partitions();
            if (partitions > before && times < MAX_GATHERINGS) {
                gather(active, replay, partitions, times + 1);
            } else {
                gathering = null;
                replay.begin();
            }
        });
    }

    private void read(FeedContext active) {
        Set<RecordVerdict> explained = EnumSet.noneOf(RecordVerdict.class);
        ReadListener listener = new ReadListener() {
            @Override
            public void understood(String file, List<String> notes) {
                notes.forEach(note -> LOG.info("{}: {}", file, asSettings(note)));
            }

            @Override
            public void rejected(String file, Rejection rejection, String detail) {
                active.rejections().rejected(rejection);
                if (!detail.isEmpty() && explained.add(rejection.verdict())) {
                    LOG.warn("{}: record {} rejected: {}", file, rejection.number(), asSettings(detail));
                }
            }
        };
        try {
            recording = Recording.read(List.of(path), Objects.requireNonNull(options), active.instruments(), listener);
        } catch (IOException | UncheckedIOException unreadable) {
            throw new StartFailure(asSettings(String.valueOf(unreadable.getMessage())));
        }
        FeedReport report = report();
        LOG.info(
                "{}: {} records, {} ticks, other records {}, rejected {}",
                path,
                report.records(),
                report.ticks(),
                report.notTicks(),
                report.rejected());
    }

    /** Rewrites the options of {@code analyse} in a reader's message as the names of this feed's settings. */
    private static String asSettings(String message) {
        return message.replaceAll("(?<=[ (])--", "--" + FileOptions.PREFIX);
    }

    private FeedContext started() {
        FeedContext active = context;
        if (active == null) {
            throw new IllegalStateException("the file feed is not started");
        }
        return active;
    }
}
