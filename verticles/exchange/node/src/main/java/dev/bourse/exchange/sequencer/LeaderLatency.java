package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.envelope.AnswerEncoder;
import dev.bourse.exchange.session.Messages;
import dev.bourse.platform.telemetry.Hop;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Measures the hops of commands in the leader. The core never sees these times. Used by the service's thread, and
 * allocates nothing for a command.
 */
final class LeaderLatency {
    private static final int LENGTH = Messages.HEADER + AnswerEncoder.lengthEncodingOffset();
    private static final int SENT = Messages.HEADER + AnswerEncoder.sentMicrosEncodingOffset();

    private static final long COMPARE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ExpandableArrayBuffer answers = new ExpandableArrayBuffer(1 << 15);
    private final Hop sequencer;
    private final Hop match;
    private long comparedAt = System.nanoTime() - COMPARE_NANOS;
    private long offsetNanos;

    LeaderLatency(Telemetry telemetry) {
        sequencer = telemetry.hop("sequencer");
        match = telemetry.hop("match");
    }

    /**
     * Returns the time of day from the clock that the other hops use. Agrona's clock is up to 1 ms off, which is more
     * than a hop takes.
     */
    long now() {
        long monotonic = System.nanoTime();
        if (monotonic - comparedAt >= COMPARE_NANOS) {
            comparedAt = monotonic;
            offsetNanos = Clock.SYSTEM.micros() * 1_000 - monotonic;
        }
        return monotonic + offsetNanos;
    }

    /** Records a batch, with its time in the log and the time at which the core began with it. */
    void applied(long loggedMicros, long beganNanos, int commands, long lastOutput) {
        long ended = now();
        sequencer.record(beganNanos - loggedMicros * 1_000, commands, Hop.NO_PARTITION, lastOutput);
        match.record(ended - beganNanos, commands, Hop.NO_PARTITION, lastOutput);
    }

    /** Returns a copy of the answers with the current time. The core's own bytes must stay equal on all nodes. */
    DirectBuffer stamped(DirectBuffer buffer, int length) {
        answers.putBytes(0, buffer, 0, length);
        int micros = (int) (now() / 1_000);
        int at = 0;
        while (at < length) {
            answers.putInt(at + SENT, micros, ByteOrder.LITTLE_ENDIAN);
            at += Messages.HEADER + AnswerEncoder.BLOCK_LENGTH + answers.getInt(at + LENGTH, ByteOrder.LITTLE_ENDIAN);
        }
        return answers;
    }
}
