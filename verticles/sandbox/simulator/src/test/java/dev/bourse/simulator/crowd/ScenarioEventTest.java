package dev.bourse.simulator.crowd;

import static dev.bourse.simulator.crowd.CrowdTrial.ALWAYS;
import static dev.bourse.simulator.crowd.CrowdTrial.MIDNIGHT;
import static dev.bourse.simulator.crowd.CrowdTrial.NEW_YORK;
import static dev.bourse.simulator.crowd.CrowdTrial.NOON;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.crowd.ScenarioEvent.Kind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioEventTest {
    private static final CrowdScenario TWO = CrowdScenario.standard(2);

    private static CrowdScenario with(Kind kind, int day, Duration at, Duration length, double percent) {
        ScenarioEvent event = new ScenarioEvent(kind, day, at, length, percent, List.of("AERO01"), "");
        return new CrowdScenario(TWO.stocks(), new CrowdMix(55, 20, 15, 10, 1, 0), List.of(event));
    }

    private static CrowdTrial trial(Kind kind, Duration length, double percent) {
        return new CrowdTrial(new Crowd(with(kind, 1, ofMinutes(1), length, percent), 1), ALWAYS, NOON);
    }

    @Test
    void aCrashLowersItsStocksForGoodAndMeetsThePriceBand() {
        CrowdTrial trial = trial(Kind.CRASH, ofMinutes(10), 30);

        assertThat(trial.pass(ofMinutes(6)).mid()).isCloseTo(2232 * Math.sqrt(0.7), withinPercentage(2));
        assertThat(trial.pass(ofMinutes(30)).mid()).isCloseTo(2232 * 0.7, withinPercentage(2));
        assertThat(trial.phases).containsExactly(Phase.VOLATILITY_AUCTION, Phase.CONTINUOUS);
        assertThat(trial.mid(1))
                .isCloseTo((double) TWO.stocks().get(1).instrument().referencePrice(), withinPercentage(2));
    }

    @Test
    void aSqueezeRisesAndLosesTwoThirdsOfTheRise() {
        CrowdTrial trial = trial(Kind.SQUEEZE, ofMinutes(5), 15);

        assertThat(trial.pass(ofMinutes(6)).mid()).isCloseTo(2232 * 1.15, withinPercentage(1));
        assertThat(trial.pass(ofMinutes(6)).mid()).isCloseTo(2232 * Math.cbrt(1.15), withinPercentage(1));
    }

    @ParameterizedTest
    @ValueSource(doubles = {-90, -15, 3, 1_000})
    void newsOfAnySizeIsInThePriceAfterAtMostAnAuction(double percent) {
        CrowdTrial trial = trial(Kind.NEWS, ZERO, percent).pass(ofMinutes(15));

        assertThat((double) trial.book().lastPrice()).isCloseTo(2232 * (1 + percent / 100), withinPercentage(2));
        assertThat(trial.book().phase()).hasToString("CONTINUOUS");
    }

    @Test
    void nobodyCanBuyAtTheOldPriceAfterGoodEarnings() {
        CrowdTrial trial = trial(Kind.EARNINGS, ZERO, 5).pass(ofMinutes(1));

        assertThat(trial.news)
                .containsExactly(new Headline(
                        trial.exchange.now(),
                        List.of("AERO01"),
                        "Aldervane Aerospace reports quarterly earnings above estimates"));
        assertThat(trial.ask()).isGreaterThan(2320);
    }

    @Test
    void aHaltEndsWithAnAuction() {
        CrowdTrial trial = trial(Kind.HALT, ofMinutes(5), 0).pass(ofMinutes(10));

        assertThat(trial.phases).containsExactly(Phase.HALTED, Phase.REOPENING_AUCTION, Phase.CONTINUOUS);
        assertThat(trial.levels()).isGreaterThanOrEqualTo(39);
        assertThat(trial.rejections).isEmpty();
    }

    @Test
    void aHaltThatEndsAtNightDoesNotOpenTheStock() {
        CrowdTrial trial = new CrowdTrial(new Crowd(with(Kind.HALT, 1, ZERO, ofHours(8), 0), 1), NEW_YORK, MIDNIGHT);

        assertThat(trial.pass(ofHours(20)).phases).endsWith(Phase.HALTED, Phase.CLOSED);
        assertThat(trial.pass(ofHours(14)).phases).endsWith(Phase.OPENING_AUCTION, Phase.CONTINUOUS);
    }

    @Test
    void anEventCountsTradingDaysAndFromTheOpening() {
        long friday = MIDNIGHT - 3 * 86_400_000_000L;
        CrowdScenario thin = with(Kind.NEWS, 2, ofMinutes(5), ZERO, 1);
        Crowd crowd = new Crowd(thin, 1);
        crowd.speed(Crowd.MIN_SPEED);

        CrowdTrial trial = new CrowdTrial(crowd, NEW_YORK, friday).pass(Duration.ofDays(4));

        assertThat(trial.news).map(Headline::time).containsExactly(MIDNIGHT + (9 * 60 + 35) * 60_000_000L);
    }

    @Test
    void aCrowdThatJoinsLaterPlaysOnlyTheRestOfACrash() {
        CrowdScenario crash = with(Kind.CRASH, 1, ZERO, ofMinutes(10), 19);

        CrowdTrial trial = new CrowdTrial(new Crowd(crash, 1, NOON - 300_000_000), ALWAYS, NOON).pass(ofMinutes(10));

        assertThat(trial.mid()).isCloseTo(2232 * 0.9, withinPercentage(1));
        assertThat(trial.news).isEmpty();
    }
}
