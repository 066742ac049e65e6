package dev.bourse.exchange.archive;

import dev.bourse.exchange.state.Timelines;
import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.CheckedText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Identifies the journal in a set of files, and how far it is committed. A node keeps it in the file {@code head} of
 * its directory, and an archive in its index. Immutable.
 *
 * @param timelines the history up to the end
 * @param forks where restores have cut the journal, oldest first.
 * @param end position after the last committed message
 * @param time time of the log at the end, in microseconds
 */
public record JournalHead(Timelines timelines, List<Fork> forks, long end, long time) {
    /** The head of a journal without messages. */
    public static final JournalHead NONE = new JournalHead(Timelines.NONE, List.of(), 0, 0);

    private static final String FILE = "head";
    /**
     * The file with the head that a restore or a copy has written. It preserves the forks if a power failure corrupts
     * the file {@code head}.
     */
    private static final String RESTORED = "head-restored";

    private static final String KIND = "bourse-head";

    /** Copies the list. */
    public JournalHead {
        forks = List.copyOf(forks);
    }

    /** The position from which the journal belongs to a timeline. */
    public record Fork(int timeline, long position) {}

    /** Reads the head of a node's directory, or returns {@link #NONE} if it has no intact one. Blocks. */
    public static JournalHead ofNode(Path directory) {
        for (String name : List.of(FILE, RESTORED)) {
            try {
                return of(CheckedText.read(directory.resolve(name), KIND));
            } catch (IOException missingOrTorn) {
                // The node stores a new one as soon as it applies its journal.
            }
        }
        return NONE;
    }

    static JournalHead of(CheckedText text) throws IOException {
        List<Fork> forks = text.all("fork").stream()
                .map(line -> line.split(" ", -1))
                .map(words -> new Fork(Integer.parseInt(words[0]), Long.parseLong(words[1])))
                .toList();
        return new JournalHead(Timelines.parse(text.text("timelines")), forks, text.number("end"), text.number("time"));
    }

    /** Replaces the head of a node's directory. A running node does so often, so this does not wait for the disk. */
    public void store(Path directory) throws IOException {
        Path part = directory.resolve(FILE + ".part");
        try (FileChannel file = Destination.create(part)) {
            content().writeTo(file);
        }
        AtomicFiles.rename(part, directory.resolve(FILE));
    }

    /**
     * Stores this head in a directory that is being filled with its journal, to record the forks. Waits for the disk.
     */
    public void storeOrigin(Path directory) throws IOException {
        new Destination.Folder(directory).store(RESTORED, content());
    }

    /**
     * Replaces the head of one directory by the one that {@link #storeOrigin} has stored in another, if there is one.
     */
    public static void moveOrigin(Path from, Path to) throws IOException {
        if (Files.exists(from.resolve(RESTORED))) {
            Files.deleteIfExists(to.resolve(FILE));
            AtomicFiles.renameDurably(from.resolve(RESTORED), to.resolve(RESTORED));
        }
    }

    /** Returns the form in which a node tells its head to the others. */
    public String text() {
        return String.join("\n", lines());
    }

    /** Reads the result of {@link #text}. */
    public static JournalHead parse(String text) throws IOException {
        return of(new CheckedText("the head of another node", text.lines().toList()));
    }

    private Destination.Content content() {
        return Destination.text(CheckedText.of(KIND, lines()));
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of("timelines " + timelines.text(), "end " + end, "time " + time));
        forks.forEach(fork -> lines.add("fork " + fork.timeline() + " " + fork.position()));
        return lines;
    }

    /** Returns the number of the timeline that further messages belong to, even if it has not begun yet. */
    public int timeline() {
        return Math.max(
                timelines.current().number(),
                forks.isEmpty() ? 1 : forks.getLast().timeline());
    }

    /** Returns the head of the same journal at another position. */
    public JournalHead at(Timelines history, long position, long micros) {
        return new JournalHead(history, forks, position, micros);
    }

    /** Returns whether both are heads of the same exchange, as far as they know. */
    public boolean isOfSameExchange(JournalHead other) {
        long exchange = timelines.exchange();
        return exchange == 0 || other.timelines.exchange() == 0 || exchange == other.timelines.exchange();
    }

    /** Returns whether both belong to the same exchange and come from the same restore, or from none. */
    public boolean hasSameOrigin(JournalHead other) {
        return isOfSameExchange(other) && origin() == other.origin();
    }

    /** Returns a number for the last restore and its point, or 0 if there was none. */
    public long origin() {
        return forks.isEmpty()
                ? 0
                : forks.getLast().position() * 512 + forks.getLast().timeline();
    }

    /** Returns "exchange 3f2a..., never restored" or the like, for messages. */
    public String describeOrigin() {
        return "exchange " + Timelines.name(timelines.exchange())
                + (forks.isEmpty()
                        ? ", never restored"
                        : ", restored to timeline " + forks.getLast().timeline() + " at position "
                                + forks.getLast().position());
    }

    /**
     * Returns whether one journal is a prefix of the other. Equal timeline numbers are not enough, because two restores
     * can choose the same number.
     */
    public boolean isOnSameTimeline(JournalHead other) {
        boolean bothBegan = hasBegun() && other.hasBegun();
        boolean bothKnow = forks.isEmpty() == other.forks.isEmpty();
        return timeline() == other.timeline()
                && (bothBegan ? timelines.equals(other.timelines) : !bothKnow || forks.equals(other.forks));
    }

    /** Returns the position up to which this journal and one of another timeline surely have the same bytes. */
    long common(JournalHead other) {
        if (!knowsForks() || !other.knowsForks()) {
            return 0;
        }
        int same = 0;
        while (same < Math.min(forks.size(), other.forks.size())
                && forks.get(same).equals(other.forks.get(same))) {
            same++;
        }
        return Math.min(positionOfFork(same), other.positionOfFork(same));
    }

    private long positionOfFork(int index) {
        return index < forks.size() ? forks.get(index).position() : Long.MAX_VALUE;
    }

    private boolean knowsForks() {
        return forks.size() >= timelines.all().size() - 1;
    }

    private boolean hasBegun() {
        return timelines.current().number() == timeline();
    }
}
