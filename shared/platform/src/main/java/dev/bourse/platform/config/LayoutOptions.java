package dev.bourse.platform.config;

import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.message.StateLayout;
import java.util.List;

/**
 * The optional columns of states. The state group computes them, and the classification group rejects engines that need
 * others.
 *
 * @param layout the columns of states
 */
public record LayoutOptions(StateLayout layout) {
    private static final int DEFAULT_LOOKBACK = 20;

    /** Reads the options. An invalid value becomes a fault of the settings. */
    public static LayoutOptions from(Settings settings) {
        return new LayoutOptions(new StateLayout(lookbacks(settings), indicators(settings)));
    }

    private static List<Integer> lookbacks(Settings settings) {
        List<String> words = settings.list("state.lookbacks", List.of(String.valueOf(DEFAULT_LOOKBACK)));
        try {
            return new StateLayout(words.stream().map(Integer::valueOf).toList()).lookbacks();
        } catch (IllegalArgumentException notAllowed) {
            settings.fault(
                    "state.lookbacks", "must be up to 8 ascending numbers from 2 to 10000, but is '" + words + "'");
            return List.of(DEFAULT_LOOKBACK);
        }
    }

    private static List<BarIndicator> indicators(Settings settings) {
        try {
            return settings.list("state.indicators", List.of()).stream()
                    .map(BarIndicator::parse)
                    .toList();
        } catch (IllegalArgumentException notAllowed) {
            settings.fault("state.indicators", String.valueOf(notAllowed.getMessage()));
            return List.of();
        }
    }
}
