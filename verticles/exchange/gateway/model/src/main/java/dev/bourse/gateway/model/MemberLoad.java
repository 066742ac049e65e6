package dev.bourse.gateway.model;

import dev.bourse.exchange.session.Messages;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.IntHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Adds members to a member model while it keeps applying outputs. The members' outputs are buffered from the start of
 * the load. Once their {@link MemberState} has arrived, it is installed in small steps, followed by the buffered
 * outputs that it lacks. Not thread-safe.
 */
public final class MemberLoad implements AutoCloseable {
    private static final int MAX_BUFFERED_BYTES = 64 << 20;

    private final ReadModel model;
    private final long from;
    private final IntHashSet members = new IntHashSet();
    private final ExpandableArrayBuffer buffered = new ExpandableArrayBuffer();
    private @Nullable MemberState state;
    private int replayed;
    private int end;
    private int arrived;
    private boolean stale;
    private boolean closed;

    MemberLoad(ReadModel model, Collection<Integer> wanted) {
        this.model = model;
        from = model.applied;
        members.addAll(wanted);
    }

    /** The output that the state must include. */
    public long from() {
        return from;
    }

    /** Takes the result of {@link MemberState#save}. Returns the output that the model needs before {@link #step}. */
    public long receive(byte[] saved) {
        state = new MemberState(model, saved);
        members.clear();
        members.addAll(state.head.members());
        return state.head.sequence();
    }

    /**
     * Installs up to a number of orders or outputs.
     *
     * @return true if the load has ended. The members are then tracked, unless they have to be loaded again
     * @throws IllegalStateException if the state does not belong to this model's outputs
     */
    public boolean step(int budget) {
        MemberState received = Objects.requireNonNull(state);
        long sequence = received.head.sequence();
        if (sequence < from
                || sequence > model.applied
                || !received.head.timelines().equals(model.timelines)) {
            throw new IllegalStateException("the members' state is from output " + sequence + " of "
                    + received.head.timelines().describe() + ", expected " + from + " to " + model.applied + " of "
                    + model.timelines.describe());
        }
        if (stale) {
            close();
        }
        // Outputs that arrived since the last step are extra, so that the replay outruns a busy member.
        int work = budget + (replayed == 0 ? 0 : arrived);
        arrived = 0;
        for (int done = 0; done < work && !closed; done++) {
            if (!received.loadNext() && !replayNext(sequence)) {
                closed = true;
                model.members().onLoaded(received.head.members());
            }
        }
        return closed;
    }

    /** Rolls back a load that has not ended. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            if (state != null) {
                state.head.members().forEach(model.members()::drop);
            }
            model.members().onLoaded(List.of());
        }
    }

    boolean covers(int account) {
        return account >= 0 && members.contains(model.holderOf(account));
    }

    /** Discards the load. After a tick size change, for example, its prices would be in the wrong ticks. */
    void invalidate() {
        stale = true;
    }

    void buffer(DirectBuffer output, int offset, int length) {
        stale |= end > MAX_BUFFERED_BYTES;
        if (!stale) {
            buffered.putBytes(end, output, offset, length);
            end += length;
            arrived++;
        }
    }

    private boolean replayNext(long after) {
        if (replayed == end) {
            return false;
        }
        if (Messages.numberOfOutput(buffered, replayed) > after
                && covers(model.members().accountOf(buffered, replayed))) {
            model.applySkipped(buffered, replayed);
        }
        replayed += Messages.lengthAt(buffered, replayed, end);
        return true;
    }
}
