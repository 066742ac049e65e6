package dev.bourse.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.api.Api;
import dev.bourse.state.bar.MarketCalendar;
import dev.bourse.state.instrument.InstrumentState;
import dev.bourse.state.instrument.StateRules;
import org.junit.jupiter.api.Test;

class PriceCheckTest {
    private static final long MINUTE = 60_000;
    private static final long OPEN = 1_772_461_800_000L;

    private final StateRules rules = StateRules.DEFAULT;
    private final InstrumentState state =
            new InstrumentState(new Instrument(0, "ACME", 2, 0, 1, 1, 0), rules, new MarketCalendar(rules.calendar()));

    @Test
    void aPriceThatWasOnlyTouchedMeetsTheConditionButNotOneFromBefore() {
        trade(0, 110_00);
        trade(1, 100_00);
        Api.MarketCondition condition = condition("rises", "105");
        assertThat(check(condition)).isEqualTo("waiting");

        trade(2, 105_00);
        trade(3, 106_00);
        trade(4, 100_00);

        assertThat(check(condition)).isEqualTo("met 105.00 at 2");
    }

    @Test
    void aTouchThatTheKeptTradesHaveLostIsFoundInTheBars() {
        trade(0, 80_00);
        trade(1, 100_00);
        Api.MarketCondition reached = condition("falls", "95");
        Api.MarketCondition notReached = condition("falls", "90");

        trade(MINUTE + 5, 94_00);
        for (int minute = 2; minute < 290; minute++) {
            trade(minute * MINUTE, 100_00);
        }

        assertThat(check(reached)).isEqualTo("met 94.00 at " + MINUTE);
        assertThat(check(notReached)).isEqualTo("waiting");
    }

    @Test
    void theLastPriceCountsEvenIfTheClockStandsStill() {
        trade(0, 100_00);
        Api.MarketCondition condition = condition("rises", "100.005");

        trade(0, 100_01);

        assertThat(check(condition)).isEqualTo("met 100.01 at 0");
    }

    @Test
    void aSplitIsReportedInPlaceOfItsFallAndAStateBeforeItMeetsNothing() {
        trade(0, 100_00);
        Api.MarketCondition old = condition("falls", "90");
        Api.MarketCondition converted = condition("rises", "55").splitTime((OPEN + 5) * 1_000);
        assertThat(check(converted)).isEqualTo("waiting");

        state.apply(1, state.sequence() + 1, OPEN + 5, 2, 1, TickFlags.SPLIT);
        trade(6, 50_00);

        assertThat(check(old)).isEqualTo("split");
        assertThat(check(converted)).isEqualTo("waiting");
        trade(7, 55_00);
        assertThat(check(converted)).isEqualTo("met 55.00 at 7");
    }

    @Test
    void aSplitTimeBefore1970MeansNoSplit() {
        trade(0, 100_00);

        assertThat(check(condition("rises", "105").splitTime(-1))).isEqualTo("waiting");
    }

    @Test
    void oneQuerySearchesFarBackOnlyAFewTimes() {
        trade(0, 100_00);
        Api.MarketCondition old = condition("rises", "105");
        trade(10 * MINUTE, 100_00);
        PriceCheck query = new PriceCheck();

        for (int search = 0; search < 5; search++) {
            assertThat(query.answer(state, old).status()).isEqualTo("waiting");
        }

        assertThat(query.answer(state, old).status()).isEqualTo("unavailable");
        assertThat(query.answer(state, condition("rises", "105")).status()).isEqualTo("waiting");
    }

    private void trade(long millis, long price) {
        state.apply(1, state.sequence() + 1, OPEN + millis, price, 1, TickFlags.TRADE);
    }

    private Api.MarketCondition condition(String direction, String price) {
        long start = new PriceCheck()
                .answer(state, new Api.MarketCondition().type("present"))
                .nextTime()
                .orElseThrow();
        return new Api.MarketCondition()
                .type("price")
                .direction(direction)
                .price(price)
                .startTime(start);
    }

    /** As a gateway does, the next search goes on where this one has ended. */
    private String check(Api.MarketCondition condition) {
        Api.ConditionResult result = new PriceCheck().answer(state, condition);
        condition.searchTime(result.searchTime().orElse(0L));
        return result.time()
                .map(time -> "met " + result.price().orElseThrow() + " at " + (time / 1_000 - OPEN))
                .orElse(result.status());
    }
}
