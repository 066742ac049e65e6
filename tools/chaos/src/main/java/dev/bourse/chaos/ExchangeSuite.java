package dev.bourse.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs scenarios of the exchange, each with three new nodes.
 *
 * @param heapMegabytes heap of each process
 * @param folder folder of the logs and, during a run, of the nodes' directories
 * @param rate orders a second
 * @param seed seed of the orders
 */
record ExchangeSuite(int heapMegabytes, Path folder, int rate, long seed) {

    /**
     * Runs scenarios and logs their progress.
     *
     * @return whether all results are exact
     */
    boolean run(List<ExchangeScenario> scenarios, Consumer<String> log) {
        List<ExchangeResult> results = new ArrayList<>();
        for (ExchangeScenario scenario : scenarios) {
            Optional<String> impossible = scenario.impossible();
            if (impossible.isPresent()) {
                log.accept(scenario.name() + ": SKIPPED: " + impossible.get());
            } else {
                ExchangeResult result = run(scenario, log);
                results.add(result);
                ExchangeResult.table(List.of(result)).forEach(log);
            }
        }
        log.accept("");
        ExchangeResult.table(results).forEach(log);
        return results.stream().allMatch(ExchangeResult::good);
    }

    /** Runs one scenario. */
    ExchangeResult run(ExchangeScenario scenario, Consumer<String> log) {
        Path logs = folder.resolve(scenario.name());
        log.accept(scenario.name() + ": starting, logs in " + logs);
        try {
            Files.createDirectories(logs);
            try (ExchangeRun run = new ExchangeRun(
                    heapMegabytes, logs, scenario, rate, seed, line -> log.accept(scenario.name() + ": " + line))) {
                scenario.script().accept(run);
                return run.result(scenario.name());
            }
        } catch (IOException | RuntimeException failed) {
            return ExchangeResult.failed(scenario.name(), failed);
        }
    }
}
