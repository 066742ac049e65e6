package dev.bourse.cli.backtest;

import dev.bourse.backtest.BacktestTerms;
import dev.bourse.backtest.FollowSignals;
import dev.bourse.market.calendar.Durations;
import dev.bourse.market.calendar.TradingCalendar;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code backtest} that choose the strategy and the terms. */
final class TradingOptions {
    private static final Set<String> USUAL_LONG = Set.of("UP", "BUY", "LONG", "ABOVE", "NEW_HIGH", "LOW", "MATCH");
    private static final Set<String> USUAL_SHORT = Set.of("DOWN", "SELL", "SHORT", "BELOW", "NEW_LOW", "HIGH");

    @Option(
            names = "--long",
            split = ",",
            paramLabel = "CLASS",
            description = "Signal classes to go long on (default: inferred from the class names).")
    private Set<String> longClasses = new TreeSet<>();

    @Option(
            names = "--short",
            split = ",",
            paramLabel = "CLASS",
            description = "Signal classes to go short on (default: inferred from the class names).")
    private Set<String> shortClasses = new TreeSet<>();

    @Option(
            names = "--hold",
            split = ",",
            paramLabel = "CLASS",
            description = "Signal classes that leave the position unchanged.")
    private Set<String> holdClasses = new TreeSet<>();

    @Option(names = "--cash", paramLabel = "AMOUNT", description = "Starting cash (default: 100000).")
    private BigDecimal cash = new BigDecimal(100_000);

    @Option(
            names = "--quantity",
            paramLabel = "N",
            description = "Position size (default: an equal share of the equity).")
    private @Nullable BigDecimal quantity;

    @Option(
            names = "--latency",
            paramLabel = "TIME",
            description = "Delay before an order reaches the market (default: 10ms).")
    private String latency = "10ms";

    @Option(names = "--fee-bps", paramLabel = "N", description = "Fee in basis points of the trade value (default: 1).")
    private BigDecimal feeBps = BigDecimal.ONE;

    @Option(
            names = "--maker-fee-bps",
            paramLabel = "N",
            description = "Maker fee in basis points (default: same as --fee-bps).")
    private @Nullable BigDecimal makerFeeBps;

    @Option(names = "--fee-per-unit", paramLabel = "AMOUNT", description = "Additional fee per share (default: 0).")
    private BigDecimal feePerUnit = BigDecimal.ZERO;

    @Option(names = "--min-fee", paramLabel = "AMOUNT", description = "Minimum fee per executed order (default: 0).")
    private BigDecimal minFee = BigDecimal.ZERO;

    @Option(
            names = "--slippage-bps",
            paramLabel = "N",
            description = "Slippage on taker fills, in basis points (default: 0).")
    private BigDecimal slippageBps = BigDecimal.ZERO;

    @Option(
            names = "--money-decimals",
            paramLabel = "N",
            description = "Number of decimal places in fees and amounts (default: 2).")
    private int moneyDecimals = 2;

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            description = "Sampling interval for the equity curve (default: 1m).")
    private String interval = "1m";

    /** @throws IllegalArgumentException if an option is invalid */
    BacktestTerms terms(TradingCalendar calendar) {
        return new BacktestTerms(
                cash,
                duration("--latency", latency),
                fees(),
                slippageBps,
                moneyDecimals,
                duration("--interval", interval),
                calendar);
    }

    private BacktestTerms.Fees fees() {
        return new BacktestTerms.Fees(feeBps, Objects.requireNonNullElse(makerFeeBps, feeBps), feePerUnit, minFee);
    }

    /**
     * Creates the built-in strategy.
     *
     * @param classes the classes of the engine
     * @param invested how many times the equity all positions together are worth
     * @throws IllegalArgumentException if the options do not fit them
     */
    FollowSignals strategy(List<String> classes, BigDecimal invested) {
        List<String> free = new ArrayList<>(classes);
        for (String name : Stream.of(longClasses, shortClasses, holdClasses)
                .flatMap(Set::stream)
                .toList()) {
            if (!free.remove(name)) {
                throw new IllegalArgumentException("--long, --short and --hold must list classes from " + classes
                        + ", each only once, but include '" + name + "'");
            }
        }
        BigDecimal fixed = quantity;
        if (fixed != null && fixed.signum() <= 0) {
            throw new IllegalArgumentException("--quantity must be more than 0, but is '" + fixed + "'");
        }
        boolean byName = longClasses.isEmpty() && shortClasses.isEmpty();
        FollowSignals strategy = new FollowSignals(
                byName ? among(free, USUAL_LONG) : longClasses,
                byName ? among(free, USUAL_SHORT) : shortClasses,
                holdClasses,
                Optional.ofNullable(fixed),
                invested);
        if (strategy.longClasses().isEmpty() && strategy.shortClasses().isEmpty()) {
            throw new IllegalArgumentException(
                    "specify at least one of the classes " + classes + " with --long or --short");
        }
        return strategy;
    }

    /** Describes the built-in strategy as readable text, by label. */
    Map<String, String> describe(FollowSignals strategy) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("Long in", String.join(", ", strategy.longClasses()));
        lines.put("Short in", String.join(", ", strategy.shortClasses()));
        lines.put("Hold in", String.join(", ", strategy.holdClasses()));
        lines.values().removeIf(String::isEmpty);
        lines.put("Position", quantity == null ? "an equal share of the equity" : quantity.toPlainString());
        return lines;
    }

    /** The terms as readable text, by label. */
    Map<String, String> describe() {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("Cash", cash.toPlainString());
        lines.put("Latency", latency);
        lines.put(
                "Fee rates",
                feeBps + " bps taker, " + fees().makerBps() + " bps maker, plus " + feePerUnit + " per unit");
        if (minFee.signum() != 0) {
            lines.put("Minimum fee", minFee.toPlainString());
        }
        lines.put("Slippage", slippageBps + " bps");
        return lines;
    }

    private static Set<String> among(List<String> classes, Set<String> usual) {
        return classes.stream()
                .filter(name -> usual.contains(name.toUpperCase(Locale.ROOT)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static Duration duration(String option, String text) {
        try {
            return Durations.parse(text);
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    option + " must be a duration such as 0ms, 5s or 1d, but is '" + text + "'", invalid);
        }
    }
}
