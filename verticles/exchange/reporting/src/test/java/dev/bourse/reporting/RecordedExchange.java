package dev.bourse.reporting;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.simulation.RandomOptions;
import dev.bourse.exchange.simulation.SimulatedSession;
import dev.bourse.exchange.state.ExchangeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** An exchange with all its outputs in memory. Its simulated commands depend only on the seed. Thread-safe. */
public final class RecordedExchange implements FollowedOutputs.Source {
    /** 22 hours into Monday, 5 January 2026, so that a long session continues on the next day. */
    private static final long START = 1_767_650_400_000_000L;

    private static final long MICROS_BETWEEN_COMMANDS = 500_000;

    private final ExchangeCore core = new ExchangeCore(64);
    private final SimulatedSession session;
    private final RandomOptions options;
    private final SplittableRandom random;
    private final List<byte[]> outputs = new ArrayList<>();
    private long deleted;
    private long pausedMicros;

    /** Creates an exchange with some instruments and accounts, but without orders. */
    public RecordedExchange(long seed) {
        session = new SimulatedSession(new SimulatedSession.Settings(seed, 3, 20, 100, false));
        options = new RandomOptions(new UnsafeBuffer(session.buffer()));
        random = new SplittableRandom(seed);
    }

    /** Adds the outputs of simulated commands. */
    public synchronized RecordedExchange trade(int commands) {
        for (int left = commands; left > 0; left--) {
            int length = options.add(session.next(), random);
            int before = outputs.size();
            apply(session.buffer(), length, START + pausedMicros + core.commandNumber() * MICROS_BETWEEN_COMMANDS);
            outputs.subList(before, outputs.size())
                    .forEach(output -> session.onOutput(new UnsafeBuffer(output), 0, output.length));
        }
        return this;
    }

    /** Lets time pass before the next simulated command. */
    public synchronized RecordedExchange pause(Duration length) {
        pausedMicros += TimeUnit.MICROSECONDS.convert(length);
        return this;
    }

    /** Adds the outputs of one command. */
    public synchronized void apply(DirectBuffer command, int length, long time) {
        core.apply(command, 0, length, time, (buffer, offset, size) -> {
            byte[] copy = new byte[size];
            buffer.getBytes(offset, copy);
            outputs.add(copy);
        });
    }

    /** Deletes all outputs so far. Readers must continue from the state of the exchange. */
    public synchronized void deleteOutputs() {
        deleted = outputs.size();
    }

    /** The number of outputs. */
    public synchronized long size() {
        return outputs.size();
    }

    /** The exchange itself, while nobody trades. */
    public ExchangeCore core() {
        return core;
    }

    /** All outputs, for the expected values of a test. */
    public synchronized List<byte[]> outputs() {
        return List.copyOf(outputs);
    }

    @Override
    public synchronized ExchangeState exchangeState() {
        return core.view().exchangeState();
    }

    @Override
    public FollowedOutputs open(long from) {
        return new Subscription(from);
    }

    private final class Subscription implements FollowedOutputs {
        private static final int MAX = 100;

        private long next;

        Subscription(long from) {
            next = from;
        }

        @Override
        public int poll(NumberedOutputConsumer consumer) {
            synchronized (RecordedExchange.this) {
                if (next <= deleted) {
                    throw new OutputsPurgedException("output " + next + " is deleted");
                }
                int read = 0;
                for (; read < MAX && next <= outputs.size(); read++) {
                    byte[] output = outputs.get((int) next - 1);
                    consumer.onOutput(next, new UnsafeBuffer(output), 0, output.length);
                    next++;
                }
                return read;
            }
        }

        @Override
        public long time() {
            return START;
        }

        @Override
        public long end() {
            return size() + 1;
        }

        @Override
        public String state() {
            return "reading a recorded exchange";
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }
}
