package dev.bourse.platform.survey;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a process.
 *
 * @param checks its readiness checks
 * @param analysis the cluster of the analysis. Only its oldest member reports it
 */
public record ProcessReport(
        Self self,
        List<Check> checks,
        List<MeterValue> meters,
        @Nullable Analysis analysis) {
    /**
     * @param run an id that changes with each start
     * @param started microseconds since 1970
     * @param killable whether operators may kill it
     */
    public record Self(
            String name, String run, List<String> groups, String version, long pid, long started, boolean killable) {}

    /** The result of a readiness check. */
    public record Check(String name, boolean up, String reason) {}

    /** @param safe whether all data has its copies */
    public record Analysis(boolean safe, List<Owner> owners, List<LastFailover> failovers) {}

    /**
     * The owner of a partition in a group.
     *
     * @param owner the name of the process, empty if there is none
     * @param applied the last batch that the group has processed, 0 if it is not known
     * @param lag the batches in the log after it
     */
    public record Owner(String group, int partition, String owner, long epoch, long applied, long lag) {}

    /** @param time microseconds since 1970 at which the death was detected */
    public record LastFailover(String group, String from, String to, int partitions, long time, long durationMicros) {}

    /** Whether all checks are up. */
    public boolean ready() {
        return checks.stream().allMatch(Check::up);
    }

    /** The meters with a name, whatever their labels are. */
    public Stream<MeterValue> named(String name) {
        return meters.stream().filter(meter -> meter.name().equals(name));
    }
}
