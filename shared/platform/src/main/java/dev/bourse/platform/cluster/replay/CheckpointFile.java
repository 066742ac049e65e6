package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.file.RecordFile;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads and writes the file with the checkpoints of one partition. Methods block. */
public final class CheckpointFile {
    private CheckpointFile() {}

    /** The checkpoints in a file, which accept any writer. There are none if the file is new. */
    public static Checkpoints read(Path path) throws IOException {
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

    /** Durably replaces the checkpoints in a file. */
    public static void write(Path path, Checkpoints checkpoints) throws IOException {
        RecordFile.create(
                        path,
                        checkpoints.newestFirst().stream()
                                .map(CheckpointFile::recordOf)
                                .toList())
                .close();
    }

    /** Durably does what {@link Checkpoints#add} does, without loading the earlier checkpoints. */
    static void add(Path path, Checkpoint added, long safe) throws IOException {
        long limit = Math.min(safe, added.sequence() - 1);
        RecordFile.rewrite(
                path,
                earlier -> Stream.concat(
                                Stream.of(ByteBuffer.wrap(recordOf(added))),
                                earlier.stream()
                                        .filter(record -> record.getLong(0) <= limit)
                                        .limit(1))
                        .toList());
    }

    private static byte[] recordOf(Checkpoint checkpoint) {
        return ByteBuffer.allocate(Long.BYTES + checkpoint.bytes().length)
                .putLong(checkpoint.sequence())
                .put(checkpoint.bytes())
                .array();
    }
}
