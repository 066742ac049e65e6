package dev.bourse.classification;

import dev.bourse.classification.partition.EngineVersion;
import dev.bourse.classification.registry.EngineRegistry;
import dev.bourse.classification.registry.PayloadFolder;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.servers.EmbeddedRedis;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** A registry of engines in a real Redis. */
final class TestRegistry implements AutoCloseable {
    private final Path folder;
    private final EmbeddedRedis server;
    private final EngineRegistry registry;

    TestRegistry(Vertx vertx, Path folder) {
        this.folder = folder;
        this.server = EmbeddedRedis.at(folder.resolve("redis"), FreePorts.tcp()).start();
        this.registry = new EngineRegistry(
                vertx,
                RedisLink.open(
                        vertx,
                        RedisAddress.parse(server.url()),
                        Duration.ofSeconds(20),
                        opened -> Future.succeededFuture()));
    }

    /** The address for a process of classification. */
    String url() {
        return server.url("classification");
    }

    EmbeddedRedis server() {
        return server;
    }

    /** Stores a version whose payload is this text. */
    void put(String engine, String text) throws IOException {
        put(engine, text, text.length());
    }

    /** Stores a version whose payload is this text with zeros after it. */
    void put(String engine, String text, long bytes) throws IOException {
        put(engine, text, bytes, List.of());
    }

    /** Stores a version that reads other instruments. */
    void put(String engine, String text, long bytes, List<String> market) throws IOException {
        Path file = folder.resolve("payload");
        byte[] start = text.getBytes(StandardCharsets.UTF_8);
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.write(start);
            out.setLength(bytes);
        }
        EngineVersion version =
                new EngineVersion(engine, text, PayloadFolder.sha256(file), bytes, List.of(), "", market, 0);
        registry.put(version, offset -> Future.succeededFuture(chunk(start, offset, bytes)), 0, false, stored -> {})
                .await();
    }

    private static Buffer chunk(byte[] start, long offset, long bytes) {
        int length = (int) Math.min(EngineRegistry.CHUNK_BYTES, bytes - offset);
        return Buffer.buffer(offset == 0 ? Arrays.copyOf(start, length) : new byte[length]);
    }

    void restartEmpty() throws IOException {
        server.kill();
        Files.move(folder.resolve("redis/data"), folder.resolve("lost"));
        server.start();
    }

    void resume(String engine) {
        registry.resume(engine, 1).await();
    }

    void remove(String engine) {
        registry.remove(engine).await();
    }

    /** What people see about the engine. */
    String report(String engine) {
        return registry.reports().await().getOrDefault(engine, "");
    }

    @Override
    public void close() {
        server.close();
    }
}
