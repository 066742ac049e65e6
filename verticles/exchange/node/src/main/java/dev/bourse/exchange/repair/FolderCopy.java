package dev.bourse.exchange.repair;

import dev.bourse.exchange.archive.Catalog;
import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.archive.JournalHead;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.platform.file.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a node's journal, snapshots and outputs by those of another node, which goes on trading.
 *
 * <p>The copy grows in the folder {@code fetching}, and a crash leaves nothing but that. When it is complete and has
 * passed the start-up check, the folder is renamed to {@code fetched}. From then on each start completes the swap of
 * the folders. Not thread-safe. Methods block.
 */
final class FolderCopy {
    private static final String FETCHING = "fetching";
    private static final String FETCHED = "fetched";

    private final Member self;
    private final NodeFolder own;
    private final NodeFolder staged;
    private final Peer source;
    private final boolean complete;
    private final LongConsumer fetched;

    /**
     * @param complete whether the copy fails if a file of the source is damaged. Otherwise it omits a damaged snapshot,
     *     and begins after any damage in the journal or the outputs
     * @param fetched receives the number of bytes that have arrived, piece by piece
     */
    FolderCopy(Member self, Peer source, boolean complete, LongConsumer fetched) {
        this.self = self;
        this.source = source;
        this.complete = complete;
        this.fetched = fetched;
        own = new NodeFolder(self.directory());
        staged = new NodeFolder(self.directory().resolve(FETCHING));
    }

    /** Puts a complete copy in the place of the node's files, which are set aside. Deletes an incomplete one. */
    static void finish(NodeFolder node) throws IOException {
        NodeFolder.delete(node.path().resolve(FETCHING));
        NodeFolder copy = new NodeFolder(node.path().resolve(FETCHED));
        SetAside aside = new SetAside(node);
        // If the node had no files, set nothing aside: that could evict the files kept by an earlier repair.
        boolean hadNothing = !Files.exists(node.archive()) && !Files.exists(node.recordingLog());
        for (Path part : List.of(copy.archive(), copy.cluster())) {
            if (Files.exists(part)) {
                Path place = node.path().resolve(String.valueOf(part.getFileName()));
                if (hadNothing) {
                    NodeFolder.delete(place);
                }
                aside.move(place);
                AtomicFiles.renameDurably(part, place);
            }
        }
        JournalHead.moveOrigin(copy.path(), node.path());
        NodeFolder.delete(copy.path());
    }

    /** Fetches the copy. The node's own files are not touched until {@link #finish} is called. */
    void fetch(PeerSurvey.Copy plan) throws IOException {
        NodeReport report = source.report();
        Inventory theirs = report.inventory();
        if (theirs == null || !report.canRun() || theirs.end().compareTo(plan.minEnd()) < 0) {
            throw new IOException("its journal is too far behind");
        }
        NodeFolder.delete(staged.path());
        Files.createDirectories(staged.archive());
        try {
            Inventory copied = copy(theirs);
            // A new leader may have replaced the end of the source's journal meanwhile.
            Inventory later = source.report().inventory();
            if (later == null || copied.agreed(later) < copied.journal().stop()) {
                throw new IOException("the end of its journal has changed");
            }
            describe(copied, Math.max(plan.vote(), later.vote()), report.committed());
            if (report.isForeignTo(JournalHead.ofNode(own.path()))) {
                report.head().at(Timelines.NONE, 0, 0).storeOrigin(staged.path());
            }
            FolderCheck.Finding finding = new FolderCheck(staged, sentence -> {}).run();
            if (finding.damage() != null) {
                throw finding.damage();
            }
            AtomicFiles.renameDurably(staged.path(), own.path().resolve(FETCHED));
        } finally {
            NodeFolder.delete(staged.path());
        }
    }

    private Inventory copy(Inventory theirs) throws IOException {
        List<CatalogEntry> snapshots = new ArrayList<>();
        for (Inventory.Snapshot snapshot : theirs.snapshots()) {
            snapshot.parts().forEach(part -> theirs.recording(part.recording()).ifPresent(snapshots::add));
        }
        long room = room(bytes(snapshots) + theirs.journal().length(), bytes(theirs.outputs()));
        List<CatalogEntry> copied = new ArrayList<>();
        for (CatalogEntry each : newest(theirs.outputs(), room)) {
            CatalogEntry part = copy(each);
            if (part == null || part.start() > each.start()) {
                // Outputs may begin late, but must have no gap.
                copied.clear();
            }
            if (part != null) {
                copied.add(part);
            }
        }
        for (CatalogEntry each : snapshots) {
            CatalogEntry part = copy(each);
            if (part != null && part.start() == each.start()) {
                copied.add(part);
            }
        }
        CatalogEntry journal = copy(theirs.journal());
        if (journal == null) {
            throw new IOException("its last journal file is damaged");
        }
        copied.add(journal);
        copied.sort((one, other) -> Long.compare(one.id(), other.id()));
        return new Inventory(theirs.entries(), copied, theirs.vote()).current();
    }

    /** Returns the part of a recording after the last damaged file, or null if there is none. */
    private @Nullable CatalogEntry copy(CatalogEntry recording) throws IOException {
        long start = recording.start();
        while (true) {
            long reached = source.read(staged, recording, start, recording.stop(), (position, frames) -> {
                staged.write(recording, position, frames);
                fetched.accept(frames.length);
            });
            if (reached == recording.stop()) {
                return recording.between(start, reached);
            }
            if (complete) {
                throw new IOException(
                        "its file " + staged.segment(recording, reached).getFileName() + " is damaged");
            }
            for (long at = start; at <= reached; at = recording.nextSegment(at)) {
                Files.deleteIfExists(staged.segment(recording, at));
            }
            start = recording.nextSegment(reached);
            if (start >= recording.stop()) {
                return null;
            }
        }
    }

    /** Returns how many bytes of outputs fit on the disk beside the rest. */
    private long room(long needed, long outputs) throws IOException {
        // The node must not start on a disk that is just about to be full.
        long reserve = 2 * self.minimumFreeBytes();
        if (free() - reserve < needed + outputs) {
            SetAside.discard(own.path());
        }
        long room = free() - reserve - needed;
        if (room < (complete ? outputs : 0)) {
            throw new IOException("the disk holding " + own.path() + " has " + (free() >> 20)
                    + " MB free, but the copy needs " + ((needed + reserve + (complete ? outputs : 0)) >> 20) + " MB");
        }
        return room;
    }

    private long free() {
        return own.path().toFile().getUsableSpace();
    }

    private static long bytes(List<CatalogEntry> recordings) {
        return recordings.stream().mapToLong(CatalogEntry::length).sum();
    }

    /** Returns the newest files of outputs that fit into a number of bytes, oldest first. */
    private static List<CatalogEntry> newest(List<CatalogEntry> outputs, long bytes) {
        List<CatalogEntry> kept = new ArrayList<>();
        long left = bytes;
        for (CatalogEntry each : outputs.reversed()) {
            if (each.length() > left) {
                long start = each.nextSegment(each.stop() - left);
                if (start < each.stop()) {
                    kept.addFirst(each.between(start, each.stop()));
                }
                break;
            }
            kept.addFirst(each);
            left -= each.length();
        }
        return kept;
    }

    private void describe(Inventory copied, long vote, long committed) throws IOException {
        for (Path file : NodeFolder.list(staged.archive())) {
            AtomicFiles.force(file);
        }
        new Catalog(copied.recordings(), Set.of(), copied.recordings().getLast().id() + 1).write(staged.catalog());
        Seal seal = new Seal(staged, sentence -> {});
        seal.replaceLog(copied.entries());
        seal.vote(vote);
        seal.commit(Math.min(committed, copied.journal().stop()));
    }
}
