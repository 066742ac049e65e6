package dev.bourse.classification.builtin;

import dev.bourse.classification.engine.Rule;
import dev.bourse.classification.engine.StateView;
import dev.bourse.market.indicator.IndicatorKind;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.SignalReason;
import dev.bourse.market.message.StateField;

/** Adds the inputs that decide no class, but belong into a {@link SignalReason}. Usual values are left out. */
final class ReasonContext {
    /** One and a half times the usual volume. */
    private static final long HIGH_VOLUME = 150_0000;

    private ReasonContext() {}

    /** Adds the number of minutes for which the price is the highest or the lowest, if it is at least two. */
    static void ofPrice(StateView state, Scale scale, Rule.Inputs inputs) {
        long minutes = state.value(StateField.BREAKOUT_MINUTES);
        if (minutes == StateField.ABSENT || Math.abs(minutes) < 2) {
            return;
        }
        inputs.input(SignalReason.BREAKOUT, minutes, 0);
        long last = state.value(StateField.LAST);
        if (last == state.value(minutes > 0 ? StateField.SESSION_HIGH : StateField.SESSION_LOW)) {
            inputs.input(minutes > 0 ? SignalReason.DAY_HIGH : SignalReason.DAY_LOW, last, scale.price());
        }
    }

    /** Adds the relative volume if it is high. */
    static void ofVolume(StateView state, Rule.Inputs inputs) {
        long percent = state.value(StateField.RELATIVE_VOLUME);
        if (percent >= HIGH_VOLUME) {
            inputs.input(SignalReason.VOLUME, percent, IndicatorKind.PERCENT_DECIMALS);
        }
    }
}
