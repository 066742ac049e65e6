package dev.bourse.market.message;

import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.indicator.BarInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The order of the columns in a state record: those of {@link StateField}, then those of {@link LookbackField} for each
 * lookback, then the lines of each indicator.
 *
 * @param lookbacks numbers of ticks, each 2 to 10,000, ascending, at most 8 of them
 * @param indicators the indicators over bars
 */
public record StateLayout(List<Integer> lookbacks, List<BarIndicator> indicators) {

    /** @throws IllegalArgumentException if the lookbacks are not allowed. The message says what is allowed */
    public StateLayout {
        lookbacks = List.copyOf(lookbacks);
        indicators = BarIndicator.inColumnOrder(indicators);
        boolean ascending = true;
        for (int i = 1; i < lookbacks.size(); i++) {
            ascending &= lookbacks.get(i - 1) < lookbacks.get(i);
        }
        if (lookbacks.size() > 8 || !ascending || lookbacks.stream().anyMatch(n -> n < 2 || n > 10_000)) {
            throw new IllegalArgumentException(
                    "lookbacks must be up to 8 ascending numbers from 2 to 10000, but are '" + lookbacks + "'");
        }
    }

    /** A layout without indicators. */
    public StateLayout(List<Integer> lookbacks) {
        this(lookbacks, List.of());
    }

    /**
     * This layout with the lookbacks and indicators that have these columns. Other names change nothing.
     *
     * @throws IllegalArgumentException if there would be too many lookbacks, or one that is too long
     */
    public StateLayout withColumns(List<String> names) {
        SortedSet<Integer> allLookbacks = new TreeSet<>(lookbacks);
        List<BarIndicator> allIndicators = new ArrayList<>(indicators);
        for (String name : names) {
            for (LookbackField field : LookbackField.values()) {
                if (name.matches(field.name().toLowerCase(Locale.ROOT) + "_[1-9]\\d{0,8}")) {
                    allLookbacks.add(Integer.valueOf(name.substring(field.name().length() + 1)));
                }
            }
            if (BarInput.named(name).orElse(null) instanceof BarIndicator indicator) {
                allIndicators.add(indicator);
            }
        }
        return new StateLayout(List.copyOf(allLookbacks), allIndicators);
    }

    /** The number of longs in a record. */
    public int stride() {
        int stride = firstIndicatorColumn();
        for (BarIndicator each : indicators) {
            stride += each.indicator().kind().lines().size();
        }
        return stride;
    }

    /** The column after those of the lookbacks. */
    public int firstIndicatorColumn() {
        return StateField.COUNT + lookbacks.size() * LookbackField.COUNT;
    }

    /** The column of a lookback's field, or -1 if the layout does not have this lookback. */
    public int column(int lookback, LookbackField field) {
        int index = lookbacks.indexOf(lookback);
        return index < 0 ? -1 : StateField.COUNT + index * LookbackField.COUNT + field.ordinal();
    }
}
