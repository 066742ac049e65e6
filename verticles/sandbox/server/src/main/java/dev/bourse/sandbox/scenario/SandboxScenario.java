package dev.bourse.sandbox.scenario;

import dev.bourse.dialect.Dialect;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.scenario.FlowListing;
import dev.bourse.simulator.scenario.ScenarioFile;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a sandbox begins with. It is a scenario of the crowd with further sections.
 *
 * @param terms by symbol, also of the pairs that only a recording may bring
 * @param calendarSetting the same calendar as a value of the setting {@code calendar}
 * @param start the market's first time
 * @param token authenticates the calls that drive the sandbox
 * @param dialectRules where dialects are more lenient than their venues
 * @param hasMarket whether the file names instruments, crowd, events or calendar, which a recording brings itself
 * @param hasCrowd whether the file names a crowd or events
 * @param hasUsualInstruments whether the user has not chosen the instruments
 * @param bars the past of its stocks, in place of an invented one
 */
public record SandboxScenario(
        CrowdScenario crowd,
        Map<String, Terms> terms,
        TradingCalendar calendar,
        String calendarSetting,
        Optional<Instant> start,
        Optional<String> token,
        Dialect.SandboxRules dialectRules,
        List<TraderSpec> traders,
        boolean hasMarket,
        boolean hasCrowd,
        boolean hasUsualInstruments,
        UserBars bars) {

    private static final BigDecimal USUAL_DOLLARS = BigDecimal.valueOf(10_000);
    private static final MathContext ONE_DIGIT = new MathContext(1, RoundingMode.DOWN);

    /** The terms of an instrument that the exchange needs but the crowd does not: its asset, fees and filters. */
    public record Terms(
            String base, BigDecimal makerFeeBps, BigDecimal takerFeeBps, FeeAsset feeAsset, PairFilters filters) {

        /** The default terms of an instrument that the scenario does not configure. */
        public static Terms usual(FlowInstrument instrument) {
            return new Terms(
                    FlowListing.base(instrument), BigDecimal.TEN, BigDecimal.TEN, FeeAsset.QUOTE, PairFilters.NONE);
        }

        /** Whether makers and takers pay what they pay under other terms. */
        public boolean hasFeesOf(Terms other) {
            return makerFeeBps.compareTo(other.makerFeeBps) == 0 && takerFeeBps.compareTo(other.takerFeeBps) == 0;
        }
    }

    /** A {@link SandboxTrader} as the file has it. What is left out gets a random or a usual value. */
    public record TraderSpec(
            String name,
            Optional<String> key,
            Optional<String> secret,
            Optional<Map<String, BigDecimal>> balances,
            FaultScript faults) {}

    /** The usual pairs and three stocks around the clock, and the traders alice and bob. */
    public static SandboxScenario usual() {
        return of(VenuePairs.USUAL);
    }

    /** The same with other pairs in place of all instruments. */
    public static SandboxScenario of(VenuePairs pairs) {
        return ScenarioFile.parse("the default scenario", "{}", new SandboxSections(pairs, UserBars.NONE));
    }

    /**
     * Reads a file. Blocks.
     *
     * @param pairs its instruments if it names none, and otherwise the defaults of those with the same symbols
     * @throws IllegalArgumentException with a line for each fault, which names file, line and reason
     */
    public static SandboxScenario read(Path file, VenuePairs pairs) {
        return ScenarioFile.read(file, new SandboxSections(pairs, UserBars.NONE));
    }

    /** The scenario of a file like {@link #read}, or else the usual one, with the stocks of a user's bars. Blocks. */
    public static SandboxScenario ofBars(UserBars bars, Optional<Path> file) {
        SandboxSections sections = new SandboxSections(VenuePairs.USUAL, bars);
        return file.map(path -> ScenarioFile.read(path, sections))
                .orElseGet(() -> ScenarioFile.parse("the default scenario", "{}", sections));
    }

    /** Reads the text of a file like {@link #read}, with the usual pairs. */
    public static SandboxScenario parse(String name, String text) {
        return ScenarioFile.parse(name, text, new SandboxSections(VenuePairs.USUAL, UserBars.NONE));
    }

    /** The terms of any instrument. */
    public Terms termsOf(FlowInstrument instrument) {
        return terms.getOrDefault(instrument.symbol(), Terms.usual(instrument));
    }

    /**
     * What a private trader might have: up to 10,000 dollars' worth of each currency, and of each traded asset.
     *
     * @param onDemand the symbols that are too many for that. Of their assets, only the most common are held
     */
    public Map<String, BigDecimal> usualBalances(List<FlowInstrument> instruments, Set<String> onDemand) {
        Map<String, BigDecimal> balances = new TreeMap<>();
        instruments.forEach(each -> balances.computeIfAbsent(each.currency(), SandboxScenario::usualAmount));
        for (FlowInstrument each : instruments) {
            String base = termsOf(each).base();
            if (!onDemand.contains(each.symbol()) || CoinPrices.isCommon(base)) {
                BigDecimal amount = usualAmount(each.currency()).divide(each.price(each.referencePrice()), ONE_DIGIT);
                balances.putIfAbsent(
                        base, amount.divide(each.lot(), 0, RoundingMode.UP).multiply(each.lot()));
            }
        }
        return balances;
    }

    private static BigDecimal usualAmount(String currency) {
        return USUAL_DOLLARS.divide(BigDecimal.valueOf(CoinPrices.usual(currency)), ONE_DIGIT);
    }

    /** Leaves out the secrets. */
    @Override
    public String toString() {
        return crowd.stocks().size() + " instruments and " + traders.size() + " traders";
    }
}
