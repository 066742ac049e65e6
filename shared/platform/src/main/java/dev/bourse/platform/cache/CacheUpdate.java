package dev.bourse.platform.cache;

import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * One write of a partition's changes. {@code update.lua} applies it as a whole, and only if the copy in Redis has the
 * expected position. Used by one thread.
 */
public final class CacheUpdate {
    private static final String SCRIPT = script();
    private static final byte ARRAY_32 = (byte) 0xdd;
    private static final byte STRING_32 = (byte) 0xdb;
    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    private final List<String> messages = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();
    private final List<Value> values = new ArrayList<>();

    private record Value(String symbol, String document, List<String> fields) {}

    /** An update without values. */
    public CacheUpdate() {}

    /**
     * Replaces the hash {@code KIND:SYMBOL}.
     *
     * @param fields names and values in turn
     * @param document added to the list {@code KINDs:SYMBOL} of recent values, unless it is the newest one already. An
     *     empty text deletes the list
     */
    public void put(String symbol, List<String> fields, String document) {
        values.add(new Value(symbol, document, fields));
    }

    /** Keeps the hash of an instrument that has no new value. Without this, an update of all values deletes it. */
    public void keep(String symbol) {
        kept.add(symbol);
    }

    /** Publishes a message after the values are written. */
    public void publish(String message) {
        messages.add(message);
    }

    int size() {
        return values.size();
    }

    /**
     * The command. It returns the position after it, which differs from the expected one if nothing was written.
     *
     * @param expected the position in Redis before the update
     * @param all whether the update has all values, so that the hashes of other instruments are deleted
     */
    Request request(String kind, int partition, String expected, CachePosition position, boolean all, int recent) {
        String key = "cache:" + kind + ":" + partition;
        Request request = Request.cmd(Command.EVAL)
                .arg(SCRIPT)
                .arg(2)
                .arg(key)
                .arg(key + ":symbols")
                .arg(expected)
                .arg(position.toString())
                .arg(kind)
                .arg(recent)
                .arg(all ? "all" : "changes");
        request.arg(messages.size());
        messages.forEach(request::arg);
        request.arg(kept.size());
        kept.forEach(request::arg);
        values.forEach(value -> request.arg(value.symbol).arg(value.document).arg(pack(value.fields)));
        return request;
    }

    /** A MessagePack array of strings. As separate arguments, the fields took half of a write's CPU time in Redis. */
    private static byte[] pack(List<String> fields) {
        byte[][] strings = new byte[fields.size()][];
        int length = HEADER_BYTES;
        for (int index = 0; index < strings.length; index++) {
            strings[index] = fields.get(index).getBytes(StandardCharsets.UTF_8);
            length += HEADER_BYTES + strings[index].length;
        }
        ByteBuffer packed = ByteBuffer.allocate(length).put(ARRAY_32).putInt(strings.length);
        for (byte[] string : strings) {
            packed.put(STRING_32).putInt(string.length).put(string);
        }
        return packed.array();
    }

    /** The messages, and the symbol, the document and the fields of each value. */
    @Override
    public String toString() {
        return messages + " " + values;
    }

    private static String script() {
        try (InputStream in = Objects.requireNonNull(CacheUpdate.class.getResourceAsStream("update.lua"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
