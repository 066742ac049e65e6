package dev.bourse.exchange.sequencer;

import java.util.ArrayDeque;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps a follower whose build differs from the leader's from publishing outputs that the leader never produced. Its
 * outputs wait until the journal has verified them, which takes a second at most. The same build needs no such check,
 * so outside of an upgrade nothing waits. Used by the service's thread only.
 */
final class HeldOutputs implements OutputSink {
    private final OutputSink sink;
    private final ArrayDeque<Batch> held = new ArrayDeque<>();
    private boolean trusted;
    private long verified;

    private record Batch(long first, int outputs, DirectBuffer bytes) {}

    /** @param verified the last output that needs no verification */
    HeldOutputs(OutputSink sink, long verified) {
        this.sink = sink;
        this.verified = Math.max(verified, sink.recordedBefore());
    }

    /**
     * Sets the last output that agrees with the journal, and whether later outputs may be released before they are
     * verified.
     */
    void verified(long number, boolean trustLater) {
        verified = Math.max(verified, number);
        trusted = trustLater;
        release(trusted ? Long.MAX_VALUE : verified);
    }

    @Override
    public void onOutputs(long first, int outputs, DirectBuffer buffer, int length) {
        if (trusted || (held.isEmpty() && first + outputs - 1 <= verified)) {
            sink.onOutputs(first, outputs, buffer, length);
        } else {
            byte[] copy = new byte[length];
            buffer.getBytes(0, copy);
            held.add(new Batch(first, outputs, new UnsafeBuffer(copy)));
        }
    }

    @Override
    public long recorded() {
        return sink.recorded();
    }

    @Override
    public long recordedBefore() {
        return sink.recordedBefore();
    }

    /** Returns whether outputs are waiting to be verified. */
    boolean isHolding() {
        return !held.isEmpty();
    }

    /** Outputs before a snapshot cannot be created again, so they cannot wait. */
    @Override
    public void settle() {
        release(Long.MAX_VALUE);
        sink.settle();
    }

    @Override
    public void close() {
        sink.close();
    }

    private void release(long upTo) {
        while (!held.isEmpty() && held.getFirst().first() + held.getFirst().outputs() - 1 <= upTo) {
            Batch batch = held.removeFirst();
            sink.onOutputs(
                    batch.first(), batch.outputs(), batch.bytes(), batch.bytes().capacity());
        }
    }
}
