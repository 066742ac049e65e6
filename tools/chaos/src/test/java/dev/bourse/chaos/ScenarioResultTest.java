package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verifier of the analysis accepts the result of {@code analyse}, and finds each fault that is put into it. */
class ScenarioResultTest {
    private static final String SYMBOL = "S0000";
    private static final String TOPIC = "^SPREAD";

    @TempDir
    static Path folder;

    private static ExpectedResult expected;

    /** The hashes of the symbol's signals. */
    private final List<Long> signals = new ArrayList<>();

    private final Map<String, String> states = new TreeMap<>();
    private final Map<String, List<String>> bars = new HashMap<>();
    private final Map<String, Long> metrics = new HashMap<>();
    private final List<String> newsFaults = new ArrayList<>();
    private long repeatedBatches;
    private long missingBatches;

    @BeforeAll
    static void analyse() {
        Path ticks = new TickFile(8, TickFile.MIN_RATE, 5, 1).write(folder.resolve("ticks.csv"));
        expected = ExpectedResult.of(ticks, folder.resolve("answer"), Optional.empty());
    }

    @BeforeEach
    void observeWhatIsExpected() {
        signals.addAll(hashes(expected.signals().getOrDefault(SYMBOL, new LongList())));
        states.putAll(expected.states());
    }

    @Test
    void theSameResultIsExact() {
        ScenarioResult result = result();

        assertThat(verdict(result)).isEqualTo(Verdict.EXACT);
        assertThat(result.summary()).endsWith(" signals, 0 lost, 0 batches repeated, 0 ticks lost, 0 ticks twice");
    }

    @Test
    void aLostSignalIsWrong() {
        signals.removeLast();

        assertWrong("signals: ", SYMBOL + ": signal " + signals.size());
        assertThat(result().lost()).isEqualTo(1);
    }

    @Test
    void aDoubledSignalIsWrong() {
        signals.addFirst(signals.getFirst());

        assertWrong("signals: ", SYMBOL + ": signal 1 ");
    }

    @Test
    void aChangedSignalIsWrong() {
        signals.set(1, signals.get(1) + 1);

        assertWrong(SYMBOL + ": signal 1 ");
    }

    @Test
    void repeatedAndMissingBatchesAreWrong() {
        repeatedBatches = 1;
        missingBatches = 2;

        assertWrong("1 batches of signals arrived twice", "2 batches of signals are no longer in the log");
    }

    @Test
    void aLostAndAChangedStateAreWrong() {
        states.remove(SYMBOL);
        states.put(TOPIC, states.get(TOPIC) + "1");

        assertWrong("state null received", "state " + TOPIC);
    }

    @Test
    void lostDoubledAndChangedBarsAreWrong() {
        bars(SYMBOL, "100t").removeLast();
        bars(SYMBOL, "1m").clear();
        bars(SYMBOL, "2s").add(bars(SYMBOL, "2s").getLast());
        bars(TOPIC, "2s").set(1, bars(TOPIC, "2s").get(1).replaceFirst(",", ",1"));

        assertWrong(SYMBOL + " 100t: ", SYMBOL + " 1m: ", SYMBOL + " 2s: ", TOPIC + " 2s: ");
    }

    @Test
    void lostAndDoubledTicksAreWrong() {
        addTrades(SYMBOL, -1);
        addTrades(TOPIC, 2);

        assertWrong(SYMBOL + " 1d: ", TOPIC + " 1d: ", "1 ticks are in no bar", "2 ticks are in the bars twice");
    }

    @Test
    void lostNewsAndALossThatAProcessHasCountedAreWrong() {
        newsFaults.add("news: no item was accepted");
        metrics.put("bourse_state_ticks_missing_total", 3L);

        assertWrong("news: ", "bourse_state_ticks_missing_total is 3");
    }

    /** Asserts the verdict, and how each fault begins. */
    private void assertWrong(String... beginnings) {
        ScenarioResult result = result();
        assertThat(verdict(result).kind()).isEqualTo(Verdict.Kind.WRONG);
        assertThat(result.faults())
                .zipSatisfy(
                        List.of(beginnings), (fault, start) -> assertThat(fault).startsWith(start));
    }

    private static Verdict verdict(ScenarioResult result) {
        return new RunContext(folder, Size.SHORT, 1, line -> {}).verdictOf(result::faults);
    }

    private ScenarioResult result() {
        LongList own = new LongList();
        signals.forEach(own::add);
        Map<String, LongList> all = new TreeMap<>(expected.signals());
        all.put(SYMBOL, own);
        long total = all.values().stream().mapToLong(LongList::size).sum();
        Observer.Count count = new Observer.Count(total, repeatedBatches, 0, 0, missingBatches);
        return ScenarioResult.of(
                expected,
                new ScenarioResult.Observed(
                        count, all, states, this::bars, metric -> metrics.getOrDefault(metric, 0L), newsFaults),
                Map.of());
    }

    /** The observed bars, which a test can change. */
    private List<String> bars(String symbol, String period) {
        Map<String, List<String>> periods =
                Objects.requireNonNull(expected.bars().get(symbol));
        return bars.computeIfAbsent(
                symbol + " " + period, first -> new ArrayList<>(periods.getOrDefault(period, List.of())));
    }

    private void addTrades(String symbol, int trades) {
        bars(symbol, "1d").replaceAll(bar -> {
            int lastColumn = bar.lastIndexOf(',') + 1;
            return bar.substring(0, lastColumn) + (Long.parseLong(bar.substring(lastColumn)) + trades);
        });
    }

    private static List<Long> hashes(LongList list) {
        return IntStream.range(0, list.size()).mapToObj(list::get).toList();
    }
}
