package dev.bourse.bench.gateway;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The minimum work of a durable server. It sends each answer from its event loop once a record is on the disk. Records
 * that arrive during a write share the next write.
 */
final class ForcedFile implements Executor {

    private static final int RECORD_BYTES = 192;

    /** The file is sparse, like a segment of the journal. */
    private static final long LENGTH = 1L << 30;

    private final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();

    ForcedFile(Path path) {
        Thread.ofPlatform().daemon().name("forces a file").start(() -> write(path));
    }

    @Override
    public void execute(Runnable answer) {
        Context context = Vertx.currentContext();
        waiting.add(() -> context.runOnContext(forced -> answer.run()));
    }

    private void write(Path path) {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(LENGTH);
            while (true) {
                List<Runnable> answers = new ArrayList<>(List.of(waiting.take()));
                waiting.drainTo(answers);
                file.write(new byte[RECORD_BYTES * answers.size()]);
                file.getChannel().force(false);
                answers.forEach(Runnable::run);
            }
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }
}
