package dev.bourse.platform.cache;

import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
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

    private final List<String> messages = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();
    private final List<String> values = new ArrayList<>();
    private int size;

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
        values.add(symbol);
        values.add(document);
        values.add(String.valueOf(fields.size()));
        values.addAll(fields);
        size++;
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
        return size;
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
        values.forEach(request::arg);
        return request;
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
