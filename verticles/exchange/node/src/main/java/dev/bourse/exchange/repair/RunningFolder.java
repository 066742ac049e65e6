package dev.bourse.exchange.repair;

import dev.bourse.exchange.archive.Catalog;
import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.archive.Damage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The lists of a node while Aeron changes them. It reads them, and keeps their seal and the catalog's copy up to date.
 * Thread-safe. Methods block.
 */
final class RunningFolder {
    /** Attempts to read the lists, because Aeron may be in the middle of changing them. */
    private static final int TRIES = 5;

    private final NodeFolder folder;
    private final Seal seal;
    private final NodeComponents components;
    private List<RecordingLogEntry> entries = List.of();
    private String logVersion = "";
    private boolean copyIsOld = true;
    private boolean closed;

    RunningFolder(NodeFolder folder, Seal seal, NodeComponents components) {
        this.folder = folder;
        this.seal = seal;
        this.components = components;
    }

    /** Returns the node's current inventory, or null if it has no journal yet. */
    synchronized @Nullable Inventory inventory() throws IOException {
        readLog(false);
        long term = lastTerm();
        if (term < 0) {
            return null;
        }
        seal.protectVote(term, false);
        Set<Long> incomplete = folder.incompleteSnapshots().recordings();
        for (int tries = 1; tries <= TRIES; tries++) {
            List<CatalogEntry> recordings =
                    new ArrayList<>(catalog().without(incomplete).recordings());
            // The journal is measured last, so that it has the commands of all outputs.
            recordings.sort(Comparator.comparing(CatalogEntry::isJournal));
            recordings.replaceAll(each -> each.stop() == CatalogEntry.OPEN
                    ? each.between(each.start(), components.recorded(each.id()))
                    : each);
            recordings.sort(Comparator.comparingLong(CatalogEntry::id));
            if (recordings.stream().allMatch(each -> each.stop() >= each.start())) {
                return new Inventory(entries, recordings, seal.vote());
            }
        }
        throw new IOException("a recording is starting or stopping");
    }

    /**
     * Seals what has changed.
     *
     * @param thorough whether to read the lists even if they seem unchanged
     */
    synchronized void protect(NodeComponents.Progress progress, boolean thorough) throws IOException {
        boolean changed = readLog(thorough);
        if (changed || !progress.isElected()) {
            seal.protectVote(lastTerm(), false);
        }
        seal.commit(progress.committed());
        // Copy the catalog after each election, because by then it lists the new recording of outputs.
        copyIsOld |= !progress.isElected();
        if (copyIsOld && progress.isElected()) {
            // An incomplete snapshot will grow, so a restore from the copy must find its end in the files.
            Set<Long> incomplete = folder.incompleteSnapshots().recordings();
            catalog().reopened(incomplete).write(folder.catalogCopy());
            copyIsOld = false;
        }
    }

    /** Records damage in a file of outputs, so that the next start checks that file. */
    synchronized void note(Damage damage) throws IOException {
        seal.note(damage.recording(), damage.position());
    }

    /** Stops all access to the files, because the node has stopped and they may be replaced. */
    synchronized void close() {
        closed = true;
    }

    private boolean readLog(boolean thorough) throws IOException {
        if (closed) {
            throw new IOException("the node has stopped");
        }
        String version = "";
        if (Files.exists(folder.recordingLog())) {
            BasicFileAttributes file = Files.readAttributes(folder.recordingLog(), BasicFileAttributes.class);
            version = file.size() + " " + file.lastModifiedTime();
        }
        boolean changed = thorough || !version.equals(logVersion);
        if (changed) {
            entries = seal.protectLog(false);
            logVersion = version;
            copyIsOld = true;
        }
        return changed;
    }

    private long lastTerm() {
        return entries.stream()
                .filter(RecordingLogEntry::isTerm)
                .mapToLong(RecordingLogEntry::term)
                .max()
                .orElse(-1);
    }

    private Catalog catalog() throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                Set<Long> files = folder.segments().keySet();
                return Catalog.read(folder.catalog())
                        .requireAll(folder.catalog(), RecordingLogEntry.journals(entries), files);
            } catch (Damage found) {
                if (tries == TRIES) {
                    throw found;
                }
            }
        }
    }
}
