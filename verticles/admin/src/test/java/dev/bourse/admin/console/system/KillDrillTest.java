package dev.bourse.admin.console.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.survey.MeterValue;
import dev.bourse.platform.survey.ProcessReport;
import java.util.List;
import org.junit.jupiter.api.Test;

class KillDrillTest {
    private static final long KILLED = 1_000_000;
    private static final long SECOND = 1_000_000;

    private final ProcessReport victim = state(0, 0);
    private final ProcessReport restarted = state(KILLED + 1, 0);
    private final KillDrill drill = KillDrill.begin(1, victim.self(), "ada", KILLED, List.of(data(11, 11, 11), victim));

    @Test
    void nothingIsLostIfTheReadersReachWhatWasSentUntilTheRestart() {
        KillDrill dead = drill.next(KILLED + SECOND, List.of(data(15, 15, 15)));
        KillDrill behind = dead.next(KILLED + 2 * SECOND, List.of(data(20, 20, 18), restarted));
        KillDrill done = behind.next(KILLED + 3 * SECOND, List.of(data(30, 29, 20), restarted));

        assertThat(List.of(dead, behind)).allMatch(KillDrill::recovering);
        assertThat(done.outcome())
                .isEqualTo(new KillOutcome("nothing-lost", 2_000_000, batches(20, 20, 0), List.of(), List.of()));
    }

    @Test
    void skippedSequencesAreLost() {
        KillOutcome outcome = drill.next(KILLED + SECOND, List.of(data(20, 20, 20), state(KILLED + 1, 3)))
                .outcome();

        assertThat(outcome.state()).isEqualTo("lost");
        assertThat(outcome.streams()).isEqualTo(batches(20, 17, 3));
    }

    @Test
    void earlierLossesDoNotCountAndDoNotHideThoseOfARestartedProcess() {
        KillDrill second =
                KillDrill.begin(2, victim.self(), "ada", KILLED, List.of(data(11, 11, 11), state(0, 9), state(5, 7)));

        assertThat(second.next(KILLED + SECOND, List.of(data(20, 20, 20), state(5, 7), state(KILLED + 1, 2)))
                        .outcome()
                        .streams())
                .isEqualTo(batches(20, 18, 2));
    }

    @Test
    void aPartitionThatIsAheadDoesNotHideOneThatStandsStill() {
        KillOutcome outcome = lasting(List.of(data(20, 90, 11), restarted));

        assertThat(outcome.state()).isEqualTo("not-recovered");
        assertThat(outcome.streams()).isEqualTo(batches(20, 11, 0));
    }

    @Test
    void aStreamThatWentBackOrIsNotReportedHasNotRecovered() {
        assertThat(List.of(lasting(List.of(data(4, 4, 4), restarted)), lasting(List.of(restarted))))
                .extracting(KillOutcome::state)
                .containsOnly("not-recovered");
    }

    @Test
    void aProcessThatNobodyRestartsLosesNothingIfOthersDoItsWork() {
        assertThat(lasting(List.of(data(20, 20, 20))))
                .isEqualTo(new KillOutcome("nothing-lost", 0, batches(20, 20, 0), List.of(), List.of()));
    }

    @Test
    void theSlowestNodeOfTheExchangeCounts() {
        ProcessReport leader = node(0, 101);

        KillDrill next = KillDrill.begin(1, leader.self(), "ada", KILLED, List.of(leader, node(1, 101)))
                .next(KILLED + SECOND, List.of(node(1, 200), node(KILLED + 1, 150)));

        assertThat(next.outcome().streams())
                .containsExactly(new KillOutcome.StreamCount("outputs to exchange nodes", 100, 50, 0));
    }

    @Test
    void aDeadProcessIsSilentOnTheMapForTwoMinutes() {
        SystemMap map = new SystemMap();
        ProcessReport.Check redis = new ProcessReport.Check("Redis", true, "");
        map.draw(0, List.of(victim), redis);

        assertThat(map.draw(120 * SECOND, List.of(), redis).processes())
                .extracting(SystemMap.ProcessRow::state)
                .containsExactly("silent");
        assertThat(map.draw(121 * SECOND, List.of(), redis).processes()).isEmpty();
    }

    private KillOutcome lasting(List<ProcessReport> reports) {
        return drill.next(KILLED + KillDrill.PATIENCE_MICROS, reports)
                .next(KILLED + 2 * KillDrill.PATIENCE_MICROS, reports)
                .outcome();
    }

    private static List<KillOutcome.StreamCount> batches(long sent, long received, long lost) {
        return List.of(new KillOutcome.StreamCount("batches to state", sent, received, lost));
    }

    /** Two partitions with equally long logs, and what state has applied of each. */
    private static ProcessReport data(long logged, long first, long second) {
        List<ProcessReport.Owner> owners = List.of(
                owner("data", 0, logged),
                owner("data", 1, logged),
                owner("state", 0, first),
                owner("state", 1, second));
        return new ProcessReport(
                self("data", 0), List.of(), List.of(), new ProcessReport.Analysis(true, owners, List.of()));
    }

    private static ProcessReport.Owner owner(String group, int partition, long applied) {
        return new ProcessReport.Owner(group, partition, group, 1, applied, 0);
    }

    private static ProcessReport state(long started, long lost) {
        return new ProcessReport(
                self("state", started),
                List.of(),
                List.of(new MeterValue("batches.lost", List.of("ticks"), "", lost)),
                null);
    }

    private static ProcessReport node(long started, long output) {
        return new ProcessReport(
                self("exchange", started),
                List.of(),
                List.of(new MeterValue("exchange.outputs", List.of(), "", output)),
                null);
    }

    private static ProcessReport.Self self(String group, long started) {
        return new ProcessReport.Self(group + started, group + started, List.of(group), "1", 1, started, true);
    }
}
