package dev.bourse.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.latency.Breach;
import dev.bourse.platform.latency.BurstWindows;
import dev.bourse.platform.time.Clock;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LatencyMonitorTest {
    private static final long START = 1_800_000_000_000_000_000L;
    private static final long FIRST_WINDOW = START / BurstWindows.WINDOW_NANOS;

    private final AtomicLong elapsed = new AtomicLong();
    private final Clock clock = () -> START + elapsed.get();
    private final LatencyMonitor monitor =
            new LatencyMonitor(new PrometheusTelemetry(), new HopSummaries(elapsed::get), elapsed::get);
    private final Hop match = monitor.hop("match");

    @BeforeEach
    void start() {
        monitor.tick(clock);
    }

    @Test
    void aMessageAboveTheThresholdOfItsHopIsCountedAndKeptWithThoseOfOtherHops() {
        monitor.change(LatencyThresholds.from(Settings.of(Map.of("latency.thresholds", "match:500us"))));

        monitor.hop("gateway").record(900_000);
        match.record(500_001, 3, Hop.NO_PARTITION, 77);
        elapsed.set(TimeUnit.SECONDS.toNanos(1));
        monitor.tick(clock);

        Breach.Passage before = new Breach.Passage(START / 1_000, "gateway", 900_000, 1, -1, 0);
        Breach.Passage late = new Breach.Passage(START / 1_000, "match", 500_001, 3, -1, 77);
        assertThat(monitor.breaches()).containsExactly(new Breach(late, 500_000, List.of(before, late)));
        assertThat(monitor.latencies(Duration.ofSeconds(10)))
                .extracting(hop -> hop.hop() + " " + hop.late())
                .containsExactlyInAnyOrder("gateway 0", "match 1");
    }

    @Test
    void itemsAreCountedInWindowsOfFiveMilliseconds() {
        for (long micros : List.of(0L, 4_999L, 5_000L, 15_000L)) {
            elapsed.set(micros * 1_000);
            match.record(1, 10, Hop.NO_PARTITION, 0);
        }

        assertThat(monitor.bursts("match", FIRST_WINDOW, 5)).containsExactly(20, 10, 0, 10, 0);
        assertThat(monitor.bursts("match", FIRST_WINDOW + 5, 20_000)).containsOnly(0);
    }

    @Test
    void aThresholdOfAnUnknownHopIsAFault() {
        Settings settings = Settings.of(Map.of("latency.thresholds", "matching:1ms"));

        LatencyThresholds.from(settings);

        assertThat(settings.faults()).singleElement().asString().contains("'matching:1ms'", "sequencer, match");
    }

    @Test
    void recordingAllocatesNothing() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int messages = 200_000;
        match.record(Long.MAX_VALUE);
        long before = threads.getCurrentThreadAllocatedBytes();

        for (int i = 0; i < messages; i++) {
            match.record(i * 1_000L, 1, Hop.NO_PARTITION, i);
        }

        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / messages)
                .isZero();
    }
}
