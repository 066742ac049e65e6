package dev.bourse.web.market;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalPrice;
import dev.bourse.market.message.SignalReason;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the market did at a signal. Each engine has its own idea of strength, so signals are compared by this instead.
 *
 * @param price at the signal
 * @param change of the price in the last five minutes or the latest bar, whichever is longer, as a fraction
 * @param volume how many times the usual volume has traded, at least 1
 */
record SignalMove(double price, double change, double volume) {
    /** A move must be more than two ticks. The half allows for averages, which lie between ticks. */
    private static final double MIN_TICKS = 2.5;

    /** For instruments whose tick is tiny or unknown. */
    private static final double MIN_CHANGE = 0.0005;

    private static final double MAX_VOLUME = 9;
    /** 100 % in the columns of the state. */
    private static final double WHOLE = 100_0000;

    /** A signal that is further from the newest state cannot be measured by it. */
    private static final long MAX_AGE_MILLIS = 60_000;

    /** A move begins within this time before its signal. */
    private static final long SPAN_MILLIS = 360_000;

    /** Null if the price has hardly moved, if it has moved against the signal, or if that is not known. */
    static @Nullable SignalMove of(Signal signal, MarketView market, int slot) {
        NewestState state = market.state(slot);
        boolean isDaily = market.barMinutes(slot) == StateDecimals.DAILY;
        if (state == null
                || Math.abs(value(state, StateField.TIME) - signal.cause().time()) > MAX_AGE_MILLIS
                || (!isDaily && value(state, StateField.CHANGE_5M) == StateField.ABSENT)) {
            return null;
        }
        Instrument instrument = market.instruments().instrument(slot);
        Scale scale = market.scale(slot);
        Signal.Input own = SignalPrice.of(signal);
        double last = decimal(value(state, StateField.LAST), scale.price());
        double price = own == null || own.value() == StateField.ABSENT ? last : decimal(own.value(), own.decimals());
        double before = isDaily
                ? decimal(market.changeBase(slot), scale.price())
                : last / (1 + value(state, StateField.CHANGE_5M) / WHOLE);
        if (!(before > 0 && Double.isFinite(before))) {
            return null;
        }
        double ticks = MIN_TICKS * decimal(instrument.tickSize(), instrument.priceDecimals());
        // Trades that alternate between bid and ask are no move either.
        double spread = decimal(value(state, StateField.SPREAD), scale.price());
        double noise = Math.max(Math.max(ticks, spread), MIN_CHANGE * before);
        double direction = Math.signum(price - before);
        if (direction * (price - before) <= noise || direction * (price - origin(signal, before)) <= noise) {
            return null;
        }
        double volume = value(state, isDaily ? StateField.SESSION_RELATIVE_VOLUME : StateField.RELATIVE_VOLUME) / WHOLE;
        return new SignalMove(price, price / before - 1, Math.clamp(volume, 1, MAX_VOLUME));
    }

    /**
     * The price from which a built-in engine has seen the move begin. A new high counts from the old one, unless it is
     * the highest price of some minutes. Then the whole range is the move.
     */
    private static double origin(Signal signal, double otherwise) {
        boolean breaksOut =
                signal.inputs().stream().anyMatch(input -> input.name().equals(SignalReason.BREAKOUT));
        String name = switch (signal.source().engine()) {
            case "reversion" -> "mean";
            case "crossover" -> "long";
            case "range" -> signal.signalClass().equals("NEW_HIGH") == breaksOut ? "minimum" : "maximum";
            default -> "";
        };
        for (Signal.Input input : signal.inputs()) {
            if (input.name().equals(name)) {
                return decimal(input.value(), input.decimals());
            }
        }
        return otherwise;
    }

    private static long value(NewestState state, StateField field) {
        return state.record()[field.ordinal()];
    }

    private static double decimal(long value, int decimals) {
        return value / StrictMath.pow(10, decimals);
    }

    /**
     * Whether both ends of the move are within the range of the bars around it. Bars reflect cancels and corrections,
     * so this is false if the move began or ended at a trade that no longer stands.
     *
     * @param time of the signal
     * @param bars oldest first
     */
    boolean isConfirmedBy(List<Bar> bars, long time) {
        double low = Double.POSITIVE_INFINITY;
        double high = Double.NEGATIVE_INFINITY;
        for (Bar bar : bars.reversed()) {
            if (bar.prices().isPresent() && bar.start() / 1_000 < time + MAX_AGE_MILLIS) {
                low = Math.min(low, bar.prices().get().low().doubleValue());
                high = Math.max(high, bar.prices().get().high().doubleValue());
                if (bar.start() / 1_000 <= time - SPAN_MILLIS && bar.end() / 1_000 <= time) {
                    break;
                }
            }
        }
        if (low > high) {
            // There are no bars that could contradict the move.
            return true;
        }
        double before = price / (1 + change);
        double rounding = MIN_CHANGE * before;
        return Math.min(before, price) >= low - rounding && Math.max(before, price) <= high + rounding;
    }

    double strength() {
        return Math.abs(change) * Math.sqrt(volume);
    }
}
