package dev.bourse.platform.config;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The kind of market, which is the same for all processes: real, simulated, or a signal service without trading.
 *
 * @param trading {@code trading.enabled}: false for a signal service
 * @param simulated {@code market.simulated}: whether simulators run and demo accounts get play money
 * @param file {@code market}: the file that describes a real market
 */
public record MarketOptions(boolean trading, boolean simulated, Optional<Path> file) {
    /** The key of {@link #trading}. */
    public static final String TRADING = "trading.enabled";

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
        boolean trading = settings.flag(TRADING, true);
        if (!trading && (simulated || settings.text(FILE).isPresent())) {
            settings.fault(
                    TRADING,
                    "'false' is not allowed with --" + (simulated ? SIMULATED : FILE)
                            + ", because a market requires an exchange");
        }
        return new MarketOptions(trading, simulated, settings.readableFile(FILE));
    }

    /**
     * Whether the money is real, so that operators need 2FA and four-eyes approval. The journal and the database store
     * this value permanently, so no restart can drop these checks, or admit users who were created without them.
     */
    public boolean real() {
        return trading && !simulated;
    }

    /**
     * Explains that stored data belongs to the other kind of market than these options describe.
     *
     * @param store such as "the journal in data/exchange"
     */
    public String otherKind(String store) {
        if (real()) {
            return store + " belongs to a simulated market or a signal service, which cannot become a real market."
                    + " Start the real market in another directory, or this one with its original options";
        }
        return store
                + (simulated
                        ? " belongs to a real market, where no simulator may run. Start it with"
                                + " --market FILE, or start the simulated market in another directory"
                        : " belongs to a real market. Start it with --market FILE, or start the"
                                + " signal service in another directory");
    }
}
