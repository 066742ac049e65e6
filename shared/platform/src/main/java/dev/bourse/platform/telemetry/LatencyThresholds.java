package dev.bourse.platform.telemetry;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.latency.FlowHop;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The latencies above which a message is late.
 *
 * @param general the threshold of all hops without their own
 */
public record LatencyThresholds(Duration general, Map<FlowHop, Duration> own) {
    /** Market data and frames have higher thresholds, because they wait for their next update on purpose. */
    public static final LatencyThresholds DEFAULT = new LatencyThresholds(
            Duration.ofMillis(100),
            Map.of(FlowHop.MARKET_DATA, Duration.ofMillis(250), FlowHop.FRAME, Duration.ofMillis(500)));

    private static final Pattern ENTRY = Pattern.compile("(.+):([1-9]\\d{0,6})(us|ms)");

    /** Reads the settings. An invalid value becomes a fault of the settings. */
    public static LatencyThresholds from(Settings settings) {
        Map<FlowHop, Duration> own = new EnumMap<>(DEFAULT.own);
        for (String entry : settings.list("latency.thresholds", List.of())) {
            Matcher parts = ENTRY.matcher(entry);
            Optional<FlowHop> hop = parts.matches() ? FlowHop.of(parts.group(1)) : Optional.empty();
            if (hop.isPresent()) {
                ChronoUnit unit = parts.group(3).equals("us") ? ChronoUnit.MICROS : ChronoUnit.MILLIS;
                own.put(hop.get(), Duration.of(Long.parseLong(parts.group(2)), unit));
            } else {
                settings.fault(
                        "latency.thresholds",
                        "must be a hop and a duration, such as match:500us or state:5ms, but is '" + entry
                                + "'. The hops are " + FlowHop.words());
            }
        }
        return new LatencyThresholds(
                settings.duration("latency.threshold", DEFAULT.general, Duration.ofMillis(1), Duration.ofHours(1)),
                own);
    }

    long nanos(FlowHop hop) {
        return own.getOrDefault(hop, general).toNanos();
    }
}
