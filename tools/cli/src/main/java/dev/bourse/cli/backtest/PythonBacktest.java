package dev.bourse.cli.backtest;

import dev.bourse.backtest.BacktestResult;
import dev.bourse.cli.analyse.AnalysisOptions;
import dev.bourse.cli.analyse.NamedEngines;
import dev.bourse.cli.strategy.PythonPackage;
import dev.bourse.cli.strategy.StrategyDialogue;
import dev.bourse.cli.strategy.StrategyLink;
import dev.bourse.cli.strategy.StrategyProcess;
import dev.bourse.cli.strategy.StrategyRequest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs a strategy in Python: once, in a sweep, or as often as a Python program asks for it.
 *
 * @param engines those that the user has named
 * @param symbols the instruments to follow in place of those that the strategy names, or none
 */
record PythonBacktest(BacktestReport report, AnalysisOptions analysis, List<String> engines, List<String> symbols) {
    private static final String DONE = "{}";

    /** Runs the strategy of a file for each case. */
    void run(Path file, List<PythonSweep.Case> cases, SweepOptions options) throws IOException {
        try (PythonPackage python = new PythonPackage(options.interpreter())) {
            StrategyProcess process = new StrategyProcess(python, file, options.timeout(), cases.size() > 1);
            if (cases.size() == 1) {
                PythonSweep.Case only = cases.getFirst();
                String title = (file.getFileName() + " " + only.text()).strip();
                process.run(only.parameters(), only.seed(), link -> reported(link, title, only.seed()));
                return;
            }
            PythonSweep sweep = new PythonSweep(cases);
            sweep.run(
                    options.jobs(),
                    one -> process.run(one.parameters(), one.seed(), link -> measured(link, one.seed())));
            report.write(sweep);
        }
    }

    /** Does the runs that a Python program starts, until it closes its socket. A failure ends only its run. */
    void serve(Path socket, long seed) throws IOException {
        report.setup().market().conclude();
        try (StrategyLink link = StrategyLink.to(socket)) {
            while (true) {
                try {
                    reported(link, "a Python strategy", seed);
                } catch (IllegalArgumentException | ArithmeticException refused) {
                    link.write(JsonObject.of("error", refused.getMessage()).encode());
                }
            }
        } catch (StrategyLink.Broken _) {
            // The program needs no further run.
        }
    }

    private boolean reported(StrategyLink link, String title, long usualSeed) throws IOException {
        StrategyRequest request = StrategyRequest.read(link).following(symbols);
        long seed = request.seed().orElse(usualSeed);
        try (NamedEngines loaded = engines(request)) {
            boolean finished =
                    report.run(title, seed, loaded, traders(link, request, seed), () -> Map.of("Strategy", title));
            if (finished) {
                link.write(DONE);
            }
            return finished;
        }
    }

    private BacktestResult measured(StrategyLink link, long seed) throws IOException {
        StrategyRequest request = StrategyRequest.read(link).following(symbols);
        try (NamedEngines loaded = engines(request)) {
            BacktestResult result = new BacktestRun(
                            report.setup(), seed, loaded, Optional.empty(), traders(link, request, seed))
                    .run()
                    .orElseThrow();
            link.write(DONE);
            return result;
        }
    }

    private BacktestRun.Traders traders(StrategyLink link, StrategyRequest request, long seed) {
        return broker -> new StrategyDialogue(
                link, request, broker, report.setup().terms().calendar(), seed);
    }

    /** If no engines are named, a strategy gets the signals of the default engines of a running Bourse. */
    private NamedEngines engines(StrategyRequest request) {
        if (request.wants("signal")) {
            // Loading tells the options which columns the engines need.
            synchronized (analysis) {
                return NamedEngines.load(engines, analysis);
            }
        }
        if (!engines.isEmpty()) {
            throw new IllegalArgumentException("--engine is not allowed for a strategy without on_signal");
        }
        return NamedEngines.none();
    }
}
