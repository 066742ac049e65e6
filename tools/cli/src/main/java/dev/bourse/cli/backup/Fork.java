package dev.bourse.cli.backup;

import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.ArchiveReplay;
import dev.bourse.exchange.archive.JournalHead;
import dev.bourse.exchange.archive.JournalPoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The point at which a restore leaves a journal.
 *
 * @param journal all that is known of the journal, also after the point
 * @param timeline the number of the timeline that begins there
 * @param isKnown whether the restore of another node has put this fork into an archive already
 */
record Fork(ArchiveContents journal, JournalPoint point, int timeline, boolean isKnown) {
    /** What the user has asked for. Without a time and a sequence, it is the end of the journal. */
    record Request(Optional<Instant> at, Optional<Long> before, Optional<Integer> timeline) {}

    /**
     * Reads some journals, and finds the point. Blocks.
     *
     * @param highest the highest timeline of which other stores know
     * @throws IOException if the journals do not have the point, or the timeline is taken
     */
    static Fork choose(List<Path> folders, Request request, int highest, PrintWriter out) throws IOException {
        List<ArchiveContents> journals = new ArrayList<>();
        int known = highest;
        int followed = Integer.MAX_VALUE;
        for (Path folder : folders) {
            ArchiveContents read = Journals.read(folder);
            journals.add(read);
            known = Math.max(known, read.head().timeline());
            // An index of an earlier timeline asks for the branch that a restore has abandoned.
            followed = Files.isRegularFile(folder) ? read.head().timeline() : followed;
        }
        int last = followed;
        journals.removeIf(journal -> journal.head().timeline() > last);
        ArchiveContents all = Journals.merged(journals.stream()
                .map(journal -> journal.intact(journals, fault -> out.println("WARNING: " + fault)))
                .toList());
        JournalHead head = all.head();
        int timeline = request.timeline().orElse(known + 1);
        if (timeline == head.timeline()
                && !head.forks().isEmpty()
                && head.timelines().current().number() < timeline) {
            // The archive ends where the restore of the first node has cut it.
            return new Fork(all, ArchiveReplay.end(all), timeline, true);
        }
        if (timeline <= known) {
            throw new IOException("--timeline must be " + (known + 1) + " or more, but is " + timeline
                    + ". To replace a node in a running exchange, skip the restore and start it with an empty"
                    + " directory");
        }
        return new Fork(all, point(all, request), timeline, false);
    }

    private static JournalPoint point(ArchiveContents all, Request request) throws IOException {
        if (request.before().isPresent()) {
            JournalPoint point = ArchiveReplay.before(all, request.before().get());
            return unlessEnd(all, point, "sequence " + request.before().get());
        }
        if (request.at().isPresent()) {
            JournalPoint point = ArchiveReplay.at(
                    all, ChronoUnit.MICROS.between(Instant.EPOCH, request.at().get()));
            return point.instant().equals(request.at().get())
                    ? point
                    : unlessEnd(all, point, request.at().get().toString());
        }
        JournalPoint end = ArchiveReplay.end(all);
        if (!Journals.hasEnd(all)) {
            throw new IOException("the journal is intact only up to " + end.describe()
                    + ". Specify an intact copy with --archive, or accept the loss with --at=" + end.instant());
        }
        return end;
    }

    /** Fails if the replay ran out of messages, because it has then not found the requested moment. */
    private static JournalPoint unlessEnd(ArchiveContents all, JournalPoint point, String wanted) throws IOException {
        if (all.stretches().stream().anyMatch(each -> each.journal().getLast().end() == point.position())) {
            throw new IOException("the journal does not contain " + wanted + ", because it ends or has a gap at "
                    + point.describe() + ". Specify an earlier point in time, or a newer journal with --archive");
        }
        return point;
    }

    /** Returns the journal with which the exchange continues. */
    ArchiveContents continued() {
        return journal.forked(point, timeline);
    }
}
