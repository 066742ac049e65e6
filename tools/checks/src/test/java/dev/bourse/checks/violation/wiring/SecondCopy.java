package dev.bourse.checks.violation.wiring;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Builds mechanisms again that exist already. */
final class SecondCopy {
    List<Object> all(FileChannel lock, Path part, Path file, long price) throws IOException {
        return List.of(
                lock.tryLock(),
                Files.move(part, file),
                Math.multiplyHigh(price, price),
                Vertx.vertx().createHttpServer());
    }
}
