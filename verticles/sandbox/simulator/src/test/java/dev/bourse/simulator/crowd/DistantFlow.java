package dev.bourse.simulator.crowd;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.SimulatedExchange;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import org.agrona.concurrent.UnsafeBuffer;

/** Puts a slow line between a crowd and its exchange. The exchange knows only this flow, which is the line's end. */
final class DistantFlow extends OrderFlow implements FlowCommands {
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Sent(long arrival, byte[] command) {}

    private final Crowd crowd;
    private final long delay;
    private final int loseOneOf;
    private final byte[] bytes = new byte[CommandWriter.LONGEST];
    private final CommandWriter writer = new CommandWriter(new UnsafeBuffer(bytes));
    private final Queue<Sent> line = new ArrayDeque<>();
    private long now;
    private long sent;

    private DistantFlow(Crowd crowd, long delay, int loseOneOf) {
        this.crowd = crowd;
        this.delay = delay;
        this.loseOneOf = loseOneOf;
    }

    /** @param delay in microseconds */
    static CrowdTrial trial(Crowd crowd, long delay, int loseOneOf) {
        CrowdTrial trial = new CrowdTrial(new DistantFlow(crowd, delay, loseOneOf), CrowdTrial.ALWAYS, CrowdTrial.NOON);
        trial.exchange.observe(crowd);
        return trial;
    }

    @Override
    public List<FlowInstrument> instruments() {
        return crowd.instruments();
    }

    @Override
    public int accounts() {
        return crowd.accounts();
    }

    @Override
    public void join(FlowStart start) {
        crowd.join(start);
    }

    @Override
    public long nextTime() {
        return Math.min(
                crowd.nextTime(), line.isEmpty() ? NEVER : line.element().arrival());
    }

    @Override
    public void act(long time, FlowCommands exchange) {
        now = time;
        if (!line.isEmpty() && line.element().arrival() <= time) {
            ((SimulatedExchange) exchange).send(line.remove().command());
        } else {
            crowd.act(time, this);
        }
    }

    @Override
    public CommandWriter writer() {
        return writer;
    }

    @Override
    public void send(int length) {
        sent++;
        if (sent % loseOneOf != 0) {
            line.add(new Sent(now + delay, Arrays.copyOf(bytes, length)));
        }
    }

    @Override
    public void publish(Headline headline) {}
}
