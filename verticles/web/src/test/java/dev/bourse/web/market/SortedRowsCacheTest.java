package dev.bourse.web.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Company;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.web.StateBatches;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class SortedRowsCacheTest {
    private final MarketView market = new MarketView();
    private final SignalLog log = new SignalLog();
    private final ConflatingBuffer updates = new ConflatingBuffer();
    private final SortedRowsCache sortedRowsCache = new SortedRowsCache(market, 1_000);

    @Test
    void aSearchFindsAllSymbolsThatContainItIgnoringCase() {
        list(new Instrument(0, "IBM", 2, 0, 1, 1, 0), new Instrument(7, "AIG", 2, 0, 1, 1, 0));
        assertThat(symbols(sortedRowsCache.acquire(new RowQuery("i", Sort.SYMBOL, false), 0)))
                .containsExactly("AIG", "IBM");
        assertThat(symbols(sortedRowsCache.acquire(new RowQuery("bM", Sort.SYMBOL, true), 0)))
                .containsExactly("IBM");
        assertThat(symbols(sortedRowsCache.acquire(new RowQuery("x", Sort.SYMBOL, true), 0)))
                .isEmpty();
    }

    @Test
    void pricesOfDifferentScalesAreComparedAsDecimals() {
        list(new Instrument(0, "CENTS", 2, 0, 1, 1, 0), new Instrument(1, "FINE", 6, 0, 1, 1, 0));
        given(new StateBatches().state(0, 1, 5, 1_000).state(1, 1, 5, 9_999_999));
        assertThat(symbols(sortedRowsCache.acquire(new RowQuery("", Sort.LAST, true), 0)))
                .containsExactly("CENTS", "FINE");
    }

    @Test
    void turnoverRanksAnExpensiveStockAboveAHighVolumeOneWithinACurrency() {
        list(StateBatches.universe(3));
        given(new StateBatches().state(0, 900, 5, 300).state(1, 40, 5, 53_800).state(2, 40, 5, 7_100_000));
        SortedRows rows = sortedRowsCache.acquire(new RowQuery("", "USD", Sort.TURNOVER, true), 0);

        market.setCompanies(List.of(
                new Company("S00000", "", "", "USD"),
                new Company("S00001", "", "", "USD"),
                new Company("S00002", "", "", "KRW")));
        sortedRowsCache.refresh(rows, 0);

        assertThat(symbols(rows)).containsExactly("S00001", "S00000");
    }

    @Test
    void beforeTheOpenPreMarketTurnoverRanksAboveThatOfThePreviousDay() {
        long today = 90_000_000;
        list(StateBatches.universe(4));
        given(new StateBatches().state(0, 800, 5, 100).state(1, 900, 5, 100));
        given(new StateBatches().state(2, 1, today, 100).beforeTheOpen());
        given(new StateBatches().state(3, 2, today, 100).beforeTheOpen());
        market.refresh(TradingCalendar.of(TradingCalendar.CONTINUOUS), 0, today);

        assertThat(symbols(sortedRowsCache.acquire(new RowQuery("", Sort.TURNOVER, true), 0)))
                .containsExactly("S00003", "S00002", "S00001", "S00000");
    }

    @Test
    void rowsWithoutATickComeLastInBothDirections() {
        list(StateBatches.universe(3));
        given(new StateBatches().state(2, 1, 5, 9_000).state(1, 1, 5, 12_000));
        assertThat(symbols(sortedRowsCache.acquire(new RowQuery("", Sort.CHANGE, false), 0)))
                .containsExactly("S00002", "S00001", "S00000");
        assertThat(symbols(sortedRowsCache.acquire(new RowQuery("", Sort.CHANGE, true), 0)))
                .containsExactly("S00001", "S00002", "S00000");
    }

    @Test
    void rowsAreSortedAgainAtMostOnceASecond() {
        list(StateBatches.universe(2));
        given(new StateBatches().state(0, 1, 5, 200).state(1, 1, 5, 100));
        SortedRows sortedRows = sortedRowsCache.acquire(new RowQuery("", Sort.LAST, false), 0);
        assertThat(symbols(sortedRows)).containsExactly("S00001", "S00000");
        given(new StateBatches().state(1, 2, 6, 300));
        sortedRowsCache.refresh(sortedRows, 999);
        assertThat(symbols(sortedRows)).containsExactly("S00001", "S00000");
        sortedRowsCache.refresh(sortedRows, 1_000);
        assertThat(symbols(sortedRows)).containsExactly("S00000", "S00001");
    }

    @Test
    void equalQueriesShareTheirRowsUntilTheLastUserIsRemoved() {
        list(StateBatches.universe(2));
        SortedRows first = sortedRowsCache.acquire(new RowQuery("s", Sort.LAST, false), 0);
        SortedRows second = sortedRowsCache.acquire(new RowQuery("S", Sort.LAST, false), 0);
        assertThat(second).isSameAs(first);
        sortedRowsCache.release(first);
        assertThat(sortedRowsCache.size()).isEqualTo(1);
        sortedRowsCache.release(second);
        assertThat(sortedRowsCache.size()).isZero();
    }

    @Property(tries = 200)
    void theResultEqualsThatOfASimpleSort(
            @ForAll @Size(min = 1, max = 300) List<@IntRange(min = 1, max = 50) Integer> prices,
            @ForAll @Size(max = 40) List<@IntRange(max = 299) Integer> moves,
            @ForAll boolean descending) {
        list(StateBatches.universe(prices.size()));
        StateBatches first = new StateBatches();
        long[] last = new long[prices.size()];
        for (int id = 0; id < last.length; id++) {
            last[id] = prices.get(id);
            first.state(id, 1, 5, last[id]);
        }
        given(first);
        SortedRows sortedRows = sortedRowsCache.acquire(new RowQuery("", Sort.LAST, descending), 0);
        StateBatches second = new StateBatches();
        for (int i = 0; i < moves.size(); i++) {
            int id = moves.get(i) % last.length;
            last[id] = 1 + (last[id] * 7 + i) % 50;
            second.state(id, 2 + i, 6, last[id]);
        }
        given(second);
        sortedRowsCache.refresh(sortedRows, 5_000);
        Comparator<Integer> byPrice = Comparator.comparingLong(id -> last[id]);
        List<String> expected = IntStream.range(0, last.length)
                .boxed()
                .sorted((descending ? byPrice.reversed() : byPrice).thenComparing(Comparator.naturalOrder()))
                .map("S%05d"::formatted)
                .toList();
        assertThat(symbols(sortedRows)).isEqualTo(expected);
        sortedRowsCache.release(sortedRows);
    }

    private void list(Instrument... instruments) {
        list(Universe.of(List.of(instruments)));
    }

    private void list(Universe universe) {
        updates.setInstruments(InstrumentTable.of(Universe.EMPTY), market, log);
        updates.setInstruments(InstrumentTable.of(universe), market, log);
    }

    private void given(StateBatches states) {
        updates.live(states.batch(), 0);
        updates.drainTo(market, log);
    }

    private List<String> symbols(SortedRows sortedRows) {
        List<String> symbols = new ArrayList<>();
        for (int position = 0; position < sortedRows.count(); position++) {
            symbols.add(
                    market.instruments().instrument(sortedRows.slot(position)).symbol());
        }
        return symbols;
    }
}
