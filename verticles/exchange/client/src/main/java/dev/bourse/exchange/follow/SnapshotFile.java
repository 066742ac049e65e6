package dev.bourse.exchange.follow;

import dev.bourse.exchange.output.LastOutput;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.market.snapshot.SnapshotException;
import dev.bourse.platform.file.AtomicFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.DirectBuffer;

/**
 * A snapshot of a model in a file, in the format of {@link SnapshotWriter}. The head is followed by the model's data.
 *
 * @param path the file
 * @param head describes the model
 */
record SnapshotFile(Path path, Head head) {
    private static final int BUFFER = 1 << 17;

    /**
     * The beginning of the file.
     *
     * @param kind the model's name
     * @param version version of the last output, so that the previous build can load the file until the exchange
     *     switches versions
     * @param number number of the last output in the model
     * @param checksum checksum of that output's bytes
     * @param timelines the exchange's timelines up to that output
     */
    record Head(String kind, int version, long number, long checksum, Timelines timelines) {
        static Head read(SnapshotReader reader, Path path) {
            reader.version(path.toString(), 0);
            return reader.value("head", Head.class, null);
        }
    }

    /**
     * Opens a file and reads its head.
     *
     * @throws SnapshotException if the file is not a snapshot of this kind
     * @throws dev.bourse.market.snapshot.VersionException if this build does not load its version
     */
    static SnapshotFile open(Path path, String kind) {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(path), BUFFER)) {
            Head head = Head.read(new SnapshotReader((into, length) -> fill(in, into, length)), path);
            if (!head.kind().equals(kind)) {
                throw new SnapshotException("it is a snapshot of model " + head.kind() + ", not of " + kind);
            }
            return new SnapshotFile(path, head);
        } catch (IOException unreadable) {
            throw new SnapshotException("cannot read the file: " + unreadable);
        }
    }

    /** Returns whether this output is the last output in the model. It must have the same number. */
    boolean follows(DirectBuffer buffer, int offset, int length) {
        return LastOutput.checksum(buffer, offset, length) == head.checksum();
    }

    /**
     * Reads the model's data.
     *
     * @throws SnapshotException if the file is damaged or truncated
     */
    void load(ExchangeModel fresh) {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(path), BUFFER)) {
            SnapshotReader reader = new SnapshotReader((into, length) -> fill(in, into, length));
            Head.read(reader, path);
            fresh.transfer(reader);
            reader.finish();
        } catch (IOException unreadable) {
            throw new SnapshotException("cannot read the file: " + unreadable);
        }
    }

    /** Writes a file atomically. It is complete or does not exist, even after a power failure. */
    static void write(Path path, SnapshotBuffer bytes) throws IOException {
        Path unfinished = path.resolveSibling(path.getFileName() + ".unfinished");
        try (OutputStream out = Files.newOutputStream(unfinished)) {
            for (byte[] block : bytes.blocks()) {
                out.write(block);
            }
        }
        AtomicFiles.renameDurably(unfinished, path);
    }

    private static int fill(InputStream in, byte[] into, int length) {
        try {
            return in.readNBytes(into, 0, length);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
