package dev.bourse.exchange.repair;

import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.archive.Damage;
import dev.bourse.exchange.archive.JournalArchive;
import dev.bourse.exchange.archive.JournalHead;
import dev.bourse.exchange.archive.NodeFiles;
import dev.bourse.platform.file.AtomicFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs a file of the journal or of a snapshot in place, with the bytes that another node has at the same positions,
 * or that the archive has of the journal. The node may run meanwhile. A crash leaves the file as damaged as before at
 * worst. Outputs cannot be repaired in this way, because their positions differ between nodes. Blocks.
 */
final class Patch {
    private static final Logger LOG = LoggerFactory.getLogger(Patch.class);

    private Patch() {}

    /** A part of another node's recording that is identical to this node's. */
    private record Original(CatalogEntry recording, long from, long to) {}

    /** Repairs at least the first damaged frame, and returns a sentence that says so. */
    static Optional<String> apply(Member self, Inventory own, Damage damage) {
        CatalogEntry recording = own.recording(damage.recording()).orElse(null);
        if (recording == null || recording.isOutputs()) {
            return Optional.empty();
        }
        return fromPeer(self, own, recording, damage)
                .or(() -> fromArchive(self, recording, damage))
                .map(source -> damage.getMessage() + ". It was repaired from " + source);
    }

    private static Optional<String> fromPeer(Member self, Inventory own, CatalogEntry recording, Damage damage) {
        NodeFolder folder = new NodeFolder(self.directory());
        SetAside aside = new SetAside(folder);
        for (int i = 1; i < self.members(); i++) {
            int node = (self.node() + i) % self.members();
            try (Peer peer = Peer.connect(self, node)) {
                Original original = Optional.of(peer.report())
                        .filter(report -> !report.isForeignTo(JournalHead.ofNode(self.directory())))
                        .map(NodeReport::inventory)
                        .flatMap(theirs -> original(own, recording, damage, theirs))
                        .orElse(null);
                if (original == null) {
                    continue;
                }
                long reached = peer.read(folder, original.recording(), original.from(), original.to(), (at, frames) -> {
                    aside.copy(folder.segment(recording, at));
                    Frames.adopt(recording, at, frames);
                    folder.write(recording, at, frames);
                });
                if (isRepaired(folder, recording, damage, reached)) {
                    return Optional.of("node " + node);
                }
            } catch (IOException failed) {
                LOG.debug("node {} cannot repair {} from node {}", self.node(), damage.file(), node, failed);
            }
        }
        return Optional.empty();
    }

    /**
     * The archive contains only committed messages, so it has a correct copy of everything that the node has applied.
     */
    private static Optional<String> fromArchive(Member self, CatalogEntry recording, Damage damage) {
        if (!recording.isJournal() || self.archive().isEmpty() || JournalArchive.isCommand(self.archive())) {
            return Optional.empty();
        }
        NodeFolder folder = new NodeFolder(self.directory());
        SetAside aside = new SetAside(folder);
        Frames frames = new Frames(folder, recording, Math.max(damage.from(), recording.segment(damage.position())));
        try {
            JournalHead head = JournalHead.ofNode(self.directory());
            ArchiveContents archive = ArchiveContents.read(Path.of(self.archive()));
            if (!archive.head().isOfSameExchange(head) || !archive.head().isOnSameTimeline(head)) {
                return Optional.empty();
            }
            long limit = Math.min(Math.min(head.end(), recording.stop()), recording.nextSegment(damage.position()));
            for (NodeFiles.Segment part : archive.journal()) {
                long to = Math.min(limit, part.end());
                for (long at = frames.position(); part.first() <= at && at < to; at = frames.position()) {
                    byte[] bytes = new byte[(int) Math.min(Frames.CHUNK, to - at)];
                    NodeFolder.read(part.file(), at - part.base(), bytes, bytes.length);
                    byte[] intact = Arrays.copyOf(bytes, frames.accept(bytes, bytes.length));
                    aside.copy(folder.segment(recording, at));
                    folder.write(recording, at, intact);
                }
            }
            return isRepaired(folder, recording, damage, frames.position())
                    ? Optional.of(self.archive())
                    : Optional.empty();
        } catch (IOException failed) {
            LOG.debug("node {} cannot repair {} from its archive", self.node(), damage.file(), failed);
            return Optional.empty();
        }
    }

    private static boolean isRepaired(NodeFolder folder, CatalogEntry recording, Damage damage, long reached)
            throws IOException {
        if (reached <= damage.position()) {
            return false;
        }
        for (long at = damage.from(); at < reached; at = recording.nextSegment(at)) {
            AtomicFiles.force(folder.segment(recording, at));
        }
        return Frames.check(folder, recording, damage.from(), reached) == null;
    }

    private static Optional<Original> original(Inventory own, CatalogEntry recording, Damage damage, Inventory theirs) {
        if (recording.isJournal()) {
            CatalogEntry journal = theirs.journal();
            long from = Math.max(damage.from(), recording.segment(damage.position()));
            long to = Math.min(own.agreed(theirs), recording.nextSegment(damage.position()));
            return journal.termLength() == recording.termLength() && journal.start() <= from && to > damage.position()
                    ? Optional.of(new Original(journal, from, to))
                    : Optional.empty();
        }
        // Snapshots of two nodes have the same state but may differ in their bytes, so they are replaced as a whole.
        return own.entries().stream()
                .filter(part -> part.isSnapshot() && part.recording() == recording.id())
                .flatMap(part -> theirs.entries().stream()
                        .filter(other -> other.isSnapshot()
                                && other.term() == part.term()
                                && other.position() == part.position()
                                && other.service() == part.service()))
                .flatMap(other -> theirs.recording(other.recording()).stream())
                .filter(other -> other.stop() == recording.stop() && other.termLength() == recording.termLength())
                .map(other -> new Original(other, recording.start(), recording.stop()))
                .findFirst();
    }
}
