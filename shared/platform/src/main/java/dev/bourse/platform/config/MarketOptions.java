package dev.bourse.platform.config;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The kind of market, which is the same for all processes.
 *
 * @param simulated {@code market.simulated}: whether the money is play money. Only then do simulators run, and only
 *     then can operators work without a second factor and a second operator
 * @param file {@code market}: the file that describes a real market
 */
public record MarketOptions(boolean simulated, Optional<Path> file) {
    /** The key of {@link #simulated}. */
    public static final String SIMULATED = "market.simulated";

    /** The key of {@link #file}. */
    public static final String FILE = "market";

    /** Reads the options. An invalid value becomes a fault of the settings. */
    public static MarketOptions from(Settings settings) {
        boolean simulated = settings.flag(SIMULATED, false);
        if (simulated && settings.text(FILE).isPresent()) {
            settings.fault(
                    SIMULATED, "'true' is not allowed with --market, because a market file is for a real market");
        }
        return new MarketOptions(simulated, settings.readableFile(FILE));
    }

    /** Makes the market a simulated one, unless the user has named a market file or said otherwise. */
    public static void simulateByDefault(Settings settings) {
        if (settings.text(FILE).isEmpty()) {
            settings.provide(SIMULATED, "true");
        }
    }

    /**
     * Explains that stored data belongs to the other kind of market than these options describe.
     *
     * @param store such as "the journal in data/exchange"
     */
    public String otherKind(String store) {
        return store
                + (simulated
                        ? " belongs to a real market, where no simulator may run. Start it with --market FILE, or start"
                                + " the simulated market in another folder"
                        : " belongs to a simulated market, whose play money must not become real. Start the real market"
                                + " in another folder, or this one with --market.simulated and without --market");
    }
}
