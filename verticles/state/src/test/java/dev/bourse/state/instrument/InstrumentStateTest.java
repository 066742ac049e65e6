package dev.bourse.state.instrument;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.state.bar.BarRules;
import dev.bourse.state.bar.MarketCalendar;
import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Compares the state of one instrument with a reference that is computed from all ticks. */
class InstrumentStateTest {
    private static final Instrument ACME = new Instrument(7, "ACME", 4, 0, 1, 1, 0);

    /** A Friday evening in New York, hours before the clock was set back. */
    private static final long FRIDAY = Instant.parse("2013-11-01T23:30:00Z").toEpochMilli();

    @Property(tries = 300)
    void everyRecordAndEveryBarMatchesTheReference(@ForAll long seed) {
        Random random = new Random(seed);
        StateRules rules = rules(random);
        InstrumentState state = state(rules);
        int version = random.nextInt(4, 6);
        state.useVersion(version);
        ReferenceState reference = new ReferenceState(rules, version);
        int number = 0;
        for (ReferenceState.Tick tick : ticks(random, rules)) {
            number++;
            TickOutcome outcome =
                    state.apply(1, tick.sequence(), tick.time(), tick.price(), tick.size(), TickFlags.TRADE);
            boolean applied = reference.apply(tick);
            assertThat(outcome != (version < 5 ? TickOutcome.TOO_LATE : TickOutcome.DEFERRED))
                    .as("tick %d %s", number, tick)
                    .isEqualTo(applied);
            if (applied) {
                long[] record = record(state, rules);
                // These depend on the order of arrival, and tests of their own have their rules.
                record[StateField.BREAKOUT_MINUTES.ordinal()] = StateField.ABSENT;
                record[StateField.RELATIVE_VOLUME.ordinal()] = StateField.ABSENT;
                record[StateField.SESSION_RELATIVE_VOLUME.ordinal()] = StateField.ABSENT;
                record[StateField.CHANGE_5M.ordinal()] = StateField.ABSENT;
                assertThat(record).as("tick %d %s", number, tick).isEqualTo(reference.record());
            }
        }
        for (BarSize period : rules.bars().kept().keySet()) {
            TreeMap<Long, List<Long>> bars = new TreeMap<>(bars(state, period));
            // A bar that a late trade has created evicts nothing until the next bar opens.
            while (version >= 5 && bars.size() > rules.bars().kept().getOrDefault(period, 0)) {
                bars.pollFirstEntry();
            }
            assertThat(bars).as(period.toString()).isEqualTo(reference.bars(period));
        }
    }

    @Property(tries = 30)
    void lateTradesGiveTheBarsOfSortedOnesAlthoughABarOutlastsTheKeptTrades(@ForAll long seed) {
        Random random = new Random(seed);
        InstrumentState state = state(StateRules.DEFAULT);
        ReferenceState reference = new ReferenceState(StateRules.DEFAULT, 5);
        long step = 500_000 / StateRules.DEFAULT.ticks();
        for (long number = 1; number * step < 3_000_000; number++) {
            long delay = random.nextBoolean() ? 0 : random.nextLong(480_000);
            ReferenceState.Tick tick =
                    new ReferenceState.Tick(number, FRIDAY + number * step - delay, random.nextInt(1, 1_000), 1);
            apply(state, tick);
            reference.apply(tick);
        }
        for (BarSize period : StateRules.DEFAULT.bars().kept().keySet()) {
            assertThat(bars(state, period)).as(period.toString()).isEqualTo(reference.bars(period));
        }
    }

    @Property(tries = 60)
    void aRestoredStateBehavesLikeTheOriginal(@ForAll long seed) {
        Random random = new Random(seed);
        StateRules rules = rules(random);
        List<ReferenceState.Tick> ticks = ticks(random, rules);
        InstrumentState original = state(rules);
        int half = random.nextInt(ticks.size());
        ticks.subList(0, half).forEach(tick -> apply(original, tick));

        ByteSnapshot out = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
        original.transfer(out);
        InstrumentState restored = state(rules);
        ByteSnapshot in = ByteSnapshot.loading(out.toByteArray(), ByteOrder.LITTLE_ENDIAN);
        restored.transfer(in);
        in.finish();

        for (ReferenceState.Tick tick : ticks.subList(half, ticks.size())) {
            assertThat(apply(restored, tick)).isEqualTo(apply(original, tick));
            assertThat(record(restored, rules)).isEqualTo(record(original, rules));
        }
        for (BarSize period : rules.bars().kept().keySet()) {
            assertThat(bars(restored, period)).isEqualTo(bars(original, period));
        }
    }

    @Test
    void aDuplicateSequenceIsDroppedAndAGapIsCounted() {
        InstrumentState state = state(StateRules.DEFAULT);
        List<TickOutcome> outcomes = List.of(
                state.apply(1, 1, FRIDAY, 100, 1, TickFlags.TRADE),
                state.apply(1, 1, FRIDAY, 101, 1, TickFlags.TRADE),
                state.apply(1, 5, FRIDAY + 1, 102, 1, TickFlags.TRADE),
                state.apply(1, 4, FRIDAY + 2, 103, 1, TickFlags.TRADE));
        assertThat(outcomes)
                .containsExactly(
                        TickOutcome.APPLIED, TickOutcome.DUPLICATE, TickOutcome.APPLIED, TickOutcome.DUPLICATE);
        assertThat(state.missing()).isEqualTo(3);
    }

    @Test
    void aNewOwnerMayNumberFromOneAgainButRepeatedTicksAreDropped() {
        InstrumentState state = state(StateRules.DEFAULT);
        state.apply(1, 1, FRIDAY, 100, 1, TickFlags.TRADE);
        state.apply(1, 2, FRIDAY + 10, 101, 1, TickFlags.TRADE);
        List<TickOutcome> outcomes = List.of(
                state.apply(2, 1, FRIDAY, 100, 1, TickFlags.TRADE),
                state.apply(2, 2, FRIDAY + 10, 101, 1, TickFlags.TRADE),
                state.apply(2, 1, FRIDAY + 20, 102, 1, TickFlags.TRADE),
                state.apply(2, 2, FRIDAY + 30, 103, 1, TickFlags.TRADE));
        assertThat(outcomes)
                .containsExactly(
                        TickOutcome.DUPLICATE, TickOutcome.DUPLICATE, TickOutcome.APPLIED, TickOutcome.APPLIED);
    }

    @Test
    void invalidTicksAreRejectedAndChangeNothing() {
        InstrumentState state = state(StateRules.DEFAULT);
        state.apply(1, 1, FRIDAY, 100, 1, TickFlags.TRADE);
        long[] before = record(state, StateRules.DEFAULT);
        List<TickOutcome> outcomes = List.of(
                state.apply(1, 2, FRIDAY, -Instrument.MAX_PRICE - 1, 1, TickFlags.TRADE),
                state.apply(1, 3, FRIDAY, Instrument.MAX_PRICE + 1, 1, TickFlags.TRADE),
                state.apply(1, 4, FRIDAY, 100, -1, TickFlags.TRADE),
                state.apply(1, 5, -1, 100, 1, TickFlags.TRADE),
                state.apply(1, 6, Long.MAX_VALUE, 100, 1, TickFlags.TRADE));
        assertThat(outcomes).containsOnly(TickOutcome.INVALID);
        assertThat(record(state, StateRules.DEFAULT)).isEqualTo(before);
    }

    private static StateRules rules(Random random) {
        BarRules kept = BarRules.DEFAULT.plus(BarRules.DEFAULT.kept().keySet().stream()
                .map(size -> size + ":" + (4 + random.nextInt(20)))
                .toList());
        return new StateRules(
                2_000, // more than all ticks, so that no late tick is too old for the ring
                List.of(2, 3 + random.nextInt(30)),
                random.nextInt(100_000),
                1 + random.nextInt(5),
                6 + random.nextInt(30),
                List.of(6, 20, 60).get(random.nextInt(3)),
                calendar(List.of("UTC", "America/New_York", "Asia/Kolkata").get(random.nextInt(3))),
                kept);
    }

    private static TradingCalendar calendar(String zone) {
        return TradingCalendar.parse("test", "zone " + zone + "\ndays monday-sunday\nsession 00:00-24:00");
    }

    private static List<ReferenceState.Tick> ticks(Random random, StateRules rules) {
        List<ReferenceState.Tick> ticks = new ArrayList<>();
        long time = FRIDAY;
        long price = random.nextBoolean()
                ? random.nextLong(-50, 50)
                : random.nextLong(-800_000_000_000_000L, 800_000_000_000_000L);
        for (int sequence = 1; sequence <= 150; sequence++) {
            price += random.nextInt(-20, 21);
            time += random.nextInt(10) == 0 ? random.nextLong(4_000_000) : random.nextLong(3_000);
            boolean late = random.nextInt(4) == 0;
            long delay = random.nextInt(8) == 0 ? 7_200_000 : rules.latenessMillis() * 5 / 4 + 1;
            long at = late ? time - random.nextLong(delay) : time;
            ticks.add(new ReferenceState.Tick(sequence, at, price, random.nextLong(1_000)));
        }
        return ticks;
    }

    private static TickOutcome apply(InstrumentState state, ReferenceState.Tick tick) {
        return state.apply(1, tick.sequence(), tick.time(), tick.price(), tick.size(), TickFlags.TRADE);
    }

    private static InstrumentState state(StateRules rules) {
        return new InstrumentState(ACME, rules, new MarketCalendar(rules.calendar()));
    }

    private static long[] record(InstrumentState state, StateRules rules) {
        long[] record = new long[rules.layout().stride()];
        state.write(record, 0);
        return record;
    }

    private static Map<Long, List<Long>> bars(InstrumentState state, BarSize period) {
        Map<Long, List<Long>> bars = new TreeMap<>();
        for (Bar bar : state.bars().newest(period, Integer.MAX_VALUE).orElseThrow()) {
            Bar.Prices prices = bar.prices().orElseThrow();
            BigDecimal trades = BigDecimal.valueOf(bar.totals().trades());
            bars.put(
                    bar.start() / 1_000,
                    Stream.of(
                                    prices.open(),
                                    prices.high(),
                                    prices.low(),
                                    prices.close(),
                                    bar.totals().volume(),
                                    trades)
                            .map(value -> value.unscaledValue().longValueExact())
                            .toList());
        }
        return bars;
    }

    @Test
    void aDailyBarHasNoFiveMinuteChangeAndALaterSplitKeepsItsDate() {
        long day = 86_400_000;
        StateRules rules = StateRules.DEFAULT;
        InstrumentState daily = new InstrumentState(ACME, rules, new MarketCalendar(rules.calendar()));
        daily.apply(
                1,
                1,
                BarRecord.of(BarRecord.Kind.DAILY, day, 2 * day, Bar.Prices.flat(BigDecimal.TEN), BigDecimal.ONE, 0));
        daily.apply(1, 2, BarRecord.split(4 * day, 2, 1));
        long[] values = new long[rules.layout().stride()];
        daily.write(values, 0);
        long packed = values[StateField.DECIMALS.ordinal()];

        assertThat(values[StateField.CHANGE_5M.ordinal()]).isEqualTo(StateField.ABSENT);
        assertThat(StateDecimals.barMinutes(packed)).isEqualTo(StateDecimals.DAILY);
        assertThat(StateDecimals.sessionTime(values[StateField.TIME.ordinal()], packed))
                .isEqualTo(day);
    }
}
