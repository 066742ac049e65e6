package dev.bourse.shared.cluster;

import dev.bourse.shared.file.RecordFile;
import dev.bourse.shared.log.Checkpoint;
import dev.bourse.shared.log.Checkpoints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads and writes the file with the checkpoints of one partition. Methods block. */
final class CheckpointFile {
    private CheckpointFile() {}

    /** The checkpoints in a file, which accept any writer. There are none if the file is new. */
    static Checkpoints read(Path path) throws IOException {
        List<Checkpoint> found = new ArrayList<>();
        RecordFile.open(path, record -> {
                    long sequence = record.getLong();
                    byte[] bytes = new byte[record.remaining()];
                    record.get(bytes);
                    found.add(new Checkpoint(sequence, bytes));
                })
                .close();
        return new Checkpoints(0, found);
    }

    /** Replaces the file in one step. */
    static void write(Path path, Checkpoints checkpoints) throws IOException {
        RecordFile.create(
                        path,
                        checkpoints.newestFirst().stream()
                                .map(checkpoint -> ByteBuffer.allocate(Long.BYTES + checkpoint.bytes().length)
                                        .putLong(checkpoint.sequence())
                                        .put(checkpoint.bytes())
                                        .array())
                                .toList())
                .close();
    }
}
