package dev.bourse.adapter.data.trade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.InstrumentDirectory;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.RejectionListener;
import dev.bourse.market.instrument.ExchangeListing;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ExchangeTradesTest {
    private static final RecordedSession SESSION = new RecordedSession(2_000);

    private final KnownInstruments known = new KnownInstruments();
    private final Map<Integer, Integer> assets = new HashMap<>();
    private final Map<Integer, ExchangeListing> listed = new HashMap<>();
    private final OutputCounters counters = new OutputCounters(new RecordCounters(RejectionListener.NONE));

    private final ExchangeTrades trades = trades();

    /** The instruments of the analysis. Listed instruments are added if their symbols are unknown. */
    private static final class KnownInstruments implements InstrumentDirectory {
        private final Map<String, Instrument> instruments = new HashMap<>();
        private boolean adding = true;

        @Override
        public Optional<Instrument> find(String symbol) {
            return Optional.ofNullable(instruments.get(symbol));
        }

        @Override
        public Optional<Instrument> findOrAdd(InstrumentDraft draft) {
            if (adding) {
                instruments.put(draft.symbol(), draft.withId(instruments.size()));
            }
            return find(draft.symbol());
        }

        @Override
        public int version() {
            return instruments.size();
        }

        private String symbol(int id) {
            return instruments.values().stream()
                    .filter(instrument -> instrument.id() == id)
                    .map(Instrument::symbol)
                    .findFirst()
                    .orElseThrow();
        }
    }

    private ExchangeTrades trades() {
        return new ExchangeTrades(known, assets, listed, counters);
    }

    /** The ticks of these outputs. */
    private List<String> take(ExchangeTrades converter, long from, long to) {
        for (long number = from; number <= to; number++) {
            byte[] output = SESSION.outputs().get((int) number - 1);
            converter.onOutput(new UnsafeBuffer(output), 0, output.length);
        }
        List<ExchangeTick> ticks = new ArrayList<>();
        converter.drainTo(ticks);
        return ticks.stream()
                .map(tick ->
                        known.symbol(tick.instrument()) + " " + tick.time() + " " + tick.price() + " " + tick.size())
                .toList();
    }

    private static long last() {
        return SESSION.outputs().size();
    }

    @Test
    void everyMatchBecomesOneTickInOrder() {
        assertThat(take(trades, 1, last())).isEqualTo(SESSION.ticks()).hasSizeGreaterThan(200);
        FeedReport report = counters.report();
        assertThat(report.records()).isEqualTo(last());
        assertThat(report.accepted())
                .isEqualTo(report.ticks())
                .isEqualTo(SESSION.ticks().size());
        assertThat(report.rejected()).isEmpty();
        assertThat(assets).hasSize(5);
        assertThat(listed).hasSize(4);
    }

    @Test
    void instrumentsHaveTheTickSizeAndLotSizeOfTheExchange() {
        take(trades, 1, last());

        assertThat(known.instruments.get("S3/USD")).isEqualTo(new Instrument(2, "S3/USD", 2, 0, 1, 1, 0));
        assertThat(new ExchangeListing(1, "BTC/USD", 8, 2, 100_000, 5).draft())
                .contains(new InstrumentDraft("BTC/USD", 0, 3, 50, 1, 0));
        assertThat(new ExchangeListing(1, "A", 0, 2, 3, 1).draft()).isEmpty();
        assertThat(new ExchangeListing(1, "A", 25, 2, 1, 1).draft()).isEmpty();
        assertThat(new ExchangeListing(1, "A,B", 0, 2, 1, 1).draft()).isEmpty();
    }

    @Test
    void readingCanStartAtAnyOutputAndCountsEachOutputOnce() {
        take(trades, 1, last());
        ExchangeTrades other = trades();
        other.continueAfter(last() / 2);

        assertThat(take(other, last() / 2 + 1, last())).isNotEmpty().isEqualTo(SESSION.ticksAfter(last() / 2, ""));
        assertThat(counters.report().records()).isEqualTo(last());
        assertThat(counters.report().ticks()).isEqualTo(SESSION.ticks().size());
    }

    @Test
    void anOutputCanBeAppliedAgainIfItsInstrumentCouldNotBeStored() {
        Map<Integer, ExchangeListing> failing = new HashMap<>() {
            private static final long serialVersionUID = 1L;
            private int failures = 2;

            @Override
            public ExchangeListing put(Integer id, ExchangeListing instrument) {
                if (failures-- > 0) {
                    throw new IllegalStateException("no quorum");
                }
                return super.put(id, instrument);
            }
        };
        ExchangeTrades retried = new ExchangeTrades(known, assets, failing, counters);
        List<String> ticks = new ArrayList<>();
        while (retried.number() < last()) {
            try {
                ticks.addAll(take(retried, retried.number() + 1, last()));
            } catch (IllegalStateException refused) {
                assertThat(refused).hasMessage("no quorum");
            }
        }
        assertThat(ticks).isEqualTo(SESSION.ticks());
        assertThat(counters.report().records()).isEqualTo(last());
    }

    @Test
    void pricesAreConvertedExactlyOrRejected() {
        known.adding = false;
        known.instruments.put("S1/USD", new Instrument(0, "S1/USD", 4, 2, 1, 1, 0));
        known.instruments.put("S2/USD", new Instrument(1, "S2/USD", 1, 0, 1, 1, 0));
        List<String> ticks = take(trades, 1, last());

        List<String> finer = SESSION.ticks("S1/USD").stream()
                .map(tick -> tick.split(" "))
                .map(tick -> tick[0] + " " + tick[1] + " " + tick[2] + "00 " + tick[3] + "00")
                .toList();
        assertThat(ticks).isEqualTo(finer).isNotEmpty();
        long coarser = SESSION.ticks("S2/USD").size();
        long unknown = SESSION.ticks().size() - finer.size() - coarser;
        assertThat(counters.report().rejected())
                .isEqualTo(Map.of(RecordVerdict.PRICE_SCALE, coarser, RecordVerdict.UNKNOWN_SYMBOL, unknown));
        assertThat(counters.report().newestRejections().getFirst().excerpt())
                .matches("output \\d+: match \\d+ of S./USD, \\d+ lots at \\d+ ticks");
    }
}
