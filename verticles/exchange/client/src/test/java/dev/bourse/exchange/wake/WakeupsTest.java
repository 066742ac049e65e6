package dev.bourse.exchange.wake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The sleeps last for a day, so a lost wake-up runs into the timeout of the test. */
class WakeupsTest {

    private static final long DAY = TimeUnit.DAYS.toNanos(1);

    private final Counted agent = new Counted();

    @Test
    void twoThreadsThatWakeEachOtherLoseNoTurn() throws InterruptedException {
        AtomicInteger turn = new AtomicInteger();
        Sleeper even = new Sleeper(Sleeper.backOff(DAY), () -> DAY);
        Sleeper odd = new Sleeper(Sleeper.backOff(DAY), () -> DAY);

        Thread other = Thread.ofPlatform().daemon().start(() -> play(turn, 1, odd, even));
        play(turn, 0, even, odd);
        other.join();

        assertThat(turn).hasValue(200);
    }

    @Test
    void aReaderMaySleepOnlyWhileItsDriverWakesIt() {
        try (Wakeups wakeups = new Wakeups(() -> {}, false)) {
            wakeups.open("a driver");
            assertThat(Wakeups.thisReader()).isNull();
            Wakeups.of("a driver").addReader();
            assertThat(Wakeups.thisReader()).isNotNull();
        }
        assertThat(Wakeups.thisReader()).isNull();
    }

    @Test
    void outputsWakeAReaderOnlyAfterItsRest() {
        WokenReader reader = new WokenReader(true);
        long end = System.nanoTime() + DAY;

        assertThat(reader.restUntil(end)).isTrue();

        assertThat(reader.wake(end - 1)).isFalse();
        assertThat(reader.wake(end)).isTrue();
        assertThat(reader.takeRested()).isTrue();
        assertThat(reader.takeRested()).isFalse();
    }

    @Test
    void aReaderWithASmallBufferGetsNoRest() {
        WokenReader reader = new WokenReader(false);
        long end = System.nanoTime() + DAY;

        assertThat(reader.restUntil(end)).isFalse();

        assertThat(reader.wake(end - 1)).isTrue();
        assertThat(reader.takeRested()).isFalse();
    }

    @Test
    void aThreadThatFindsARoundUnderWayDoesNotWaitAndCausesAnotherOne() {
        agent.inRound = () -> assertThat(CompletableFuture.supplyAsync(
                                agent::help, task -> Thread.ofPlatform().start(task))
                        .join())
                .isZero();

        assertThat(agent.doWork()).isOne();
        assertThat(agent.wakes).isOne();
    }

    @Test
    void aFailureReachesTheAgentsOwnThreadAndNotTheOneThatHelps() {
        agent.inRound = () -> {
            throw new IllegalStateException("broken");
        };
        assertThat(agent.help()).isZero();
        agent.inRound = () -> {};

        assertThatThrownBy(agent::doWork).hasMessage("broken");
        assertThat(agent.help()).isOne();
    }

    @Test
    void aClosedAgentRunsNoRound() {
        agent.onClose();

        assertThat(agent.help()).isZero();
    }

    private static void play(AtomicInteger turn, int first, Sleeper own, Sleeper other) {
        for (int mine = first; mine < 200; mine += 2) {
            while (turn.get() != mine && !Thread.currentThread().isInterrupted()) {
                own.idle(0);
            }
            turn.incrementAndGet();
            other.wake();
        }
    }

    private static final class Counted extends SharedAgent {
        Runnable inRound = () -> {};
        int wakes;

        @Override
        protected int round() {
            inRound.run();
            return 1;
        }

        @Override
        public void wake() {
            wakes++;
        }

        @Override
        public String roleName() {
            return "counted";
        }
    }
}
