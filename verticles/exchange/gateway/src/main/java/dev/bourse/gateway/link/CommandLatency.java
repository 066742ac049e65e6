package dev.bourse.gateway.link;

import dev.bourse.exchange.client.ExchangeAnswer;
import dev.bourse.platform.telemetry.Hop;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;

/** Divides the time from a command to its answer into hops, by the leader's times in the answer. Thread-safe. */
public final class CommandLatency {
    private final Clock clock;
    private final Hop toSequencer;
    private final Hop back;
    private final Hop total;

    public CommandLatency(Clock clock, Telemetry telemetry) {
        this.clock = clock;
        toSequencer = telemetry.hop("gateway-sequencer");
        back = telemetry.hop("answer");
        total = telemetry.hop("exchange.command");
    }

    /** @param nanos the time since the command was sent */
    void answered(long nanos, ExchangeAnswer answer) {
        long now = clock.nanos();
        long output = answer.firstOutput() + answer.outputs() - 1;
        if (answer.loggedMicros() > 0) {
            toSequencer.record(answer.loggedMicros() * 1_000 - (now - nanos), 1, Hop.NO_PARTITION, output);
        }
        if (answer.sentMicros() != 0) {
            // The difference of the low bits is right even if they have overflowed in between.
            int micros = (int) (now / 1_000) - answer.sentMicros();
            back.record(micros * 1_000L, 1, Hop.NO_PARTITION, output);
        }
        total.record(nanos, 1, Hop.NO_PARTITION, output);
    }
}
