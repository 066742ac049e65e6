package dev.bourse.gateway.backoffice.market;

import dev.bourse.platform.config.MarketFile;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The assets and instruments of a market file that has no fault. {@link MarketUpdate} applies them. */
public final class MarketDefinition {
    final MarketFile file;
    /** The assets, then the instruments, in the order of the file. */
    final List<Listing> listings;

    private final List<byte[]> commands;

    /**
     * An asset or an instrument of the file.
     *
     * @param request the body of the call that lists it
     * @param wanted the asset or instrument as the file would create it on a new exchange
     * @param named the fields that the file gives, as opposed to defaults
     */
    record Listing(
            Listed.Kind kind,
            String symbol,
            int line,
            Map<String, @Nullable Object> request,
            Listed wanted,
            Set<String> named) {}

    MarketDefinition(MarketFile file, List<Listing> listings, List<byte[]> commands) {
        this.file = file;
        this.listings = List.copyOf(listings);
        this.commands = List.copyOf(commands);
    }

    /** The commands that create all these assets and instruments on a core that has none. */
    public List<byte[]> commands() {
        return commands;
    }

    /**
     * Reads the file that the setting {@code market} names. Empty if there is no file, or if it has faults, which are
     * added to the settings.
     */
    public static Optional<MarketDefinition> from(Settings settings) {
        return MarketFile.from(settings)
                .flatMap(file -> MarketTrial.of(file, fault -> settings.fault(MarketOptions.FILE, fault)));
    }

    /**
     * Reads the text of a market file.
     *
     * @throws StartFailure with all faults
     */
    public static MarketDefinition parse(String name, String text) {
        List<String> faults = new ArrayList<>();
        Optional<MarketDefinition> read =
                MarketFile.parse(name, text, faults::add).flatMap(file -> MarketTrial.of(file, faults::add));
        StartFailure.unlessEmpty(faults);
        return read.orElseThrow();
    }
}
