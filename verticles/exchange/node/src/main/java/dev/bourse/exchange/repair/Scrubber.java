package dev.bourse.exchange.repair;

import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.archive.Damage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads all recordings of a running node in small steps, so that damage is found while other nodes still have the
 * original. Not thread-safe.
 */
final class Scrubber {
    private final NodeFolder folder;
    private final Deque<CatalogEntry> left = new ArrayDeque<>();
    private @Nullable Frames frames;
    /** Bytes that may be read. A step reads whole chunks, so this can be negative. */
    private long credit;

    Scrubber(NodeFolder folder) {
        this.folder = folder;
    }

    /** Begins a pass over these recordings, or ends the pass if there are none. */
    void begin(List<CatalogEntry> recordings) {
        left.clear();
        left.addAll(recordings);
        frames = null;
    }

    boolean isDone() {
        return left.isEmpty();
    }

    /**
     * Reads on, and returns how many bytes it has read. It reports the first damage of each file. That may also be a
     * file that the node has deleted since the pass began.
     */
    long step(long bytes, Consumer<Damage> found) throws IOException {
        credit = Math.min(credit, 0) + bytes;
        long before = credit;
        while (credit > 0 && !left.isEmpty()) {
            CatalogEntry recording = left.getFirst();
            Frames reading = frames == null ? new Frames(folder, recording, recording.start()) : frames;
            frames = reading;
            if (reading.position() >= recording.stop()) {
                left.removeFirst();
                frames = null;
                continue;
            }
            try {
                credit -= reading.read(recording.stop()).limit();
            } catch (Damage damage) {
                found.accept(damage);
                frames = new Frames(folder, recording, recording.nextSegment(damage.position()));
            }
        }
        return before - credit;
    }
}
