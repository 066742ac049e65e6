package dev.bourse.admin.store.database;

import dev.bourse.admin.identity.SeenSignatures;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Tuple;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The signatures that gateways have accepted, until the requests are too old. The number in memory is limited. Runs on
 * the gateway's context.
 */
final class SharedSignatures implements SeenSignatures {
    private static final int BYTES = 16;
    private static final String INSERT = "INSERT INTO gateway.signatures (content, expires_millis) VALUES ($1, $2)";

    private final Tables tables;
    private final int capacity;
    private final WriteBehind<Accepted> accepted;
    /** The time until which each signature is stored. The first entries expire first. */
    private final Map<Signature, Long> seen = new LinkedHashMap<>();

    private record Signature(long high, long low) {}

    private record Accepted(Signature signature, long untilMillis) {}

    /** @param capacity maximum number of signatures */
    SharedSignatures(Tables tables, int capacity) {
        this.tables = tables;
        this.capacity = capacity;
        accepted = new WriteBehind<>("signatures", capacity, this::write);
    }

    @Override
    public boolean contains(long high, long low) {
        return seen.containsKey(new Signature(high, low));
    }

    @Override
    public void add(long high, long low, long untilMillis) {
        accepted.add(new Accepted(new Signature(high, low), untilMillis));
    }

    /** Takes the signatures of a gateway. */
    void onSignatures(byte[] signatures, long expiresMillis) {
        ByteBuffer all = ByteBuffer.wrap(signatures);
        while (all.remaining() >= BYTES) {
            seen.put(new Signature(all.getLong(), all.getLong()), expiresMillis);
        }
        Iterator<Long> oldest = seen.values().iterator();
        while (seen.size() > capacity) {
            oldest.next();
            oldest.remove();
        }
    }

    void expire(long nowMillis) {
        Iterator<Long> oldest = seen.values().iterator();
        while (oldest.hasNext() && oldest.next() < nowMillis) {
            oldest.remove();
        }
    }

    WriteBehind<?> writes() {
        return accepted;
    }

    private Future<?> write(List<Accepted> batch) {
        ByteBuffer bytes = ByteBuffer.allocate(batch.size() * BYTES);
        batch.forEach(each ->
                bytes.putLong(each.signature().high()).putLong(each.signature().low()));
        long until = batch.stream().mapToLong(Accepted::untilMillis).max().orElse(0);
        return tables.execute(INSERT, Tuple.of(Buffer.buffer(bytes.array()), until));
    }
}
