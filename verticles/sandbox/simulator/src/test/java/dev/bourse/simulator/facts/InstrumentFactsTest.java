package dev.bourse.simulator.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class InstrumentFactsTest {
    private static final long SECOND = 1_000_000;
    private static final long HOUR = 3_600 * SECOND;

    private final InstrumentFacts facts = new InstrumentFacts();

    @Test
    void aPriceThatBouncesEveryTenSecondsHasTheFactsThatOneCanWorkOutByHand() {
        facts.resume(0, 0, 2 * HOUR);
        for (long time = 0; time < 2 * HOUR; time += 10 * SECOND) {
            boolean buys = time % (20 * SECOND) == 0;
            for (int message = 0; message < 20; message++) {
                facts.message();
            }
            facts.trade(time, 10_000, time < HOUR / 2 ? 500 : 100, buys);
            facts.trade(time + 999, buys ? 10_001 : 10_000, 100, buys);
        }
        facts.pause(2 * HOUR);

        assertThat(facts.orders()).as("trades of one millisecond are one order").isEqualTo(720);
        assertThat(facts.value(StylizedFact.KURTOSIS)).isCloseTo(-2, within(0.01));
        assertThat(facts.value(StylizedFact.SIGN_MEMORY)).isEqualTo(-1);
        assertThat(facts.value(StylizedFact.BURSTINESS)).isZero();
        assertThat(facts.value(StylizedFact.OPENING_VOLUME)).isEqualTo(3);
        assertThat(facts.value(StylizedFact.TRADING_MESSAGES_PERCENT)).isEqualTo(5);
        assertThat(facts.value(StylizedFact.MINUTE_DEVIATION_BPS)).isZero();
    }

    @Test
    void noReturnSpansAPause() {
        facts.resume(0, 0, HOUR);
        facts.trade(SECOND, 100, 1, true);
        facts.pause(300 * SECOND);
        facts.trade(400 * SECOND, 150, 1, true);
        facts.resume(600 * SECOND, 0, HOUR);
        facts.trade(700 * SECOND, 200, 1, true);
        facts.pause(HOUR);

        assertThat(facts.orders()).isEqualTo(2);
        assertThat(facts.value(StylizedFact.MINUTE_DEVIATION_BPS)).isZero();
    }

    @Test
    void withoutTradesNoFactIsANumber() {
        for (StylizedFact fact : StylizedFact.values()) {
            assertThat(fact.format(facts.value(fact))).isEqualTo("too few trades");
        }
    }
}
