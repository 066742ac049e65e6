package dev.bourse.platform.cluster.store;

import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.FileFailures;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.file.RecordFile;
import dev.bourse.platform.replica.MetadataUpdate;
import dev.bourse.platform.replica.ReplicaName;
import dev.bourse.platform.replica.StoreView;
import dev.bourse.platform.replica.Vote;
import dev.bourse.platform.time.Jitter;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas in this member's {@code log.folder}. Methods block, and are thread-safe.
 *
 * <p>Processes can share the directory without locks, which a paused process would never release. A writer checks for a
 * seal after writing, and its successor reads after sealing, so one of them always sees the other.
 */
public final class LocalDisk {
    static final String DIRECTORY = "replicas";

    private static final Logger LOG = LoggerFactory.getLogger(LocalDisk.class);

    private static final String ID = "disk-id";
    private static final String METADATA = "metadata";
    private static final String PROMISE = "promise";

    /** Suffix of an empty file whose deletion seals a replica, which works on a full disk too. */
    private static final String OPEN = ".open";

    /** The free space that a disk must regain after a failed write. */
    private static final int PROBE_BYTES = 4 << 20;

    private final Path directory;
    private final LegacyFolder legacy;
    private final String id;
    private volatile Optional<String> failure = Optional.empty();
    private volatile boolean leaving;

    /** Deleted since the failure. Used by one cleanup at a time. */
    private long freedBytes;

    private interface Operation<T> {
        T run() throws IOException;
    }

    LocalDisk(Path folder, String id) {
        this.directory = folder.resolve(DIRECTORY);
        this.legacy = new LegacyFolder(folder, directory);
        this.id = id;
    }

    /** Returns the id of a {@code log.folder}, and assigns one on first use. */
    public static String identify(Path folder) throws IOException {
        Path directory = PrivateFiles.folder(PrivateFiles.folder(folder).resolve(DIRECTORY));
        Path file = directory.resolve(ID);
        PrivateFiles.folder(directory.resolve(METADATA));
        if (!Files.exists(file)) {
            PrivateFiles.create(file, Long.toHexString(Jitter.random().nextLong()));
        }
        new LegacyFolder(folder, directory).requireUnchanged();
        return Files.readString(file);
    }

    static ReplicaName metadata(long ballot) {
        return new ReplicaName(METADATA, ballot, 0);
    }

    String id() {
        return id;
    }

    /** Why the disk cannot be written. Does not block. */
    Optional<String> failure() {
        return failure;
    }

    Vote.State state() {
        if (failure.isPresent()) {
            return Vote.State.UNWRITABLE;
        }
        return leaving ? Vote.State.LEAVING : Vote.State.WRITABLE;
    }

    void leave() {
        leaving = true;
    }

    /** Whether the directory was emptied or replaced while this process was running. */
    boolean isReplaced() throws IOException {
        try {
            return !Files.readString(directory.resolve(ID)).equals(id);
        } catch (NoSuchFileException deleted) {
            return true;
        }
    }

    Object handle(DiskRequest request) throws IOException {
        if (!(request instanceof DiskRequest.Write write && write.index() > 0) && isReplaced()) {
            throw new IOException(directory + " was emptied");
        }
        return switch (request) {
            case DiskRequest.Write write -> write(write);
            case DiskRequest.Read read -> read(read.replica(), read.seal());
            case DiskRequest.Discard discard -> delete(discard.replica()::equals);
            case DiskRequest.Prepare prepare -> monitored(() -> prepare(prepare.ballot()));
            case DiskRequest.Verify _ ->
                new DiskRequest.Intact(names().filter(this::isIntact).toList());
            case DiskRequest.Convert _ -> legacy.convert(this);
        };
    }

    private DiskRequest.Done write(DiskRequest.Write write) throws IOException {
        ReplicaName replica = write.replica();
        boolean isMetadata = replica.file().equals(METADATA);
        byte[] record = ByteBuffer.allocate(Long.BYTES + write.record().length)
                .putLong(write.index())
                .put(write.record())
                .array();
        monitored(() -> {
            if (write.index() == 0 && !isMetadata) {
                PrivateFiles.open(path(replica, OPEN), StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                        .close();
            }
            if (write.snapshot()) {
                RecordFile.create(path(replica, ""), List.of(record)).close();
            } else {
                RecordFile.appendDurably(path(replica, ""), record);
            }
            return record;
        });
        if (isMetadata ? highest(PROMISE) > replica.version() : isSealed(replica)) {
            throw new IOException(replica + " has a newer writer");
        }
        if (isMetadata && write.index() == 0) {
            ReplicaName promise = new ReplicaName(PROMISE, replica.version(), 0);
            delete(name -> name.isSupersededBy(replica) || name.isSupersededBy(promise));
        }
        return new DiskRequest.Done();
    }

    /** Opens the marker, because a network file system may answer other checks from its cache. */
    private boolean isSealed(ReplicaName replica) throws IOException {
        try {
            FileChannel.open(path(replica, OPEN)).close();
            return false;
        } catch (NoSuchFileException sealed) {
            return true;
        }
    }

    private DiskRequest.Records read(ReplicaName replica, boolean seal) throws IOException {
        if (seal) {
            Files.deleteIfExists(path(replica, OPEN));
            AtomicFiles.force(directory);
        }
        ByteBuffer rest = ByteBuffer.wrap(Files.readAllBytes(path(replica, "")));
        List<ByteBuffer> found = new ArrayList<>();
        RecordFile.readRecords(rest, found::add);
        long index = found.isEmpty() ? -1 : found.getLast().getLong(0);
        // A crash tears only the last append, so a readable record after an unreadable one means corruption.
        if (index < 0 || RecordFile.containsRecord(rest, later -> later > index && later <= index + rest.limit())) {
            throw new StreamCorruptedException(path(replica, "") + " is damaged at byte " + rest.position());
        }
        return new DiskRequest.Records(
                index, found.stream().map(LocalDisk::payload).toList());
    }

    private static byte[] payload(ByteBuffer record) {
        byte[] payload = new byte[record.remaining() - Long.BYTES];
        record.get(Long.BYTES, payload);
        return payload;
    }

    private boolean isIntact(ReplicaName replica) {
        try {
            read(replica, false);
            return true;
        } catch (IOException unreadable) {
            return false;
        }
    }

    Vote prepare(long ballot) throws IOException {
        if (ballot > 0 && failure.isEmpty()) {
            Path promise = path(new ReplicaName(PROMISE, ballot, 0), "");
            PrivateFiles.open(promise, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)
                    .close();
            AtomicFiles.force(directory.resolve(METADATA));
        }
        long accepted = highest(METADATA);
        long promised = Math.max(accepted, highest(PROMISE));
        Vote.State state = promised < ballot ? Vote.State.UNWRITABLE : state();
        if (accepted == 0) {
            boolean hasData = names().anyMatch(name -> name.version() > 0 && !isOfCoordinator(name));
            return new Vote(state, hasData, promised, 0, 0, StoreView.NONE);
        }
        try {
            MetadataUpdate last = MetadataUpdate.decode(
                    read(metadata(accepted), false).records().getLast());
            return new Vote(state, false, promised, accepted, last.sequence(), last.view());
        } catch (StreamCorruptedException damaged) {
            return new Vote(state, true, promised, 0, 0, StoreView.NONE);
        }
    }

    private DiskRequest.Done delete(Predicate<ReplicaName> obsolete) throws IOException {
        for (ReplicaName replica : names().filter(obsolete).toList()) {
            for (String suffix : List.of(OPEN, RecordFile.PART, "")) {
                Files.deleteIfExists(path(replica, suffix));
            }
        }
        return new DiskRequest.Done();
    }

    /**
     * Deletes obsolete replicas, and clears {@link #failure} if the disk works again. The space that the deletions free
     * does not count, because the returning replicas would fill it again.
     */
    void cleanUp(Predicate<ReplicaName> obsolete) throws IOException {
        if (failure.isEmpty()) {
            delete(obsolete);
            return;
        }
        for (ReplicaName replica : names().filter(obsolete).toList()) {
            freedBytes += Files.exists(path(replica, "")) ? Files.size(path(replica, "")) : 0;
        }
        delete(obsolete);
        Path probe = directory.resolve("probe");
        try (FileChannel out = PrivateFiles.open(probe, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (out.position() < freedBytes + PROBE_BYTES) {
                out.write(ByteBuffer.allocate(1 << 20));
            }
            out.force(true);
        } finally {
            Files.deleteIfExists(probe);
        }
        prepare(0);
        freedBytes = 0;
        failure = Optional.empty();
        LOG.info("{} can be written again", directory);
    }

    private <T> T monitored(Operation<T> operation) throws IOException {
        try {
            return operation.run();
        } catch (NoSuchFileException | FileAlreadyExistsException | ClosedChannelException notTheDisk) {
            throw notTheDisk;
        } catch (IOException unwritable) {
            fail(FileFailures.message(unwritable));
            throw unwritable;
        }
    }

    /** Marks the disk as unwritable until {@link #cleanUp} finds that it works. Does not block. */
    void fail(String cause) {
        String reason = "cannot write to " + directory + ": " + cause;
        if (failure.isEmpty()) {
            LOG.error("{}. Other members will take over this member's partitions and replicas", reason);
        }
        failure = Optional.of(reason);
    }

    private long highest(String file) throws IOException {
        return files(directory.resolve(METADATA)).stream()
                .filter(name -> name.startsWith(file) && !name.endsWith(RecordFile.PART))
                .flatMap(name -> ReplicaName.parse(name).stream())
                .mapToLong(ReplicaName::version)
                .max()
                .orElse(0);
    }

    private Stream<ReplicaName> names() throws IOException {
        return Stream.concat(files(directory).stream(), files(directory.resolve(METADATA)).stream())
                .flatMap(name -> ReplicaName.parse(name).stream())
                .distinct();
    }

    private static List<String> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    /** Ballots have a small directory, so that a listing is one system call and cannot miss a concurrent change. */
    private Path path(ReplicaName replica, String suffix) {
        return (isOfCoordinator(replica) ? directory.resolve(METADATA) : directory).resolve(replica + suffix);
    }

    private static boolean isOfCoordinator(ReplicaName name) {
        return name.file().equals(METADATA) || name.file().equals(PROMISE);
    }
}
