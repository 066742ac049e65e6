package dev.bourse.cli.backtest;

import dev.bourse.backtest.BacktestResult;
import dev.bourse.backtest.Measure;
import dev.bourse.files.table.Column;
import dev.bourse.files.table.TableFormat;
import dev.bourse.files.table.TableWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/**
 * Runs a strategy with each combination of parameters and seeds. The results do not depend on the number of threads.
 */
final class PythonSweep {
    private static final int SHOWN = 10;

    private final List<Case> cases;
    private final Map<Integer, Map<Measure, BigDecimal>> measures = new ConcurrentHashMap<>();
    private final Map<Integer, List<String>> warnings = new ConcurrentSkipListMap<>();
    private final ConcurrentSkipListMap<Integer, Throwable> failures = new ConcurrentSkipListMap<>();

    /** The values that differ between the runs of a sweep. */
    record Case(Map<String, String> parameters, long seed) {
        /** Such as {@code window=20 fall=0.01}. */
        String text() {
            return parameters.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
        }
    }

    /** Does one run, on any thread. */
    @FunctionalInterface
    interface Runs {
        BacktestResult of(Case one) throws IOException;
    }

    PythonSweep(List<Case> cases) {
        this.cases = cases;
    }

    /** After a failure, no further run starts. */
    void run(int threads, Runs runs) throws IOException {
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            for (int i = 0; i < cases.size(); i++) {
                int index = i;
                pool.execute(() -> runOne(index, runs));
            }
        }
        if (!failures.isEmpty()) {
            Case failed = cases.get(failures.firstKey());
            Throwable cause = failures.firstEntry().getValue();
            if (!(cause instanceof IOException || cause instanceof IllegalArgumentException)) {
                throw new IllegalStateException("the run of " + failed + " failed", cause);
            }
            throw new IOException(
                    ("with the seed " + failed.seed() + " " + failed.text()).strip() + ": " + cause.getMessage(),
                    cause);
        }
    }

    private void runOne(int index, Runs runs) {
        try {
            if (failures.isEmpty()) {
                BacktestResult result = runs.of(cases.get(index));
                measures.put(index, result.measures());
                warnings.put(index, result.warnings());
            }
        } catch (IOException | RuntimeException | OutOfMemoryError failure) {
            failures.put(index, failure);
        }
    }

    /** Writes the table {@code sweep}, with a row for each run, and the warnings. */
    void write(Path directory, Set<TableFormat> formats) throws IOException {
        BacktestFiles.writeWarnings(directory, formats, firstWarnings());
        List<Column> columns = new ArrayList<>();
        List<String> names = List.copyOf(cases.getFirst().parameters().keySet());
        names.forEach(name -> columns.add(Column.text(name)));
        columns.add(Column.integer("seed"));
        for (Measure measure : Measure.values()) {
            columns.add(Column.decimal(measure.column()));
        }
        for (TableFormat format : formats) {
            try (TableWriter table = format.create(directory, "sweep", columns)) {
                for (int i = 0; i < cases.size(); i++) {
                    cases.get(i).parameters().values().forEach(table::text);
                    table.integer(cases.get(i).seed());
                    for (Measure measure : Measure.values()) {
                        table.decimal(measures.getOrDefault(i, Map.of()).get(measure));
                    }
                    table.endRow();
                }
            }
        }
    }

    /** Prints the best parameters by their mean profit over the seeds. */
    void print(PrintWriter out) {
        Map<String, List<Double>> profits = new LinkedHashMap<>();
        for (int i = 0; i < cases.size(); i++) {
            BigDecimal profit = measures.getOrDefault(i, Map.of()).getOrDefault(Measure.NET_PROFIT, BigDecimal.ZERO);
            profits.computeIfAbsent(cases.get(i).text(), text -> new ArrayList<>())
                    .add(profit.doubleValue());
        }
        String line = "%14s %15s %5s  %s%n";
        out.printf("%n" + line, "Mean profit", "Standard error", "Runs", "Parameters");
        profits.entrySet().stream()
                .sorted(Comparator.comparingDouble(
                        each -> -summary(each.getValue()).getAverage()))
                .limit(SHOWN)
                .forEach(each -> out.printf(
                        line,
                        amount(summary(each.getValue()).getAverage()),
                        each.getValue().size() < 2 ? "" : amount(standardError(each.getValue())),
                        each.getValue().size(),
                        each.getKey()));
        out.println();
        firstWarnings().forEach(warning -> out.println("warning   " + warning));
    }

    private List<String> firstWarnings() {
        return warnings.values().stream()
                .flatMap(List::stream)
                .distinct()
                .limit(SHOWN)
                .toList();
    }

    private static DoubleSummaryStatistics summary(List<Double> values) {
        return values.stream().mapToDouble(value -> value).summaryStatistics();
    }

    private static double standardError(List<Double> values) {
        double mean = summary(values).getAverage();
        double squares = values.stream()
                .mapToDouble(value -> (value - mean) * (value - mean))
                .sum();
        return Math.sqrt(squares / (values.size() - 1) / values.size());
    }

    private static String amount(double value) {
        return String.format(Locale.ROOT, "%,.2f", value);
    }
}
