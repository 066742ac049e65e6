package dev.bourse.web.scan;

import dev.bourse.market.formula.FormulaException;
import dev.bourse.platform.http.limit.FairPool;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** One scan with its newest result, shared by all who ask for the same. Used by one thread. */
public final class Scan {

    /** Maximum number of characters of a scan. */
    public static final int MAX_LENGTH = 500;

    /** Maximum number of rows of a result. */
    public static final int MAX_ROWS = 100;

    /** The steps that a run costs besides its formula: to read it, to rank an instrument, and to write a value. */
    private static final int STEPS_OF_READING = 20_000;

    private static final int STEPS_OF_RANKING = 20;
    private static final int STEPS_OF_VALUE = 100;

    final Query query;
    int users;
    long ranAtMillis = Long.MIN_VALUE / 2;

    private final FairPool.Place place;
    private @Nullable ScanResult result;
    private long version;

    /** The text of a scan, and the number of rows that are wanted. */
    public record Query(String text, int limit) {}

    Scan(Query query, FairPool.Place place) {
        this.query = query;
        this.place = place;
    }

    /** The newest result, null before the first run. */
    public @Nullable ScanResult result() {
        return result;
    }

    /** Increases with each result that differs from the one before, and is 0 before the first. */
    public long version() {
        return version;
    }

    /** Frees its place and its memory, although it may still be in a queue. */
    void close() {
        place.close();
        result = null;
    }

    /** Runs the scan, and returns the steps that this has cost. The text is read anew, because columns can change. */
    long run(ScanTable table) {
        long steps = STEPS_OF_READING;
        ScanResult next;
        try {
            ScanParser.Plan plan = ScanParser.parse(query.text(), table.columns(), table.volumeColumn());
            ScanResult.Matches matches = matches(plan, table);
            steps += (long) table.size() * (plan.steps() + STEPS_OF_RANKING)
                    + (long) STEPS_OF_VALUE
                            * matches.rows().size()
                            * plan.shown().size();
            next = matches;
        } catch (FormulaException wrong) {
            next = new ScanResult.Refused(String.valueOf(wrong.getMessage()), wrong.start(), wrong.end());
        }
        if (!next.equals(result)) {
            result = next;
            version++;
        }
        return steps;
    }

    private ScanResult.Matches matches(ScanParser.Plan plan, ScanTable table) {
        double[] truth = plan.condition().values().apply(table);
        double[] rank = plan.rank().values().apply(table);
        // An unknown rank comes last, and equal ones are in the order of their symbols. Adding 0 turns -0 into 0.
        Comparator<Integer> order = (a, b) -> {
            int byRank = Double.compare(rank[a] + 0.0, rank[b] + 0.0);
            return byRank != 0 ? byRank : a - b;
        };
        PriorityQueue<Integer> best = new PriorityQueue<>(order.reversed());
        int total = 0;
        for (int row = 0; row < truth.length; row++) {
            if (truth[row] != 1) {
                continue;
            }
            if (++total <= query.limit()) {
                best.add(row);
            } else if (!best.isEmpty() && order.compare(row, best.element()) < 0) {
                best.remove();
                best.add(row);
            }
        }
        return new ScanResult.Matches(
                total,
                plan.shown(),
                best.stream().sorted(order).map(row -> match(plan, table, row)).toList());
    }

    private static ScanResult.Match match(ScanParser.Plan plan, ScanTable table, int row) {
        List<@Nullable BigDecimal> values = new ArrayList<>();
        plan.shown().forEach(column -> values.add(table.shown(column, row)));
        return new ScanResult.Match(table.symbol(row), values);
    }
}
