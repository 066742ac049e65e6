package dev.bourse.fix.store;

import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.message.SessionCommands;
import dev.bourse.exchange.protocol.SessionChangedDecoder;
import dev.bourse.exchange.protocol.SessionResult;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.market.snapshot.ByteSnapshot;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.agrona.BitUtil;
import org.jspecify.annotations.Nullable;

/**
 * Writes the entries of one session to the log, as numbered parts. It does not wait for one entry before it sends the
 * next, and repeats the parts that no output confirms. Runs on the gateway's context.
 */
final class LogClaim implements SessionClaim {
    private static final String WHAT = "the entry of a FIX session";
    private static final int MAX_UNCONFIRMED_PARTS = 4 * SessionCommands.CONFIRMED_PARTS;
    /** If the exchange is slow, the changes gather in fewer entries. */
    private static final int MAX_UNSTORED_ENTRIES = 4;

    private static final int BYTES_A_CHECKPOINT = 1 << 18;
    private static final int BYTES_OF_QUIET_ENTRIES = 1 << 12;
    private static final long RESEND_MILLIS = 2_000;

    final long epoch;

    private final SessionLog log;
    private final String user;
    private final int session;
    private final SessionCommands commands;
    private final SentMessages sent = new SentMessages();
    private final List<byte[]> orders = new ArrayList<>();
    private final ArrayDeque<byte[]> unsent = new ArrayDeque<>();
    private final ArrayDeque<byte[]> unconfirmed = new ArrayDeque<>();
    private final ArrayDeque<SessionPosition> unstored = new ArrayDeque<>();
    private SessionPosition claimed;
    private @Nullable Member member;
    private long entryOutput;
    private int confirmedPart;
    private long progressMillis;
    private long checkpointBytes;
    private long laterBytes;
    private boolean changed;
    private boolean probing;
    private boolean released;

    /**
     * What the core keeps of an entry. A checkpoint is followed by its {@link SentMessages}.
     *
     * @param after its messages are published after this output. 0 if it has none
     */
    record Kept(SessionPosition position, boolean checkpoint, List<byte[]> orders, long after, long millis) {}

    LogClaim(SessionLog log, String user, SessionChangedDecoder result, byte[] kept) {
        this.log = log;
        this.user = user;
        session = result.sessionId();
        epoch = result.epoch();
        entryOutput = result.entryOutput();
        commands = new SessionCommands(session, epoch);
        claimed = SessionPosition.first(session);
        ByteBuffer entries = ByteBuffer.wrap(kept);
        while (entries.hasRemaining()) {
            byte[] entry = new byte[entries.getInt()];
            entries.get(entry).position(BitUtil.align(entries.position(), Long.BYTES));
            load(ByteSnapshot.loading(entry, ByteOrder.LITTLE_ENDIAN));
        }
    }

    private void load(ByteSnapshot snapshot) {
        snapshot.version(WHAT, 0);
        Kept entry = snapshot.value(WHAT, Kept.class, null);
        claimed = entry.position();
        orders.addAll(entry.orders());
        sent.follow(claimed);
        if (entry.checkpoint()) {
            sent.transfer(snapshot);
        } else if (entry.after() != 0) {
            sent.mark(claimed.nextSent(), entry.after(), entry.millis());
            sent.dropRecent();
        }
        count(entry, snapshot.size());
    }

    private void append(SessionPosition position, boolean checkpoint, List<byte[]> changes, byte[] messages) {
        ReadModel model = log.exchange.model();
        Kept entry =
                new Kept(position, checkpoint, changes, messages.length == 0 ? 0 : model.applied(), log.clock.millis());
        SentMessages.Batch batch = new SentMessages.Batch(position.resetEntry(), position.nextSent(), messages);
        sent.follow(position);
        if (entry.after() != 0) {
            sent.mark(position.nextSent(), entry.after(), entry.millis());
            sent.addRecent(batch);
        }
        ByteSnapshot snapshot = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
        snapshot.version(WHAT, model.version());
        snapshot.value(WHAT, entry);
        if (checkpoint) {
            sent.transfer(snapshot);
        }
        count(entry, snapshot.size());
        byte[] kept = ByteBuffer.allocate(Integer.BYTES + snapshot.size())
                .putInt(snapshot.size())
                .put(snapshot.toByteArray())
                .array();
        unsent.addAll(
                commands.write(batch.published(), kept, checkpoint, member == null ? 0 : member.requests().stream()));
        unstored.add(position);
        log.counts.commits().increment();
    }

    private void count(Kept entry, int bytes) {
        checkpointBytes = entry.checkpoint() ? bytes : checkpointBytes;
        laterBytes = entry.checkpoint() ? 0 : laterBytes + bytes;
    }

    /** Sends the pending parts. Returns false if the exchange cannot take all of them now. */
    boolean flush() {
        while (!released && unconfirmed.size() < MAX_UNCONFIRMED_PARTS) {
            if (!unsent.isEmpty()) {
                if (!offerParts()) {
                    return false;
                }
            } else if (member != null && changed && unstored.size() < MAX_UNSTORED_ENTRIES) {
                changed = false;
                SessionEntry entry = member.nextEntry();
                SessionPosition position = entry.position();
                append(
                        position,
                        position.checkpointEntry() == position.entry(),
                        List.of(entry.orders().getBytes()),
                        entry.messages().getBytes());
            } else {
                break;
            }
        }
        return true;
    }

    /** The last part is sent together with the requests' commands, which the exchange skips if it refuses that part. */
    private boolean offerParts() {
        int count = Math.clamp(unsent.size() - 1L, 1, ExchangeClient.MAX_TOGETHER);
        // A busy exchange has a reserve for cancels. The earlier parts can use it only if they are sent with the
        // cancels.
        return offerParts(count)
                || (count < unsent.size() && unsent.size() < ExchangeClient.MAX_TOGETHER && offerParts(unsent.size()));
    }

    private boolean offerParts(int count) {
        List<byte[]> parts = unsent.stream().limit(count).toList();
        boolean taken = (member != null && count == unsent.size())
                ? member.requests().sendBehind(parts, member.oldestMillis(), log.commands::offer)
                : log.commands.offer(parts);
        if (taken) {
            progressMillis = unconfirmed.isEmpty() ? log.clock.monotonicMillis() : progressMillis;
            parts.forEach(part -> unconfirmed.add(unsent.remove()));
        }
        return taken;
    }

    /** Repeats only the last part, to spare a slow exchange. If earlier parts were lost, the exchange reports a gap. */
    void passTime() {
        if (!unconfirmed.isEmpty()
                && log.clock.monotonicMillis() - progressMillis >= RESEND_MILLIS
                && log.commands.offer(List.of(unconfirmed.getLast()))) {
            progressMillis = log.clock.monotonicMillis();
            probing = true;
        }
    }

    void onResult(SessionChangedDecoder output) {
        SessionResult result = output.result();
        if (output.epoch() < epoch) {
            return;
        }
        if (output.epoch() > epoch || result == SessionResult.FENCED) {
            log.counts.fenced().increment();
            lose("another process has taken over the session");
        } else if (result == SessionResult.GAP && probing) {
            probing = false;
            unconfirmed.reversed().forEach(unsent::addFirst);
            unconfirmed.clear();
            log.flushSoon(this);
        } else if (result == SessionResult.FULL) {
            log.counts.failed().increment();
            lose("the user's sessions have exhausted their memory quota in the exchange");
        } else if (result == SessionResult.STORED || result == SessionResult.RECEIVED) {
            confirm(output.part());
            if (result == SessionResult.STORED) {
                entryOutput = output.entryOutput();
                SessionPosition stored = unstored.remove();
                Objects.requireNonNull(member).onStored(stored);
            }
        }
    }

    private void confirm(int part) {
        for (; confirmedPart != part; confirmedPart++) {
            (unconfirmed.isEmpty() ? unsent : unconfirmed).remove();
        }
        progressMillis = log.clock.monotonicMillis();
        if (changed || !unsent.isEmpty()) {
            log.flushSoon(this);
        }
    }

    void lose(String why) {
        Objects.requireNonNull(member).onLost(why);
    }

    @Override
    public SessionPosition position() {
        return claimed;
    }

    @Override
    public List<byte[]> orders() {
        return orders;
    }

    @Override
    public long entryOutput() {
        return entryOutput;
    }

    @Override
    public boolean needsCheckpoint() {
        return laterBytes > Math.max(BYTES_A_CHECKPOINT, checkpointBytes);
    }

    /**
     * A claim's first entry must be a real checkpoint, because the core accepts that even if the user's memory is used
     * up.
     */
    @Override
    public boolean mayExtendCheckpoint() {
        return confirmedPart != 0 && laterBytes < Math.max(BYTES_OF_QUIET_ENTRIES, checkpointBytes);
    }

    @Override
    public void store(Member writer) {
        if (member == null) {
            member = writer;
            log.addWriter(session, this);
        }
        changed = true;
        log.flushSoon(this);
    }

    @Override
    public void release(Member writer) {
        released = true;
        log.removeWriter(session, this);
        log.scans.cancel(id -> id == session);
    }

    @Override
    public Future<Boolean> messages(
            SessionPosition stored, int from, int next, Function<List<String>, Future<Void>> pages) {
        if (stored.resetEntry() != sent.resetEntry()) {
            return Future.succeededFuture(true);
        }
        sent.expire(log.clock.millis() - log.retention.toMillis());
        List<String> recent = sent.recent(from, next);
        int end = Math.min(next, sent.recentFrom());
        return log.scans
                .read(
                        new MessageScans.Wanted(user, session, stored.resetEntry(), from, end, entryOutput, pages),
                        sent.marks(from, end))
                .compose(complete -> pages.apply(recent).map(complete));
    }
}
