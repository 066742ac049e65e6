package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.state.Timeline;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.CheckedText;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The note with which a restore tells a node to begin a new timeline. As leader, the node puts the number into the
 * first event of its term, so the timeline begins on all nodes before any command or timer. The note stays, and has no
 * effect once the journal has reached its number. Methods block.
 */
public final class NextTimeline {
    /** Name of the note in a node's folder. */
    public static final String FILE = "timeline";

    private NextTimeline() {}

    /**
     * Makes the next start of a stopped node begin a timeline.
     *
     * @param number the same for all nodes, and above that of every timeline that the exchange ever had, also on
     *     branches that an earlier restore has begun or abandoned
     */
    public static void mark(Path directory, int number) throws IOException {
        if (number < 2 || number > Timeline.MAX_NUMBER) {
            throw new IOException("the timeline is " + number + ", but must be from 2 to " + Timeline.MAX_NUMBER);
        }
        String text = CheckedText.of(FILE, List.of("number " + number));
        Path part = Files.writeString(directory.resolve(FILE + ".part"), text);
        AtomicFiles.renameDurably(part, directory.resolve(FILE));
    }

    /** As {@link #mark}, unless the folder asks for this timeline or a later one already. */
    public static void raise(Path directory, int number) throws IOException {
        if (number > 1 && number > of(directory)) {
            mark(PrivateFiles.folder(directory), number);
        }
    }

    /**
     * Returns the timeline that a node asks for, which is 1 if it was never restored.
     *
     * @throws StartFailure if the note is damaged
     */
    public static int of(Path directory) {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return 1;
        }
        try {
            return (int) CheckedText.read(file, FILE).number("number");
        } catch (IOException damaged) {
            throw new StartFailure(
                    damaged.getMessage() + ". If the node has run since its restore, delete the file. Otherwise restore"
                            + " the node again",
                    damaged);
        }
    }
}
