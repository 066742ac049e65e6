package dev.bourse.standalone.participants;

import dev.bourse.market.replay.MarketRecording;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.replay.ReplayFlow;
import dev.bourse.simulator.scenario.SyntheticCompanies;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A recording, which each flow plays from its beginning. Its clock stops whenever the exchange or the machine stalls,
 * so that events are neither skipped nor sent in a burst. It has no invented past.
 */
final class RecordedParticipants implements Participants {
    private static final Logger LOG = LoggerFactory.getLogger(RecordedParticipants.class);
    /** The most lag that a flow catches up on, in microseconds of the wall clock. */
    private static final long MAX_LAG = TimeUnit.SECONDS.toMicros(1);

    private final MarketRecording recording;
    private final List<FlowInstrument> instruments;
    private ReplayFlow flow;
    private boolean over;

    RecordedParticipants(MarketRecording recording) {
        this.recording = recording;
        flow = ReplayFlow.fromJoining(recording, 1);
        instruments = flow.instruments();
    }

    @Override
    public String name() {
        return "recording";
    }

    @Override
    public List<FlowInstrument> instruments() {
        return instruments;
    }

    @Override
    public int accounts() {
        return flow.accounts();
    }

    @Override
    public Optional<OrderFlow> join(FlowMarket.Entry entry) {
        if (!entry.adjusted().isEmpty()) {
            LOG.warn(
                    "stopped replaying the recording, because a split, dividend or tick size"
                            + " change has invalidated its prices in {}. Replay it in a new directory",
                    entry.adjusted());
            return Optional.empty();
        }
        over = false;
        flow = ReplayFlow.fromJoining(recording, 1);
        flow.join(entry.start());
        return Optional.of(flow);
    }

    @Override
    public long advance(long time, long wall, long elapsed, double speed) {
        if (flow.isOver() && !over) {
            over = true;
            LOG.info(
                    "the recording has ended, and its final order book remains in place. {}",
                    flow.score().sentence());
        }
        long next = time + Math.round(Math.min(elapsed, MAX_LAG) * speed);
        return Math.min(next - Math.round(MAX_LAG * speed), flow.nextTime()) + Math.round(MAX_LAG * speed);
    }

    @Override
    public boolean followsAdjustments() {
        return false;
    }

    @Override
    public Simulation simulation() {
        return SyntheticCompanies.ofRecording(instruments);
    }
}
