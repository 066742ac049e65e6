package dev.bourse.gateway.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.client.SequencerTransport;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.message.SessionCommands;
import dev.bourse.exchange.output.ClientRuntime;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.gateway.order.Commands;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The exchange is connected and takes nothing, so offered commands have filled their part of the queue. */
class SequencerLinkTest {
    private static final int QUEUE_BYTES = 1 << 22;

    @AutoClose
    private final PrometheusTelemetry telemetry = new PrometheusTelemetry();

    private final byte[] cancel = new Commands().cancelAll(1, Sides.BOTH);
    private final byte[] other = new Commands().tick();
    private final byte[] part =
            new SessionCommands(1, 1).write(new byte[0], new byte[8], false, 1).getFirst();
    private final List<SequencerLink.CommandSide> sides = new ArrayList<>();
    private final Clock clock = () -> 0;
    private final SequencerLink link = new SequencerLink(
            this::source,
            new ModelSnapshots("gateway", SnapshotOptions.none()),
            clock,
            new CommandLatency(clock, telemetry));

    @BeforeEach
    void fillQueue() {
        sides.getFirst()
                .sendWith(answers -> ExchangeClient.start(
                        new SilentLeader(), ClientOptions.local(Keyring.none()), QUEUE_BYTES, answers, new OneRound()));
        assertThat(taken(List.of(other))).isPositive();
    }

    @Test
    void aCancelPassesAloneAndBehindTheEntryOfItsSession() {
        assertThat(link.offer(List.of(cancel))).isTrue();
        assertThat(link.offer(List.of(part, cancel))).isTrue();
        assertThat(link.offer(List.of(part, part, cancel, cancel))).isTrue();
    }

    @Test
    void anEntryWithoutCancelsOrWithOtherCommandsHasToWait() {
        assertThat(link.offer(List.of(part))).isFalse();
        assertThat(link.offer(List.of(part, part))).isFalse();
        assertThat(link.offer(List.of(part, cancel, other))).isFalse();
    }

    @Test
    void theReserveLeavesMostOfTheQueueToTheOtherApis() {
        assertThat(taken(List.of(part, cancel)) * (part.length + cancel.length))
                .isBetween(QUEUE_BYTES / 16L, QUEUE_BYTES / 4L);
    }

    private long taken(List<byte[]> group) {
        return Stream.generate(() -> group).takeWhile(link::offer).count();
    }

    private FollowedOutputs.Source source(SequencerLink.CommandSide commands) {
        sides.add(commands);
        return from -> {
            throw new AssertionError("nobody follows the outputs");
        };
    }

    /** Lets a client connect, and never read its queue again. */
    private static final class OneRound implements ClientRuntime {
        @Override
        public long nanoTime() {
            return 0;
        }

        @Override
        public RandomGenerator random() {
            return new SplittableRandom(1);
        }

        @Override
        public void runOnce(String name, Runnable task) {
            task.run();
        }

        @Override
        public Runnable repeat(Agent agent, Duration maxPause, ErrorHandler errors) {
            AgentInvoker invoker = new AgentInvoker(errors, null, agent);
            invoker.start();
            invoker.invoke();
            return invoker::close;
        }
    }

    private static final class SilentLeader implements SequencerTransport {
        @Override
        public boolean connect(Listener listener) {
            return true;
        }

        @Override
        public boolean offer(DirectBuffer batch, int length) {
            return false;
        }

        @Override
        public int poll() {
            return 0;
        }

        @Override
        public void keepAlive() {}

        @Override
        public boolean isClosed() {
            return false;
        }

        @Override
        public int leader() {
            return 0;
        }

        @Override
        public void disconnect() {}
    }
}
