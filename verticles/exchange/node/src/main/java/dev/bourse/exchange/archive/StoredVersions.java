package dev.bourse.exchange.archive;

import dev.bourse.exchange.archive.ArchiveContents.Snapshot;
import dev.bourse.exchange.archive.NodeFiles.Segment;
import dev.bourse.exchange.journal.TermEvent;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.SnapshotException;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Reads the data version of a journal and of its snapshots without loading them. An unreadable file counts as
 * supported, so that the code that replays it reports the damage. Methods block.
 */
final class StoredVersions {
    private StoredVersions() {}

    /** Returns the version at the first point from which a journal could be replayed. */
    static int atStart(ArchiveContents contents) {
        if (contents.hasBeginning()) {
            return ofBeginning(contents.journal().getFirst());
        }
        return contents.snapshots().isEmpty()
                ? DataVersion.OLDEST
                : of(contents.snapshots().getFirst());
    }

    /** Returns the snapshots after the switch to the oldest supported version. It reads only a few of them. */
    static List<Snapshot> supported(List<Snapshot> snapshots) {
        int tooOld = 0;
        int supported = snapshots.size();
        while (tooOld < supported) {
            int middle = (tooOld + supported) / 2;
            if (of(snapshots.get(middle)) < DataVersion.OLDEST) {
                tooOld = middle + 1;
            } else {
                supported = middle;
            }
        }
        return snapshots.subList(supported, snapshots.size());
    }

    /** A journal begins with the version of its first leader. */
    private static int ofBeginning(Segment first) {
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        try (RecordedMessages messages = new RecordedMessages(List.of(first), 0)) {
            return messages.next()
                            && header.wrap(messages.message(), 0).templateId()
                                    == NewLeadershipTermEventDecoder.TEMPLATE_ID
                    ? TermEvent.version(new NewLeadershipTermEventDecoder()
                            .wrapAndApplyHeader(messages.message(), 0, header)
                            .appVersion())
                    : DataVersion.OLDEST;
        } catch (IOException unreadable) {
            return DataVersion.OLDEST;
        }
    }

    private static int of(Snapshot snapshot) {
        int[] version = {0};
        try {
            SnapshotFiles.read(snapshot.files(), reader -> version[0] = reader.integer("version", 0));
            return version[0];
        } catch (IOException | UncheckedIOException | SnapshotException unreadable) {
            return DataVersion.OLDEST;
        }
    }
}
