package dev.bourse.cli.backtest;

import dev.bourse.backtest.BacktestResult;
import dev.bourse.backtest.report.ReportPage;
import dev.bourse.cli.analyse.NamedEngines;
import dev.bourse.cli.analyse.ResultFolder;
import dev.bourse.files.table.TableFormat;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Runs backtests, and writes their results to the folder and the console.
 *
 * @param directory the folder as the user has named it
 * @param terms the terms that all runs share, by name
 */
record BacktestReport(
        BacktestRun.Setup setup,
        ResultFolder results,
        Path directory,
        Set<TableFormat> formats,
        boolean tablesOnly,
        Map<String, String> terms,
        PrintWriter out) {
    private static final String PAGE = "report.html";
    private static final String LINE = "%-20s %s%n";

    /**
     * Does one run, and reports it unless the trader has abandoned it.
     *
     * @param trader describes the trader by name, after the run
     */
    boolean run(
            String title,
            long seed,
            NamedEngines engines,
            BacktestRun.Traders traders,
            Supplier<Map<String, String>> trader)
            throws IOException {
        ReportPage page = new ReportPage();
        BacktestResult result;
        try (BacktestFiles files = new BacktestFiles(results.unfinished(), formats, page)) {
            Optional<BacktestResult> finished =
                    new BacktestRun(setup, seed, engines, Optional.of(files), traders).run();
            if (finished.isEmpty()) {
                return false;
            }
            result = finished.get();
            files.write(result);
        }
        setup.market().conclude();
        if (tablesOnly) {
            results.publish();
            return true;
        }
        Map<String, String> described = new LinkedHashMap<>(trader.get());
        described.putAll(terms);
        described.putAll(setup.market().describe(seed));
        Files.writeString(
                results.unfinished().resolve(PAGE),
                page.html(
                        "Backtest of " + title,
                        described,
                        result,
                        setup.terms().calendar().zone()));
        results.publish();
        out.println();
        described.forEach((name, text) -> out.printf(LINE, name, text));
        out.println();
        result.measures().forEach((measure, value) -> out.printf(LINE, measure.label(), measure.format(value)));
        if (!result.warnings().isEmpty()) {
            out.println();
            result.warnings().forEach(warning -> out.println("warning   " + warning));
        }
        out.printf("%nThe charts are in %s, and the tables are in the same directory.%n", directory.resolve(PAGE));
        return true;
    }

    /** Reports a sweep that has run. */
    void write(PythonSweep sweep) throws IOException {
        setup.market().conclude();
        sweep.write(results.unfinished(), formats);
        results.publish();
        sweep.print(out);
        out.printf(
                "All runs are in %s. A single run also writes charts.%n",
                directory.resolve("sweep." + formats.iterator().next()));
    }
}
