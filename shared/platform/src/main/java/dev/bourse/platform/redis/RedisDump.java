package dev.bourse.platform.redis;

import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A dump of the permanent data of Redis in a folder: the configuration with its history, the engines, and audit entries
 * on their way to PostgreSQL. A file has the commands that create its keys, in the protocol of Redis, so it suits any
 * version and Valkey. Methods block, and are for the main thread of a command.
 */
public final class RedisDump implements AutoCloseable {
    /** Keys that are not dumped, because the processes write them again by themselves. */
    private static final Pattern PASSING = Pattern.compile(
            "(state|states|signal|signals|cache|survey|configuration:reviews|engines:copies):.*"
                    + "|configuration:refilled|audit:reader|engines:status|exchange:instruments",
            Pattern.DOTALL);

    /** A payload is large and never changes, so it has a file of its own. All other keys are read at one moment. */
    private static final String PAYLOAD = "engine:";

    private static final String ENDING = ".resp";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration CONNECT = Duration.ofSeconds(30);
    private static final int BATCH = 1_000;

    private final Vertx vertx = Vertx.vertx();
    private final RedisLink redis;

    /** Connects in the background. */
    public RedisDump(RedisAddress address) {
        redis = RedisLink.open(vertx, address, TIMEOUT, connection -> Future.succeededFuture());
    }

    /** Returns the keys that a dump would have. */
    public SortedSet<String> keys() {
        await(redis.connected(CONNECT));
        SortedSet<String> keys = new TreeSet<>();
        String cursor = "0";
        do {
            Response page =
                    Objects.requireNonNull(await(redis.send(Request.cmd(Command.SCAN, cursor, "COUNT", BATCH))));
            cursor = page.get(0).toString();
            page.get(1).forEach(key -> keys.add(key.toString()));
        } while (!cursor.equals("0"));
        keys.removeIf(PASSING.asMatchPredicate());
        return keys;
    }

    /** Writes the keys into a new folder, and returns their number. */
    public int write(Path folder) throws IOException {
        PrivateFiles.folder(folder);
        List<String> small =
                keys().stream().filter(key -> !key.startsWith(PAYLOAD)).toList();
        write(small, folder.resolve("keys" + ENDING));
        // A payload is stored before its engine, so listing payloads last finds one for every dumped engine.
        List<String> payloads =
                keys().stream().filter(key -> key.startsWith(PAYLOAD)).toList();
        for (String key : payloads) {
            write(List.of(key), folder.resolve(URLEncoder.encode(key, StandardCharsets.UTF_8) + ENDING));
        }
        return check(folder);
    }

    private void write(List<String> keys, Path file) throws IOException {
        List<String> types = new ArrayList<>();
        List<Request> reads = new ArrayList<>(List.of(Request.cmd(Command.MULTI)));
        for (String key : keys) {
            types.add(String.valueOf(await(redis.send(Request.cmd(Command.TYPE, key)))));
            reads.addAll(reads(key, types.getLast()));
        }
        reads.add(Request.cmd(Command.EXEC));
        Response values = await(redis.batch(reads)).getLast();
        try (FileChannel channel = PrivateFiles.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel))) {
            for (int i = 0, at = 0;
                    i < keys.size();
                    at += reads(keys.get(i), types.get(i)).size(), i++) {
                for (List<byte[]> command : writes(keys.get(i), types.get(i), values, at)) {
                    write(command, out);
                }
            }
        }
    }

    private static List<Request> reads(String key, String type) throws IOException {
        return switch (type) {
            case "none" -> List.of();
            case "string" -> List.of(Request.cmd(Command.GET, key));
            case "hash" -> List.of(Request.cmd(Command.HKEYS, key), Request.cmd(Command.HVALS, key));
            case "list" -> List.of(Request.cmd(Command.LRANGE, key, 0, -1));
            case "set" -> List.of(Request.cmd(Command.SMEMBERS, key));
            case "stream" -> List.of(Request.cmd(Command.XRANGE, key, "-", "+"));
            default ->
                throw new IOException("the key '" + key + "' in Redis has the type " + type
                        + ", which Bourse does not use. Give Bourse a dedicated server, or use --skip=redis");
        };
    }

    private static List<List<byte[]>> writes(String key, String type, Response values, int at) {
        List<List<byte[]>> commands = new ArrayList<>();
        Response value = type.equals("none") ? null : values.get(at);
        if (value != null && type.equals("string")) {
            commands.add(command("SET", key, Stream.of(value)));
        } else if (value != null) {
            for (int i = 0; i < value.size(); i++) {
                Response item = value.get(i);
                commands.add(
                        switch (type) {
                            case "hash" ->
                                command(
                                        "HSET",
                                        key,
                                        Stream.of(item, values.get(at + 1).get(i)));
                            case "stream" ->
                                command("XADD", key, Stream.concat(Stream.of(item.get(0)), item.get(1).stream()));
                            default -> command(type.equals("list") ? "RPUSH" : "SADD", key, Stream.of(item));
                        });
            }
        }
        return commands;
    }

    private static List<byte[]> command(String name, String key, Stream<Response> arguments) {
        return Stream.concat(
                        Stream.of(name, key).map(word -> word.getBytes(StandardCharsets.UTF_8)),
                        arguments.map(Response::toBytes))
                .toList();
    }

    private static void write(List<byte[]> command, OutputStream out) throws IOException {
        out.write(("*" + command.size() + "\r\n").getBytes(StandardCharsets.US_ASCII));
        for (byte[] word : command) {
            out.write(("$" + word.length + "\r\n").getBytes(StandardCharsets.US_ASCII));
            out.write(word);
            out.write(new byte[] {'\r', '\n'});
        }
    }

    /** Reads a dump without a server, and returns the number of its keys. */
    public static int check(Path folder) throws IOException {
        Set<String> keys = new HashSet<>();
        for (Path file : files(folder)) {
            commands(file).forEach(command -> keys.add(new String(command.get(1), StandardCharsets.UTF_8)));
        }
        return keys.size();
    }

    /**
     * Creates the keys of a dump, the payloads first. The server must have none of them. The restored data replaces the
     * local copies of all processes.
     */
    public void load(Path folder) throws IOException {
        await(redis.connected(CONNECT));
        for (Path file : files(folder)) {
            List<Request> requests = new ArrayList<>();
            for (List<byte[]> command : commands(file)) {
                Request request =
                        Request.cmd(Command.create(new String(command.getFirst(), StandardCharsets.US_ASCII)));
                command.stream().skip(1).forEach(request::arg);
                requests.add(request);
            }
            for (int from = 0; from < requests.size(); from += BATCH) {
                await(redis.batch(requests.subList(from, Math.min(requests.size(), from + BATCH))));
            }
        }
        for (DurableHash hash : DurableHash.values()) {
            await(hash.markRestored(redis, Clock.SYSTEM.millis()));
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(ENDING))
                    .sorted()
                    .toList();
        }
    }

    private static List<List<byte[]>> commands(Path file) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file));
        List<List<byte[]>> commands = new ArrayList<>();
        try {
            while (in.hasRemaining()) {
                List<byte[]> command = new ArrayList<>();
                for (int words = number(in, '*'); words > 0; words--) {
                    int length = number(in, '$');
                    command.add(Arrays.copyOfRange(in.array(), in.position(), in.position() + length));
                    in.position(in.position() + length + 2);
                }
                commands.add(command);
            }
        } catch (BufferUnderflowException | IllegalArgumentException damaged) {
            throw new IOException(file + " is damaged at byte " + in.position(), damaged);
        }
        return commands;
    }

    private static int number(ByteBuffer in, char mark) {
        StringBuilder digits = new StringBuilder();
        for (byte next = in.get(); next != '\n'; next = in.get()) {
            digits.append((char) next);
        }
        int number = digits.indexOf(String.valueOf(mark)) == 0
                ? Integer.parseInt(digits.substring(1).strip())
                : -1;
        if (number < 0 || number > in.remaining()) {
            throw new IllegalArgumentException("a length is expected");
        }
        return number;
    }

    private static <T extends @Nullable Object> T await(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }

    @Override
    public void close() {
        await(redis.close().eventually(vertx::close));
    }
}
