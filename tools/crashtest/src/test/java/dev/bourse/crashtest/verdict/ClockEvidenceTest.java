package dev.bourse.crashtest.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.crashtest.verdict.ClockEvidence.Signed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockEvidenceTest {
    private static final long NOW = 1_700_000_000_000L;

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            has the lead,                           1,  790,      5790,     true
            has the lead but was delayed once,      1,  -3000,    5700,     true
            has the machine's clock,                1,  -5,       4990,     false
            has the machine's clock and is delayed, 60, -20000,   -9000,    false
            is fast,                                60, 30000,    330000,   true
            is fast in the past,                    60, -9000000, -8700000, true
            has asked the server for the time once, 60, 30000,    35000,    false
            """)
    void twoTimestampsFiveSecondsApartTellWhetherAProgramFollows(
            String program, double speed, long first, long last, boolean follows) {
        ClockEvidence evidence =
                ClockEvidence.NONE.with(new Signed(NOW + first, NOW)).with(new Signed(NOW + last, NOW + 5_000));

        assertThat(evidence.objection(speed).isEmpty()).as(program).isEqualTo(follows);
    }

    @Test
    void aProgramThatSignsNothingIsNotTakenToFollow() {
        assertThat(ClockEvidence.NONE.objection(60).orElseThrow()).contains("sent no signed request");
    }

    @Test
    void oneDelayedRequestDoesNotProveThatAProgramIgnoresTheClock() {
        ClockEvidence delayed = ClockEvidence.NONE.with(new Signed(NOW + 100, NOW));

        assertThat(delayed.isInconclusive()).isTrue();
        assertThat(delayed.with(new Signed(NOW + 900, NOW + 150)).isInconclusive())
                .isFalse();
        assertThat(delayed.with(new Signed(NOW + 4_990, NOW + 5_000)).isInconclusive())
                .isFalse();
        assertThat(ClockEvidence.NONE.isInconclusive()).isFalse();
    }
}
