package dev.bourse.platform.latency;

import java.util.List;

/**
 * A message that took longer than the threshold of its hop.
 *
 * @param late this message
 * @param traffic the messages of the same process before and after it, including itself
 */
public record Breach(Passage late, long thresholdNanos, List<Passage> traffic) {
    /**
     * A message that has passed a hop.
     *
     * @param time the end of the hop, in microseconds since 1970
     * @param items its number of ticks, states, commands or outputs
     * @param partition its partition, or -1
     * @param sequence the number of the batch in its partition, or of the exchange's last output. 0 if there is none
     */
    public record Passage(long time, String hop, long nanos, int items, int partition, long sequence) {}

    public Breach withoutTraffic() {
        return new Breach(late, thresholdNanos, List.of());
    }
}
