package dev.bourse.state.bar;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.indicator.IndicatorCalculator;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The bars and indicators that each instrument has. Immutable. */
public final class BarRules {
    /** Six sizes from a minute to a month, and no indicators. */
    public static final BarRules DEFAULT =
            new BarRules(Map.of(), List.of()).plus(List.of("1m", "5m", "1h:240", "1d:260", "1w:60", "1mo:36"));

    private static final int USUALLY_KEPT = 300;
    private static final int MAX_KEPT = 1_000_000;

    private final SortedMap<BarSize, Integer> kept;
    private final List<BarIndicator> indicators;
    private final Map<BarSize, IndicatorCalculator> calculators;

    private BarRules(Map<BarSize, Integer> sizes, List<BarIndicator> indicators) {
        SortedMap<BarSize, Integer> all = new TreeMap<>(sizes);
        indicators.forEach(indicator -> all.putIfAbsent(indicator.size(), USUALLY_KEPT));
        this.kept = Collections.unmodifiableSortedMap(all);
        this.indicators = BarIndicator.inColumnOrder(indicators);
        this.calculators = this.indicators.stream()
                .collect(Collectors.groupingBy(
                        BarIndicator::size,
                        Collectors.mapping(
                                BarIndicator::indicator,
                                Collectors.collectingAndThen(Collectors.toList(), IndicatorCalculator::new))));
    }

    /**
     * These rules with further sizes. A colon and the number of bars to keep may follow a size, as in {@code 10s:600}.
     *
     * @throws IllegalArgumentException with the invalid entry and what is allowed
     */
    public BarRules plus(List<String> entries) {
        Map<BarSize, Integer> all = new TreeMap<>(kept);
        for (String entry : entries) {
            String[] parts = entry.split(":", 2);
            BarSize size = BarSize.parse(parts[0]);
            all.put(size, parts.length == 1 ? all.getOrDefault(size, USUALLY_KEPT) : count(entry, parts[1]));
        }
        return new BarRules(all, indicators);
    }

    /** The reverse of {@link #toString}. */
    public static BarRules parse(String text) {
        Map<Boolean, List<String>> entries = Pattern.compile("[^{}\\[\\], ]+")
                .matcher(text)
                .results()
                .map(entry -> entry.group().replace('=', ':'))
                .collect(Collectors.partitioningBy(entry -> entry.contains("@")));
        return new BarRules(Map.of(), List.of())
                .plus(entries.getOrDefault(false, List.of()))
                .with(entries.getOrDefault(true, List.of()).stream()
                        .map(BarIndicator::parse)
                        .toList());
    }

    private static int count(String entry, String number) {
        int count = number.matches("\\d{1,7}") ? Integer.parseInt(number) : 0;
        if (count < 2 || count > MAX_KEPT) {
            throw new IllegalArgumentException("the number of bars to keep must be from 2 to " + MAX_KEPT + ", but is '"
                    + number + "' in '" + entry + "'");
        }
        return count;
    }

    /** These rules with no other sizes than these and those of the indicators. */
    public BarRules only(List<BarSize> sizes) {
        Map<BarSize, Integer> selected = new TreeMap<>();
        sizes.forEach(size -> selected.put(size, kept.getOrDefault(size, USUALLY_KEPT)));
        return new BarRules(selected, indicators);
    }

    /** These rules with other indicators. Their sizes are added. */
    public BarRules with(List<BarIndicator> others) {
        return new BarRules(kept, others);
    }

    /** The number of bars that an instrument keeps of each size. */
    public SortedMap<BarSize, Integer> kept() {
        return kept;
    }

    /** The indicators in the order of their columns. */
    public List<BarIndicator> indicators() {
        return indicators;
    }

    List<BarIndicator> indicators(BarSize size) {
        return indicators.stream()
                .filter(indicator -> indicator.size().equals(size))
                .toList();
    }

    /** A calculator of the indicators of a size, if it has any. It is shared, so add bars only to a copy. */
    Optional<IndicatorCalculator> calculator(BarSize size) {
        return Optional.ofNullable(calculators.get(size));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BarRules that && kept.equals(that.kept) && indicators.equals(that.indicators);
    }

    @Override
    public int hashCode() {
        return 31 * kept.hashCode() + indicators.hashCode();
    }

    @Override
    public String toString() {
        return kept + " " + indicators;
    }
}
