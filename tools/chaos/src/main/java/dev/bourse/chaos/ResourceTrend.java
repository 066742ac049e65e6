package dev.bourse.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Shows whether the memory, the lag and the logs of a cluster grow during a long run. One thread. */
final class ResourceTrend {
    private final List<Sample> samples = new ArrayList<>();

    /**
     * The resources that a cluster uses at one moment.
     *
     * @param residentMegabytes resident memory of each process
     * @param lag batches of ticks that state has not processed yet
     * @param logMegabytes size of the logs of ticks
     */
    record Sample(Map<String, Long> residentMegabytes, long lag, long logMegabytes) {}

    void add(Sample sample) {
        samples.add(sample);
    }

    /** The medians of each resource in the first and in the last third of the run, and its maximum. */
    List<String> report() {
        if (samples.size() < 3) {
            return List.of("the run was too short to show growing memory: " + samples.size() + " samples");
        }
        List<String> lines = new ArrayList<>();
        lines.add(line("lag, batches", samples.stream().map(Sample::lag).toList()));
        lines.add(line(
                "logs of ticks, MB", samples.stream().map(Sample::logMegabytes).toList()));
        Map<String, List<Long>> resident = new TreeMap<>();
        for (Sample sample : samples) {
            sample.residentMegabytes()
                    .forEach((name, megabytes) -> resident.computeIfAbsent(name, first -> new ArrayList<>())
                            .add(megabytes));
        }
        resident.forEach((name, megabytes) -> lines.add(line(name + ", MB resident", megabytes)));
        return lines;
    }

    private static String line(String what, List<Long> values) {
        int third = Math.max(1, values.size() / 3);
        long maximum = values.stream().mapToLong(Long::longValue).max().orElse(0);
        return String.format(
                "%-34s first third %6d, last third %6d, max %6d, of %d samples",
                what,
                median(values.subList(0, third)),
                median(values.subList(values.size() - third, values.size())),
                maximum,
                values.size());
    }

    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
