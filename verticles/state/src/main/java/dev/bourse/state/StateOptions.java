package dev.bourse.state;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.LatenessOptions;
import dev.bourse.platform.config.LayoutOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.state.bar.BarRules;
import dev.bourse.state.derived.DerivedTopics;
import dev.bourse.state.instrument.StateRules;
import java.time.Duration;
import java.util.List;

/**
 * The options of the state group.
 *
 * @param rules how states are computed
 * @param topics the derived topics at the start
 * @param pacing the window and the interval of checkpoints
 */
public record StateOptions(StateRules rules, DerivedTopics topics, Pacing pacing) {
    /**
     * How far a partition may run ahead of classification and of its last checkpoint.
     *
     * @param windowBatches most batches of states in flight to classification. If the window is full, ticks wait
     * @param checkpointInterval time between two checkpoints, if there is a cluster that stores them
     */
    public record Pacing(int windowBatches, Duration checkpointInterval) {
        /** The pacing outside of tests. */
        public static final Pacing DEFAULT = new Pacing(32, Duration.ofSeconds(5));
    }

    /** Reads the options. Reports invalid values as faults of the settings. */
    public static StateOptions from(Settings settings) {
        return new StateOptions(rules(settings), topics(settings), Pacing.DEFAULT);
    }

    /** The same options with another pacing. */
    StateOptions with(Pacing other) {
        return new StateOptions(rules, topics, other);
    }

    /** Reads the settings that can change while the group runs. */
    static DerivedTopics topics(Settings settings) {
        return new DerivedTopics(
                settings.text("state.derived").orElse(""),
                settings.duration("state.derived-interval", "1m", "1s", "1d"),
                fault -> settings.fault("state.derived", fault));
    }

    private static StateRules rules(Settings settings) {
        StateRules standard = StateRules.DEFAULT;
        int ticks = settings.integer("state.ticks", standard.ticks(), 2, 65_536);
        StateLayout layout = LayoutOptions.from(settings).layout();
        BarRules bars = bars(settings).with(layout.indicators());
        Duration lateness = LatenessOptions.from(settings).lateness();
        int shortTicks = settings.integer("state.exponential-short", standard.shortTicks(), 1, 1_000_000);
        int longTicks = settings.integer("state.exponential-long", standard.longTicks(), 2, 1_000_001);
        TradingCalendar calendar = CalendarOptions.from(settings).calendar();
        try {
            return new StateRules(
                    ticks,
                    layout.lookbacks(),
                    lateness.toMillis(),
                    shortTicks,
                    longTicks,
                    standard.windowBuckets(),
                    calendar,
                    bars);
        } catch (IllegalArgumentException invalid) {
            settings.fault("state", String.valueOf(invalid.getMessage()));
            return standard;
        }
    }

    private static BarRules bars(Settings settings) {
        try {
            return BarRules.DEFAULT.plus(settings.list("state.bars", List.of()));
        } catch (IllegalArgumentException invalid) {
            settings.fault("state.bars", String.valueOf(invalid.getMessage()));
            return BarRules.DEFAULT;
        }
    }
}
