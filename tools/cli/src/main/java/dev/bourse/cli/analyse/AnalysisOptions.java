package dev.bourse.cli.analyse;

import dev.bourse.platform.config.Settings;
import dev.bourse.state.StateOptions;
import dev.bourse.state.derived.DerivedTopics;
import dev.bourse.state.instrument.StateRules;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a command that say how states are computed. */
public final class AnalysisOptions {
    @Mixin
    private final BarOptions bars = new BarOptions();

    @Option(
            names = "--calendar",
            paramLabel = "CALENDAR",
            description = "Trading calendar: continuous, us-equities, us-futures or a file (default:" + " continuous).")
    private @Nullable String calendar;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description =
                    "Any other setting of the state and classification groups, for example" + " state.lookbacks=20,50.")
    private Map<String, String> settings = Map.of();

    private @Nullable StateOptions state;

    /** The options as settings, in a new map. */
    public Map<String, String> settings() {
        Map<String, String> all = new HashMap<>(settings);
        if (calendar != null) {
            all.put("calendar", calendar);
        }
        return all;
    }

    /** The rules of the states. {@link NamedEngines#load} has checked the settings before. */
    public StateRules rules() {
        return bars.applyTo(state().rules());
    }

    DerivedTopics topics() {
        return state().topics();
    }

    private StateOptions state() {
        if (state == null) {
            state = StateOptions.from(Settings.of(settings()));
        }
        return state;
    }
}
