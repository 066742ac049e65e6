package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.TWO_MINUTES;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.exchange.risk.BreakerRules;
import dev.bourse.exchange.state.CorporateAction;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples of the interruptions in {@code docs/concepts/rule-book.md}, in cents. */
class InterruptionRulesTest {
    private static final int OTHER = 8;
    private static final long SECOND = 1_000_000;
    private static final long HOUR = 3_600 * SECOND;

    private TestExchange exchange = TestExchange.openWithPriceLimits();

    @BeforeEach
    void tradeAtTen() {
        cross(ACME_USD, 1000);
    }

    @Test
    void theHashIsSipHash() {
        exchange.send(w -> w.seedAuctions(0, 0x0706050403020100L, 0x0f0e0d0c0b0a0908L));

        assertThat(exchange.core.state.randomEnds.hash(0x0706050403020100L, 0x0f0e0d0c0b0a0908L))
                .isEqualTo(0x3f2acc7f57c29bdbL);
    }

    @ParameterizedTest
    @CsvSource({"OPENING_AUCTION, CONTINUOUS", "CLOSING_AUCTION, CLOSED"})
    void aScheduledAuctionEndsWithinThirtySecondsAndTakesOrdersUntilThen(Phase auction, Phase next) {
        assertThat(seed()).isEmpty();
        exchange.phase(auction);
        schedule(0, next, false);
        restart();
        long end = exchange.core.view().nextMoment();
        assertThat(end - exchange.now).isBetween(1L, 30 * SECOND);

        exchange.now = end - 1;
        cross(ACME_USD, 1010);
        assertThat(phaseAndPrice()).isEqualTo(auction + " 1000");
        pass(1);

        assertThat(phaseAndPrice()).isEqualTo(next + " 1010");
    }

    @Test
    void anExtensionFollowsTheRandomEndAndHasItsOwn() {
        seed();
        exchange.phase(Phase.CLOSING_AUCTION);
        cross(ACME_USD, 850);
        schedule(0, Phase.CLOSED, false);

        pass(30 * SECOND);
        pass(TWO_MINUTES);
        assertThat(phaseAndPrice()).isEqualTo("VOLATILITY_AUCTION 1000");
        pass(30 * SECOND);

        assertThat(phaseAndPrice()).isEqualTo("CLOSED 850");
    }

    @Test
    void theEndOfTheDayDoesNotWaitForARandomEnd() {
        seed();
        exchange.phase(Phase.CLOSING_AUCTION);
        cross(ACME_USD, 1010);
        schedule(0, Phase.CLOSED, false);

        exchange.send(w -> w.endDay(0));
        assertThat(phaseAndPrice()).isEqualTo("CLOSED 1010");
        pass(HOUR);

        assertThat(phaseAndPrice()).isEqualTo("CLOSED 1010");
    }

    @ParameterizedTest
    @CsvSource({"OPENING_AUCTION, CONTINUOUS, REOPENING_AUCTION", "CLOSING_AUCTION, CLOSED, CLOSING_AUCTION"})
    void aHaltBeforeTheRandomEndLeadsToAnotherAuction(Phase auction, Phase next, Phase afterHalt) {
        seed();
        exchange.phase(auction);
        cross(ACME_USD, 1010);
        schedule(0, next, false);
        exchange.send(w -> w.setMarketHalt(0, true));
        pass(HOUR);

        exchange.send(w -> w.setMarketHalt(0, false));
        pass(TWO_MINUTES);
        assertThat(phaseAndPrice()).isEqualTo(afterHalt + " 1000");
        pass(30 * SECOND);

        assertThat(phaseAndPrice()).isEqualTo(next + " 1010");
    }

    @ParameterizedTest
    @CsvSource({"600, CONTINUOUS 600", "599, VOLATILITY_AUCTION 1000"})
    void aVolatilityAuctionIsExtendedOnceOutsideTwiceTheBand(long price, String afterTwoMinutes) {
        exchange.phase(Phase.VOLATILITY_AUCTION);
        cross(ACME_USD, price);

        pass(TWO_MINUTES);
        assertThat(phaseAndPrice()).isEqualTo(afterTwoMinutes);
        restart();
        pass(TWO_MINUTES);

        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS " + price);
    }

    @Test
    void anAuctionFollowsAHalt() {
        exchange.phase(Phase.HALTED);
        exchange.phase(Phase.CONTINUOUS);
        cross(ACME_USD, 950);

        pass(TWO_MINUTES - 1);
        assertThat(phaseAndPrice()).isEqualTo("REOPENING_AUCTION 1000");
        pass(1);

        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS 950");
    }

    @Test
    void anOperatorOrADurationOfZeroSkipsTheReopening() {
        exchange.phase(Phase.HALTED);
        exchange.send(w -> w.changePhaseImmediately(0, ACME_USD, Phase.CONTINUOUS));
        assertThat(phaseAndPrice()).startsWith("CONTINUOUS");
        exchange.send(w -> w.setMarketHalt(0, true));
        exchange.send(w -> w.resumeMarketImmediately(0));
        assertThat(phaseAndPrice()).startsWith("CONTINUOUS");
        exchange.send(w -> w.setDurations(0, ACME_USD, new AuctionDurations(1, 1, 0, 0, 0)));
        exchange.phase(Phase.HALTED);
        exchange.phase(Phase.CONTINUOUS);
        assertThat(phaseAndPrice()).startsWith("CONTINUOUS");
    }

    @Test
    void eachAuctionHasTheDurationOfItsInstrument() {
        exchange.send(w -> w.setDurations(0, ACME_USD, new AuctionDurations(10, 20, 30, 0, 40)));
        exchange.phase(Phase.HALTED);
        exchange.phase(Phase.CONTINUOUS);
        cross(ACME_USD, 850);
        restart();

        for (long seconds : new long[] {30, 20, 40}) {
            assertThat(exchange.core.view().nextMoment()).isEqualTo(exchange.now + seconds * SECOND);
            pass(seconds * SECOND);
        }
        exchange.phase(Phase.VOLATILITY_AUCTION);

        assertThat(exchange.core.view().nextMoment()).isEqualTo(exchange.now + 10 * SECOND);
        assertThat(reason(exchange.send(w -> w.setDurations(0, ACME_USD, new AuctionDurations(0, 1, 0, 0, 0)))))
                .isEqualTo("INVALID_DURATION");
    }

    @Test
    void eachLevelHaltsOnceAndTheLastForTheRestOfTheDay() {
        index();
        cross(ACME_USD, 920);
        assertThat(cross(OTHER, 4800))
                .contains("IndexChanged resumeTime=" + (exchange.now + 900 * SECOND)
                        + " changeBps=-700 level=1 halting=YES");
        restart();
        pass(900 * SECOND - 1);
        assertThat(phaseAndPrice()).isEqualTo("HALTED 920");
        pass(1);
        assertThat(phaseAndPrice()).isEqualTo("REOPENING_AUCTION 920");
        pass(TWO_MINUTES);

        cross(ACME_USD, 850);
        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS 850");
        assertThat(String.join("", cross(ACME_USD, 840))).contains("changeBps=-1300 level=2 halting=YES");
        pass(900 * SECOND);
        cross(ACME_USD, 746);
        pass(TWO_MINUTES);
        pass(TWO_MINUTES);
        assertThat(exchange.outputs).contains("IndexChanged resumeTime=0 changeBps=-2005 level=3 halting=YES");
        pass(HOUR);
        assertThat(phaseAndPrice()).isEqualTo("HALTED 746");

        schedule(0, Phase.CLOSED, false);
        schedule(0, Phase.CLOSED, true);
        schedule(0, Phase.CONTINUOUS, false);
        assertThat(cross(ACME_USD, 700)).contains("IndexChanged resumeTime=0 changeBps=-462 level=0 halting=NO");
        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS 700");
    }

    @Test
    void shortlyBeforeTheCloseOnlyTheLastLevelHalts() {
        index();
        schedule(35 * 60 * SECOND, Phase.CLOSED, false);

        cross(ACME_USD, 900);
        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS 900");
        exchange.send(w -> w.setCircuitBreaker(0, new BreakerRules(100, 200, 800, 1, CommandWriter.KEEP_INT)));
        cross(ACME_USD, 890);

        assertThat(phaseAndPrice()).isEqualTo("HALTED 890");
    }

    @Test
    void theClosingPricesHaltNothing() {
        index();
        exchange.send(w -> w.changePhase(0, OTHER, Phase.CLOSED));
        exchange.phase(Phase.CLOSING_AUCTION);
        cross(ACME_USD, 700);

        assertThat(exchange.phase(Phase.CLOSED))
                .endsWith("IndexChanged resumeTime=0 changeBps=-2250 level=0 halting=NO");
    }

    @Test
    void anOperatorEndsAHaltOfTheBreakerOrTakesItOver() {
        index();
        cross(ACME_USD, 900);

        exchange.send(w -> w.setMarketHalt(0, true));
        pass(HOUR);
        assertThat(phaseAndPrice()).isEqualTo("HALTED 900");
        exchange.send(w -> w.resumeMarketImmediately(0));
        cross(ACME_USD, 890);

        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS 890");
    }

    @Test
    void onlyTradesMoveTheIndex() {
        index();
        cross(ACME_USD, 960);
        exchange.send(w -> w.setPriceBands(0, ACME_USD, 2_000, 1_000, 480));

        assertThat(cross(ACME_USD, 475)).endsWith("IndexChanged resumeTime=0 changeBps=-375 level=0 halting=NO");
    }

    @Test
    void aSplitHaltsNothing() {
        index();
        cross(ACME_USD, 960);
        exchange.send(w -> w.scheduleAction(0, ACME_USD, 0, CorporateAction.Terms.split(2, 1)));

        assertThat(cross(ACME_USD, 475)).endsWith("IndexChanged resumeTime=0 changeBps=-375 level=0 halting=NO");
    }

    @Test
    void settingsOutOfRangeAreRejected() {
        assertThat(reason(exchange.send(w -> w.setCircuitBreaker(0, new BreakerRules(700, 700, 2_000, 1, 0)))))
                .isEqualTo("INVALID_CIRCUIT_BREAKER");
        assertThat(reason(exchange.send(w -> w.setIndexMember(0, ACME_USD, -1))))
                .isEqualTo("INVALID_INDEX_MEMBER");
    }

    /** The core checks its invariants after each command, of which one is that account 0 is not below zero. */
    @ParameterizedTest
    @CsvSource({"1", "2", "3", "4", "5", "6", "7", "8"})
    void aRestoredCoreAgreesAmongRandomInterruptionsAndFees(long seed) {
        RandomCommands commands = new RandomCommands(seed);
        SplittableRandom random = new SplittableRandom(seed);
        CommandWriter writer = new CommandWriter(commands.buffer);
        ExchangeCore original = new ExchangeCore(16);
        ExchangeCore restored = new ExchangeCore(16);
        OutputLog expected = new OutputLog();
        OutputLog actual = new OutputLog();
        for (int i = 0; i < 6_000; i++) {
            int length = random.nextInt(25) == 0 && i > 100 ? setting(writer, random) : commands.next();
            original.apply(commands.buffer, 0, length, commands.now, expected);
            restored.apply(commands.buffer, 0, length, commands.now, actual);
            if (i % 100 == 0) {
                byte[] snapshot = SnapshotBytes.of(restored);
                restored = new ExchangeCore(16);
                SnapshotBytes.restore(snapshot, restored);
            }
        }

        assertThat(actual.bytes()).isEqualTo(expected.bytes());
        assertThat(restored.stateHash()).isEqualTo(original.stateHash());
    }

    private static int setting(CommandWriter writer, SplittableRandom random) {
        int instrument = 1 + random.nextInt(RandomCommands.INSTRUMENTS);
        int minimum = random.nextBoolean() ? 0 : random.nextInt(1, 400);
        return switch (random.nextInt(8)) {
            case 0 -> writer.seedAuctions(0, random.nextLong(), 1);
            case 1 ->
                writer.setDurations(0, instrument, new AuctionDurations(1, 2, random.nextInt(2), random.nextInt(3), 1));
            case 2 -> writer.setCircuitBreaker(0, new BreakerRules(200, 400, 1_500, 1, random.nextInt(3)));
            case 3 -> writer.setIndexMember(0, instrument, random.nextInt(4));
            case 4 -> writer.setFeesInPpm(0, instrument, random.nextInt(-3_000, 3_000), random.nextInt(3_000));
            default ->
                writer.setFeeSchedule(
                        0,
                        1 + random.nextInt(RandomCommands.ACCOUNTS),
                        new FeeSchedule(
                                random.nextInt(-10_000, 10_000),
                                random.nextInt(9_000),
                                minimum,
                                Integer.signum(minimum)));
        };
    }

    /** Makes an index of ACME at 10.00 with a weight of 3, and another stock at 50.00 with a weight of 1. */
    private void index() {
        exchange.send(w -> w.addInstrument(0, OTHER, ACME, USD, "OTHER"));
        exchange.send(w -> w.changePhase(0, OTHER, Phase.CONTINUOUS));
        cross(OTHER, 5000);
        exchange.send(w -> w.setIndexMember(0, ACME_USD, 3));
        exchange.send(w -> w.setIndexMember(0, OTHER, 1));
    }

    private List<String> seed() {
        return exchange.send(w -> w.seedAuctions(0, 17, 4));
    }

    private List<String> cross(int instrument, long price) {
        exchange.place(BOB, Side.SELL, 1, price, order -> order.instrumentId(instrument));
        return exchange.place(ALICE, Side.BUY, 1, price, order -> order.instrumentId(instrument));
    }

    private void schedule(long inMicros, Phase phase, boolean endsDay) {
        exchange.send(w -> w.scheduleTransition(0, 0, ++exchange.now + inMicros, phase, 1, endsDay));
    }

    private void pass(long micros) {
        exchange.now += micros;
        exchange.tick();
    }

    private void restart() {
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
    }

    private String phaseAndPrice() {
        return exchange.core.view().book(ACME_USD).phase() + " "
                + exchange.core.view().book(ACME_USD).lastPrice();
    }
}
