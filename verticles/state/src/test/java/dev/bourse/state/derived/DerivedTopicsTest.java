package dev.bourse.state.derived;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.state.checkpoint.StateCheckpoint;
import dev.bourse.state.instrument.StateRules;
import dev.bourse.state.partition.StatePartition;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Spreads, pairs, baskets, sectors, ratings and the index. */
class DerivedTopicsTest {
    private static final long MINUTE = 60_000;
    private static final long START = 1_700_000_040_000L;
    private static final List<String> SYMBOLS = List.of("BANK1", "BANK2", "BTC-USD", "BRK B");

    /** Partitions with their closes, and a calculator. Times count from {@link #START}. */
    private static final class Market {
        private final Partitions partitions;
        private final DerivedTopics topics;
        private final List<StatePartition> states = new ArrayList<>();
        private final List<String> undefined = new ArrayList<>();
        private TopicCalculator calculator = successor();
        private long sequence;

        Market(int count, String definitions) {
            partitions = new Partitions(count);
            topics = new DerivedTopics(definitions, Duration.ofMinutes(1), Assertions::fail);
            for (int number = 0; number < count; number++) {
                states.add(new StatePartition(number, partitions, StateRules.DEFAULT));
                states.getLast().closes().interval(MINUTE);
            }
            for (int id = 0; id < SYMBOLS.size(); id++) {
                states.get(partitions.of(id)).add(new Instrument(id, SYMBOLS.get(id), 2, 0, 1, 1, 0));
            }
        }

        TopicCalculator successor() {
            return new TopicCalculator(StateRules.DEFAULT.calendar(), (topic, why) -> undefined.add(topic + " " + why));
        }

        Market trades(String symbol, long time, long... cents) {
            for (long price : cents) {
                tick(symbol, time, price, TickFlags.TRADE);
            }
            return this;
        }

        void tick(String symbol, long time, long cents, int flags) {
            int id = SYMBOLS.indexOf(symbol);
            long[] record = new long[StateRules.DEFAULT.layout().stride()];
            assertThat(states.get(partitions.of(id)).apply(1, id, ++sequence, START + time, cents, 1, flags, record))
                    .isTrue();
        }

        void restore(int partition) {
            StateCheckpoint checkpoint = new StateCheckpoint(states.get(partition), 0);
            checkpoint.step(Integer.MAX_VALUE);
            StatePartition restored = new StatePartition(partition, partitions, StateRules.DEFAULT);
            StateCheckpoint.restore(checkpoint.bytes(), restored);
            restored.closes().interval(MINUTE);
            states.set(partition, restored);
        }

        /** Minute, topic and value of all new ticks. */
        List<String> until(long time) {
            return calculator
                    .calculateUntil(
                            START + time,
                            topics,
                            states.stream().map(StatePartition::closes).toList())
                    .stream()
                    .map(tick -> (tick.time() - START) / MINUTE + " " + tick.symbol() + " "
                            + BigDecimal.valueOf(tick.price(), 4 + TickFlags.extraPriceDecimals(tick.flags())))
                    .toList();
        }
    }

    @ParameterizedTest(name = "{0} is {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        BANK2 - BANK1                     | -99.0000
        BANK1 - 0.4 * BANK2 - 1           | 99.2000
        BANK2 / BTC-USD                   | 0.00666667
        (BANK1 + 3 * 'BRK B') / -2        | -58.0000
        index(BANK*)                      | 838.3333
        index(BANK1, 'BRK B', BA?K1)      | 1005.0000
        index(BANK*) - ^INDEX             | -80.8334
        rating(BANK1, *)                  | 100.0000
        rating(BTC-USD, *)                | 50.0000
        rating(BANK2, BANK*)              | 0.0000
        """)
    void aFormulaUsesThePricesAtTheEndOfTheInterval(String formula, String value) {
        Market market = new Market(3, "^X = " + formula)
                .trades("BANK1", 0, 10_000, 10_100)
                .trades("BANK2", 1, 300, 200)
                .trades("BTC-USD", 2, 30_000)
                .trades("BRK B", MINUTE - 1, 500)
                .trades("BANK1", MINUTE, 20_000);

        assertThat(market.until(MINUTE)).containsExactly("0 ^INDEX 919.1667", "0 ^X " + value);
    }

    @Test
    void aTopicHasAValueOnlyIfOneOfItsInstrumentsHasTraded() {
        Market market = new Market(2, "^X = BANK1 / BANK2")
                .trades("BANK1", 0, 100)
                .trades("BANK2", MINUTE, 50)
                .trades("BTC-USD", 2 * MINUTE, 7)
                .trades("BANK2", 5 * MINUTE, 0)
                .trades("BANK2", 6 * MINUTE, 25);

        assertThat(market.until(9 * MINUTE))
                .filteredOn(value -> value.contains("^X"))
                .containsExactly("1 ^X 2.0000", "6 ^X 4.0000");
        assertThat(market.undefined)
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("^X 'BANK2' has no price"),
                        second -> assertThat(second).contains("a divisor is 0"));
    }

    @Test
    void theIndexLeavesOutTheReturnsOfAnEarlierSession() {
        Market market = new Market(2, "").trades("BANK1", 0, 100, 200).trades("BANK2", 1_440 * MINUTE, 100, 101);

        assertThat(market.until(1_441 * MINUTE)).containsExactly("0 ^INDEX 2000.0000", "1440 ^INDEX 1010.0000");
    }

    @Test
    void aCancelledTradeLeavesTheIndexFromTheCurrentIntervalOn() {
        Market market = new Market(1, "").trades("BANK1", 0, 100, 200).trades("BANK2", MINUTE, 100);
        market.restore(0);
        market.tick("BANK1", 0, 200, TickFlags.CANCEL);

        assertThat(market.until(2 * MINUTE)).containsExactly("0 ^INDEX 2000.0000", "1 ^INDEX 1000.0000");
    }

    @Test
    void aCancellationDoesNotBringAnEarlierSessionIntoTheIndex() {
        Market market = new Market(1, "").trades("BANK1", 0, 100, 150, 200).trades("BANK2", 1_440 * MINUTE, 100);
        market.until(MINUTE);
        market.tick("BANK1", 0, 200, TickFlags.CANCEL);

        assertThat(market.until(1_441 * MINUTE)).containsExactly("1440 ^INDEX 1000.0000");
    }

    @Test
    void intervalsBeyondTheCapacityAreDroppedAndCounted() {
        Market market = new Market(2, "").trades("BANK2", 0, 100);
        for (int minute = 0; minute < ClosingPrices.CAPACITY + 2; minute++) {
            market.trades("BANK1", minute * MINUTE, 100);
        }

        assertThat(market.until(3 * MINUTE)).containsExactly("2 ^INDEX 1000.0000");
        assertThat(market.states.getFirst().closes().takeDropped()).isEqualTo(2);
    }

    @Property(tries = 50)
    void theValuesDoNotDependOnPartitionsRoundsOrFailovers(@ForAll long seed) {
        String definitions = "^S = BANK1 - BANK2; ^B = index(BANK*) / ^INDEX; ^R = rating(BANK1, *)";
        Market calm = new Market(1, definitions);
        Market disturbed = new Market(3, definitions);
        Random random = new Random(seed);
        Set<String> logged = new LinkedHashSet<>();
        for (long time = 0; time < 100 * MINUTE; time += random.nextInt(50_000)) {
            String symbol = SYMBOLS.get(random.nextInt(SYMBOLS.size()));
            long price = random.nextInt(100, 200);
            calm.trades(symbol, time, price);
            disturbed.trades(symbol, time, price);
            switch (random.nextInt(20)) {
                case 0 -> disturbed.calculator = disturbed.successor();
                case 1 -> disturbed.restore(random.nextInt(3));
                case 2 -> logged.addAll(disturbed.until(time));
                default -> {}
            }
        }
        logged.addAll(disturbed.until(100 * MINUTE));

        assertThat(List.copyOf(logged)).hasSizeGreaterThan(100).isEqualTo(calm.until(100 * MINUTE));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        X = A - B        | must have the form ^NAME = FORMULA
        ^INDEX = A       | the name must be unique
        ^X = 2*A         | expected one symbol, with spaces around operators, but found '2*A'
        ^X = A B         | expected one of + - * / surrounded by spaces, but found 'B'
        ^X = (A + B      | expected an operator or ), but found the end
        ^X = A +         | expected a symbol, but found the end
        ^X = ^X + 1      | expected a topic that is defined earlier
        ^X = mean(A)     | expected the function index or rating
        ^X = rating(A)   | expected a comma and the peers
        """)
    void eachInvalidDefinitionIsNamed(String definition, String message) {
        List<String> faults = new ArrayList<>();
        DerivedTopics topics =
                new DerivedTopics(definition + "; ^OK = A; " + definition, Duration.ofMinutes(1), faults::add);

        assertThat(faults).hasSize(2).allSatisfy(fault -> assertThat(fault).contains(definition, message));
        assertThat(topics.symbols()).containsExactly("^INDEX", "^OK");
    }
}
