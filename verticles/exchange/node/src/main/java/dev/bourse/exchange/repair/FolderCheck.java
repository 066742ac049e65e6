package dev.bourse.exchange.repair;

import dev.bourse.exchange.archive.Catalog;
import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.archive.Damage;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks all that a node will read when it starts: its lists, its newest snapshot, the journal after it, and the recent
 * outputs. It makes the repairs that need no other node. The node must not run. A crash at any point leaves a directory
 * that the next check accepts or repairs again. Not thread-safe.
 */
final class FolderCheck {
    private static final Logger LOG = LoggerFactory.getLogger(FolderCheck.class);

    /** Tolerance for file times: the outputs after a snapshot were written no earlier than this before the snapshot. */
    private static final long SLACK_MILLIS = 60_000;

    private final NodeFolder folder;
    private final Consumer<String> repaired;
    private final SetAside aside;
    private final Seal seal;
    private long nextId;

    /**
     * The state of a directory.
     *
     * @param inventory null if the directory is empty, or if the end of its journal is no longer known
     * @param damage what keeps the node from starting
     * @param outputs damage to the recorded outputs, which can be regenerated
     */
    record Finding(
            @Nullable Inventory inventory,
            @Nullable Damage damage,
            @Nullable Damage outputs) {
        boolean isEmpty() {
            return inventory == null && damage == null;
        }
    }

    /** @param repaired receives a sentence for each repair */
    FolderCheck(NodeFolder folder, Consumer<String> repaired) throws IOException {
        this.folder = folder;
        this.repaired = repaired;
        aside = new SetAside(folder);
        FolderCopy.finish(folder);
        seal = new Seal(folder, repaired);
    }

    Seal seal() {
        return seal;
    }

    Finding run() throws IOException {
        Inventory inventory;
        try {
            inventory = lists();
        } catch (Damage lost) {
            return new Finding(null, lost, null);
        }
        if (inventory == null) {
            return new Finding(null, null, null);
        }
        try {
            Inventory usable = withUsableSnapshot(inventory);
            return new Finding(usable, null, outputs(usable));
        } catch (Damage damage) {
            return new Finding(inventory, damage, null);
        }
    }

    /**
     * Removes damaged outputs, and lets the node start as early as it can, so that it records them again. If the
     * journal does not reach back to the damage, all outputs are removed, because readers can handle outputs that start
     * late, but not a gap.
     */
    void remakeOutputs(Inventory inventory, Damage damage) throws IOException {
        CatalogEntry journal = inventory.journal();
        long start = newestSnapshot(inventory.entries());
        boolean reaches = start == 0;
        for (Inventory.Snapshot snapshot : inventory.snapshots().reversed()) {
            if (!reaches
                    && check(inventory, snapshot) == null
                    && Frames.check(folder, journal, snapshot.position(), start) == null) {
                start = snapshot.position();
                reaches = snapshot.service().time() < damage.time();
            }
        }
        if (!reaches && journal.start() == 0 && Frames.check(folder, journal, 0, start) == null) {
            start = 0;
            reaches = true;
        }
        Inventory earlier = withdrawAfter(inventory, start);
        List<CatalogEntry> kept = new ArrayList<>();
        for (CatalogEntry each : earlier.recordings()) {
            if (!each.isOutputs() || (reaches && each.id() < damage.recording())) {
                kept.add(each);
            } else if (reaches && each.id() == damage.recording() && damage.from() > each.start()) {
                kept.add(each.between(each.start(), damage.from()));
            }
        }
        store(kept);
        seal.note(Damage.NO_RECORDING, 0);
        repaired.accept(damage.getMessage() + ". The outputs will be rebuilt from position " + start + " of the journal"
                + (reaches ? "" : ", and readers will fetch older ones from another node or the archive"));
    }

    /** Returns null if the node has nothing. */
    private @Nullable Inventory lists() throws IOException {
        List<RecordingLogEntry> entries = seal.protectLog(true);
        List<RecordingLogEntry> terms =
                entries.stream().filter(RecordingLogEntry::isTerm).toList();
        seal.protectVote(terms.stream().mapToLong(RecordingLogEntry::term).max().orElse(-1), true);
        Map<Long, NavigableMap<Long, Path>> files = folder.segments();
        if (terms.isEmpty()) {
            if (hasData(files)) {
                throw new Damage(folder.recordingLog(), "it is missing or empty");
            }
            NodeFolder.delete(folder.archive());
            Files.deleteIfExists(folder.catalogCopy());
            return null;
        }
        long journalId = terms.getLast().recording();
        Set<Long> incomplete = incomplete(entries);
        Catalog catalog = catalog(files, terms).without(incomplete);
        nextId = catalog.nextId();
        List<CatalogEntry> ended = new ArrayList<>();
        for (CatalogEntry each : catalog.recordings()) {
            NavigableMap<Long, Path> own = files.getOrDefault(each.id(), Collections.emptyNavigableMap());
            long known = each.id() == journalId ? seal.committed() : 0;
            long stop = each.stop() != CatalogEntry.OPEN
                    ? each.stop()
                    : own.isEmpty() ? each.start() : RecordingEnd.find(folder, each, own.lastKey(), known);
            if (stop < known) {
                throw new Damage(
                        folder.segment(each, stop),
                        "the journal ends at position " + stop + ", but it was committed up to " + known);
            }
            ended.add(each.between(each.start(), stop));
        }
        List<RecordingLogEntry> complete = withdrawIncomplete(entries, incomplete);
        for (long id : catalog.deleted()) {
            for (Path left :
                    files.getOrDefault(id, Collections.emptyNavigableMap()).values()) {
                Files.delete(left);
            }
        }
        store(ended);
        for (long id : incomplete) {
            folder.incompleteSnapshots().remove(id);
        }
        return new Inventory(complete, ended, seal.vote());
    }

    /** Returns the recordings of both parts of each snapshot that was incomplete when the node stopped. */
    private Set<Long> incomplete(List<RecordingLogEntry> entries) throws IOException {
        Set<Long> recordings = new HashSet<>(folder.incompleteSnapshots().recordings());
        Set<Long> positions = entries.stream()
                .filter(entry -> entry.isSnapshot() && recordings.contains(entry.recording()))
                .map(RecordingLogEntry::position)
                .collect(Collectors.toSet());
        entries.stream()
                .filter(entry -> entry.isSnapshot() && positions.contains(entry.position()))
                .forEach(entry -> recordings.add(entry.recording()));
        return recordings;
    }

    /** The node then starts from its latest complete snapshot, and takes later ones again as it replays the journal. */
    private List<RecordingLogEntry> withdrawIncomplete(List<RecordingLogEntry> entries, Set<Long> recordings)
            throws IOException {
        List<RecordingLogEntry> changed = entries.stream()
                .map(entry -> entry.isSnapshot() && recordings.contains(entry.recording()) ? entry.withdrawn() : entry)
                .toList();
        if (!changed.equals(entries)) {
            LOG.info("discarding incomplete snapshot recordings {} in {}", recordings, folder.path());
            seal.replaceLog(changed);
        }
        return changed;
    }

    /** Reads the catalog, or else its copy. The copy does not know what was added to or deleted from a recording. */
    private Catalog catalog(Map<Long, NavigableMap<Long, Path>> files, List<RecordingLogEntry> terms)
            throws IOException {
        long journal = terms.getLast().recording();
        Damage damage;
        try {
            // If the catalog has no copy, the node has never run, so files that the catalog does not list were added by
            // hand.
            Set<Long> expected = Files.exists(folder.catalogCopy()) ? files.keySet() : Set.of();
            return Catalog.read(folder.catalog())
                    .requireAll(folder.catalog(), RecordingLogEntry.journals(terms), expected);
        } catch (Damage found) {
            damage = found;
        }
        Catalog copy;
        try {
            copy = Catalog.read(folder.catalogCopy());
        } catch (Damage too) {
            throw damage;
        }
        List<CatalogEntry> recordings = new ArrayList<>();
        for (CatalogEntry each : copy.recordings()) {
            NavigableMap<Long, Path> own = files.get(each.id());
            if (own != null) {
                long stop = each.id() == journal ? CatalogEntry.OPEN : each.stop();
                recordings.add(each.between(Math.max(each.start(), own.firstKey()), stop));
            }
        }
        if (recordings.stream().noneMatch(each -> each.id() == journal)) {
            throw damage;
        }
        aside.copy(folder.catalog());
        repaired.accept(damage.getMessage() + ". It was restored from " + folder.catalogCopy());
        long next = Math.max(copy.nextId(), Collections.max(files.keySet()) + 1);
        return new Catalog(recordings, Set.of(), next);
    }

    /** Writes the catalog and its copy, and sets aside the files and bytes that are not part of it. */
    private void store(List<CatalogEntry> recordings) throws IOException {
        Catalog catalog = new Catalog(recordings, Set.of(), nextId);
        catalog.write(folder.catalogCopy());
        catalog.write(folder.catalog());
        for (Map.Entry<Long, NavigableMap<Long, Path>> files : folder.segments().entrySet()) {
            long stop = recordings.stream()
                    .filter(each -> each.id() == files.getKey())
                    .mapToLong(CatalogEntry::stop)
                    .findFirst()
                    .orElse(-1);
            for (Path file : files.getValue().tailMap(stop, false).values()) {
                aside.move(file);
            }
        }
    }

    /** Falls back to an older snapshot, or to the beginning of the journal, if the newest one is damaged. */
    private Inventory withUsableSnapshot(Inventory inventory) throws IOException {
        CatalogEntry journal = inventory.journal();
        long newest = newestSnapshot(inventory.entries());
        long start = journal.start() == 0 ? 0 : -1;
        Damage first = null;
        for (Inventory.Snapshot snapshot : inventory.snapshots().reversed()) {
            Damage damage = check(inventory, snapshot);
            if (damage == null) {
                start = snapshot.position();
                break;
            }
            first = first == null ? damage : first;
        }
        Damage cause = Objects.requireNonNullElseGet(
                first, () -> new Damage(folder.catalog(), "it has no entry for the snapshot at position " + newest));
        if (start < 0) {
            throw cause;
        }
        Damage damage = Frames.check(folder, journal, start, journal.stop());
        if (damage != null) {
            throw damage;
        }
        if (start == newest) {
            return inventory;
        }
        Inventory earlier = withdrawAfter(inventory, start);
        store(earlier.recordings());
        repaired.accept(cause.getMessage() + ". The node will start from journal position " + start
                + " and retake the snapshot");
        return earlier;
    }

    private Inventory withdrawAfter(Inventory inventory, long position) throws IOException {
        List<RecordingLogEntry> entries = new ArrayList<>();
        List<CatalogEntry> recordings = new ArrayList<>(inventory.recordings());
        for (RecordingLogEntry entry : inventory.entries()) {
            boolean later = entry.isSnapshot() && entry.position() > position;
            entries.add(later ? entry.withdrawn() : entry);
            recordings.removeIf(each -> later && each.id() == entry.recording() && !each.isJournal());
        }
        seal.replaceLog(entries);
        return new Inventory(entries, recordings, inventory.vote());
    }

    private @Nullable Damage check(Inventory inventory, Inventory.Snapshot snapshot) throws IOException {
        for (RecordingLogEntry part : snapshot.parts()) {
            CatalogEntry recording = inventory.recording(part.recording()).orElseThrow();
            Damage damage = Frames.check(folder, recording, recording.start(), recording.stop());
            if (damage != null) {
                return damage;
            }
            if (recording.length() == 0 || positionIn(recording) != snapshot.position()) {
                return new Damage(
                        folder.segment(recording, 0), "it is not the snapshot for position " + snapshot.position());
            }
        }
        return null;
    }

    /** Returns the position of the journal that the first message of a snapshot states. */
    private long positionIn(CatalogEntry snapshot) throws IOException {
        int at = DataHeaderFlyweight.HEADER_LENGTH;
        byte[] bytes = new byte[at + MessageHeaderDecoder.ENCODED_LENGTH + SnapshotMarkerDecoder.BLOCK_LENGTH];
        folder.read(snapshot, snapshot.start(), bytes, bytes.length);
        UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, at);
        return header.templateId() == SnapshotMarkerDecoder.TEMPLATE_ID
                ? new SnapshotMarkerDecoder()
                        .wrapAndApplyHeader(buffer, at, header)
                        .logPosition()
                : -1;
    }

    /** Checks the files of outputs that a start reads, and the one in which damage was seen. The rest can wait. */
    private @Nullable Damage outputs(Inventory inventory) throws IOException {
        long since = 0;
        for (Inventory.Snapshot snapshot : inventory.snapshots()) {
            // The other part is written later, in the background.
            CatalogEntry state =
                    inventory.recording(snapshot.consensus().recording()).orElseThrow();
            since = folder.segment(state, 0).toFile().lastModified() - SLACK_MILLIS;
        }
        for (CatalogEntry each : inventory.outputs()) {
            long from = each.start();
            while (each.nextSegment(from) < each.stop()
                    && folder.segment(each, from).toFile().lastModified() < since
                    && (each.id() != seal.damagedRecording() || each.nextSegment(from) <= seal.damagedPosition())) {
                from = each.nextSegment(from);
            }
            Damage damage = Frames.check(folder, each, from, each.stop());
            if (damage != null) {
                return damage;
            }
        }
        return null;
    }

    /** Returns the position of the snapshot that Aeron would load, or 0. */
    private static long newestSnapshot(List<RecordingLogEntry> entries) {
        return entries.stream()
                .filter(entry -> entry.isSnapshot() && entry.service() < 0)
                .mapToLong(RecordingLogEntry::position)
                .max()
                .orElse(0);
    }

    private static boolean hasData(Map<Long, NavigableMap<Long, Path>> files) throws IOException {
        byte[] header = new byte[DataHeaderFlyweight.HEADER_LENGTH];
        for (NavigableMap<Long, Path> segments : files.values()) {
            NodeFolder.read(segments.firstEntry().getValue(), 0, header, header.length);
            if (segments.firstKey() > 0 || !Frames.isZero(header, 0, header.length)) {
                return true;
            }
        }
        return false;
    }
}
