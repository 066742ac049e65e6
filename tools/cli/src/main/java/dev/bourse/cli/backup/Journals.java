package dev.bourse.cli.backup;

import dev.bourse.cli.site.Site;
import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.ArchiveReplay;
import dev.bourse.exchange.archive.JournalHead;
import dev.bourse.exchange.archive.JournalPoint;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** Merges the journals of backups, archives and nodes into one. Methods block. */
final class Journals {
    private static final long PAUSE_MILLIS = 100;

    private Journals() {}

    /**
     * Returns the newest history that these journals contain together. If several have a file, the first one's is used.
     */
    static ArchiveContents merged(List<ArchiveContents> journals) throws IOException {
        List<ArchiveContents> sorted = journals.stream()
                .sorted(Comparator.comparingInt(journal -> journal.head().timeline()))
                .toList();
        ArchiveContents all = sorted.getFirst();
        for (ArchiveContents next : sorted.subList(1, sorted.size())) {
            all = all.followedBy(next);
        }
        return all;
    }

    /** Reads the list of a journal's files. A node that was killed may not have noted its timeline and its time. */
    static ArchiveContents read(Path path) throws IOException {
        ArchiveContents journal =
                ArchiveContents.read(Backup.exists(path) ? Backup.open(path).archive() : path);
        if (!ArchiveContents.isNode(path) || FolderLock.isHeld(path)) {
            return journal;
        }
        try {
            JournalPoint end = ArchiveReplay.end(journal);
            return journal.with(
                    journal.head().at(end.timelines(), journal.head().end(), end.time()));
        } catch (IOException damaged) {
            // The code that uses the files checks them, and reports any damage.
            return journal;
        }
    }

    /** Returns whether a journal can be replayed up to the last message that is known to exist. */
    static boolean hasEnd(ArchiveContents journal) {
        List<ArchiveContents> stretches = journal.stretches();
        return !stretches.isEmpty()
                && stretches.getLast().journal().getLast().end()
                        >= journal.head().end();
    }

    /** Returns the folders of a site that have its journal. */
    static List<Path> folders(Site site) {
        return Stream.concat(site.archive().stream(), site.nodes().stream())
                .filter(ArchiveContents::exists)
                .toList();
    }

    /**
     * Waits until the folders of a site have all commands that were answered before now.
     *
     * @throws IOException if that takes too long
     */
    static void awaitPresent(Site site, Duration wait, PrintWriter out) throws IOException {
        Instant now = Instant.ofEpochMilli(Clock.SYSTEM.millis() + 1);
        long micros = ChronoUnit.MICROS.between(Instant.EPOCH, now);
        long deadline = System.nanoTime() + wait.toNanos();
        Set<Long> ends = new HashSet<>();
        boolean said = false;
        while (!wait.isZero() && !hasStopped(site)) {
            List<JournalHead> heads = new ArrayList<>();
            for (Path node : running(site)) {
                heads.add(JournalHead.ofNode(node));
                ends.add(heads.getLast().end());
            }
            if (heads.isEmpty()
                    && site.archive().filter(ArchiveContents::exists).isPresent()) {
                heads.add(ArchiveContents.read(site.archive().get()).head());
                if (!said) {
                    out.println("Waiting until the nodes have archived " + now + " ...");
                    said = true;
                }
            }
            // A single node is never behind another one, whatever its clock says.
            if (heads.stream().anyMatch(head -> head.time() >= micros) || (site.members() == 1 && ends.size() > 2)) {
                return;
            }
            if (heads.isEmpty() || System.nanoTime() - deadline > 0) {
                throw new IOException("the journal in " + folders(site) + " has not reached " + now
                        + ", so it may be missing commands. Check that the exchange is running and archiving,"
                        + " and that the clocks agree. If the exchange has stopped, use --wait=0s");
            }
            new SleepingMillisIdleStrategy(PAUSE_MILLIS).idle();
        }
    }

    /** Returns what the archive and the nodes of a site have now. */
    static List<ArchiveContents> of(Site site) throws IOException {
        List<ArchiveContents> journals = new ArrayList<>();
        if (site.archive().filter(ArchiveContents::exists).isPresent()) {
            journals.add(ArchiveContents.read(site.archive().get()));
        }
        List<Path> running = running(site);
        for (Path node : running) {
            journals.add(ArchiveContents.read(node));
        }
        if (running.isEmpty()) {
            newestOfStopped(site).ifPresent(journals::add);
        }
        return journals;
    }

    /**
     * A former leader can have commands that were never committed. The node with the latest message has none of those.
     */
    private static Optional<ArchiveContents> newestOfStopped(Site site) throws IOException {
        List<ArchiveContents> journals = new ArrayList<>();
        for (Path node : site.nodes().stream().filter(ArchiveContents::isNode).toList()) {
            journals.add(read(node));
        }
        return journals.stream()
                .max(Comparator.comparingLong(
                                (ArchiveContents journal) -> journal.head().time())
                        .thenComparingLong(journal -> journal.head().end()));
    }

    private static boolean hasStopped(Site site) throws IOException {
        return running(site).isEmpty()
                && site.nodes().stream().filter(ArchiveContents::isNode).count() == site.members();
    }

    private static List<Path> running(Site site) throws IOException {
        List<Path> running = new ArrayList<>();
        for (Path node : site.nodes()) {
            if (ArchiveContents.isNode(node) && FolderLock.isHeld(node)) {
                running.add(node);
            }
        }
        return running;
    }
}
