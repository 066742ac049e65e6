package dev.bourse.sandbox.scenario;

import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.scenario.FlowListing;
import dev.bourse.simulator.scenario.ScenarioFile;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a sandbox begins with. It is a scenario of the crowd with further sections.
 *
 * @param terms by the symbol of the instrument
 * @param calendarSetting the same calendar as a value of the setting {@code calendar}
 * @param start the market's first time
 * @param token authenticates the calls that drive the sandbox
 * @param rateLimits whether dialects have the rate limits of their venues
 * @param hasMarket whether the file names instruments, crowd, events or calendar, which a recording brings itself
 * @param hasCrowd whether the file names a crowd or events
 */
public record SandboxScenario(
        CrowdScenario crowd,
        Map<String, Terms> terms,
        TradingCalendar calendar,
        String calendarSetting,
        Optional<Instant> start,
        Optional<String> token,
        boolean rateLimits,
        List<TraderSpec> traders,
        boolean hasMarket,
        boolean hasCrowd) {

    /** The terms of an instrument that the exchange needs but the crowd does not: its asset, fees and filters. */
    public record Terms(
            String base, BigDecimal makerFeeBps, BigDecimal takerFeeBps, FeeAsset feeAsset, PairFilters filters) {

        /** The default terms of an instrument that the scenario does not configure. */
        public static Terms usual(FlowInstrument instrument) {
            return new Terms(
                    FlowListing.base(instrument), BigDecimal.TEN, BigDecimal.TEN, FeeAsset.QUOTE, PairFilters.NONE);
        }
    }

    /** A {@link SandboxTrader} as the file has it. What is left out gets a random or a usual value. */
    public record TraderSpec(
            String name,
            Optional<String> key,
            Optional<String> secret,
            Optional<Map<String, BigDecimal>> balances,
            FaultScript faults) {}

    /** Two coins and three stocks around the clock, and the traders alice and bob. */
    public static SandboxScenario usual() {
        return parse("the usual scenario", "{}");
    }

    /**
     * Reads a file. Blocks.
     *
     * @throws IllegalArgumentException with a line for each fault, which names file, line and reason
     */
    public static SandboxScenario read(Path file) {
        return ScenarioFile.read(file, new SandboxSections());
    }

    /** Reads the text of a file like {@link #read}. */
    public static SandboxScenario parse(String name, String text) {
        return ScenarioFile.parse(name, text, new SandboxSections());
    }

    /** The terms of any instrument. */
    public Terms termsOf(FlowInstrument instrument) {
        return terms.getOrDefault(instrument.symbol(), Terms.usual(instrument));
    }

    /** Leaves out the secrets. */
    @Override
    public String toString() {
        return crowd.stocks().size() + " instruments and " + traders.size() + " traders";
    }
}
