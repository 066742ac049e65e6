package dev.bourse.market.indicator;

import java.util.List;
import java.util.Locale;

/** The indicators with their parameters and lines. {@link Formulas} computes them. */
@SuppressWarnings("ImmutableEnumChecker") // the lists are immutable
public enum IndicatorKind {
    SMA(Unit.PRICE, List.of(bars(20))),
    EMA(Unit.PRICE, List.of(bars(20))),
    WMA(Unit.PRICE, List.of(bars(20))),
    BOLLINGER(Unit.PRICE, List.of(bars(20), factor(2)), "", "_upper", "_lower"),
    KELTNER(Unit.PRICE, List.of(bars(20), bars(10), factor(2)), "", "_upper", "_lower"),
    DONCHIAN(Unit.PRICE, List.of(bars(20)), "", "_upper", "_lower"),
    SAR(Unit.PRICE, List.of(factor(0.02), factor(0.2))),
    MACD(Unit.DISTANCE, List.of(bars(12), bars(26), bars(9)), "", "_signal", "_histogram"),
    ATR(Unit.DISTANCE, List.of(bars(14))),
    RSI(Unit.PERCENT, List.of(bars(14))),
    STOCHASTIC(Unit.PERCENT, List.of(bars(14), bars(3), bars(3)), "_k", "_d"),
    WILLIAMS(Unit.PERCENT, List.of(bars(14))),
    ADX(Unit.PERCENT, List.of(bars(14)), "", "_plus", "_minus"),
    AROON(Unit.PERCENT, List.of(bars(25)), "_up", "_down"),
    CCI(Unit.PERCENT, List.of(bars(20))),
    ROC(Unit.PERCENT, List.of(bars(10))),
    MFI(Unit.PERCENT, List.of(bars(14))),
    OBV(Unit.VOLUME, List.of());

    /** The decimals of {@link Unit#PERCENT}. */
    public static final int PERCENT_DECIMALS = 4;

    private final Unit unit;
    private final List<Parameter> parameters;
    private final List<String> lines;

    /** The unit of an indicator's values. */
    public enum Unit {
        PRICE,
        /** A difference of prices. */
        DISTANCE,
        PERCENT,
        VOLUME;

        /** The decimals of values, given those of the instrument's average prices and sizes. */
        public int decimals(int ofAverages, int ofSizes) {
            return switch (this) {
                case PRICE, DISTANCE -> ofAverages;
                case PERCENT -> PERCENT_DECIMALS;
                case VOLUME -> ofSizes;
            };
        }
    }

    /** A number of bars or a factor, with its default. */
    record Parameter(boolean countsBars, double standard) {}

    IndicatorKind(Unit unit, List<Parameter> parameters, String... lines) {
        this.unit = unit;
        this.parameters = parameters;
        this.lines = lines.length == 0 ? List.of("") : List.of(lines);
    }

    /** The name in settings and columns. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }

    public Unit unit() {
        return unit;
    }

    /** For each line, the text that follows the {@link #wireName} in the name of its column. */
    public List<String> lines() {
        return lines;
    }

    List<Parameter> parameters() {
        return parameters;
    }

    private static Parameter bars(int standard) {
        return new Parameter(true, standard);
    }

    private static Parameter factor(double standard) {
        return new Parameter(false, standard);
    }
}
