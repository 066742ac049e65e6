package dev.bourse.bench.simulate;

import dev.bourse.cli.backtest.BacktestCommand;
import dev.bourse.cli.strategy.PythonPackage;
import dev.bourse.cli.strategy.StrategyProcess;
import dev.bourse.cli.strategy.StrategyRequest;
import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The steps of a strategy in Python against the crowd, in turns with empty lines over the same kind of socket. Each
 * Python process measures its own steps by the wall clock, from its first to its last.
 */
final class StrategyAgainstSocket {
    private static final String EMPTY = "empty round trip";
    private static final int STEPS = 100_000;
    private static final String PROGRAM = """
            import time
            from bourse_client import Strategy

            class Measured(Strategy):
                def on_start(self):
                    self.run, self.began, self.last = self._runtime.market, time.perf_counter(), 0.0

                def heard(self, value):
                    self.last = value
                    if self.run._steps >= %d:
                        self.stop()

                def on_stop(self):
                    with open(__file__ + ".rate", "w") as rate:
                        print(self.run._steps / (time.perf_counter() - self.began), file=rate)

            class Contender(Measured):
            """.formatted(STEPS);
    private static final Map<String, String> CONTENDERS = new LinkedHashMap<>();

    static {
        CONTENDERS.put(EMPTY, """
                    def on_start(self):
                        super().on_start()
                        send, receive = self.run._send, self.run._lines.readline
                        for self.run._steps in range(1, %d + 1):
                            send(b"\\n")
                            receive()
                        self.stop()
                """.formatted(STEPS));
        CONTENDERS.put("on_trade", "    def on_trade(self, trade): self.heard(trade.price)");
        CONTENDERS.put("on_book, 5 levels", "    def on_book(self, book): self.heard(book.bids)");
    }

    private final Path folder = Files.createTempDirectory("bourse-bench");
    private final Path file = folder.resolve("contender.py");

    StrategyAgainstSocket() throws IOException {}

    void print(int runs) throws IOException {
        Map<String, List<Double>> rates = new LinkedHashMap<>();
        try {
            // The first turn warms up.
            for (int run = -1; run < runs; run++) {
                for (Map.Entry<String, String> contender : CONTENDERS.entrySet()) {
                    double rate = measure(contender.getKey(), contender.getValue());
                    if (run >= 0) {
                        rates.computeIfAbsent(contender.getKey(), name -> new ArrayList<>())
                                .add(rate);
                    }
                }
            }
        } finally {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(each);
                }
            }
        }
        double empty = median(rates.getOrDefault(EMPTY, List.of()));
        System.out.printf("%n| Python | steps/s | share of the empty round trip |%n|---|---|---|%n");
        rates.forEach((name, all) ->
                System.out.printf(Locale.ROOT, "| %s | %,.0f | %.2f |%n", name, median(all), median(all) / empty));
    }

    private double measure(String name, String methods) throws IOException {
        Files.writeString(file, PROGRAM + methods + "\n");
        if (name.equals(EMPTY)) {
            echo();
        } else {
            String[] arguments = {
                "--strategy=" + file, "--symbols=AERO01", "--seed=7", "--days=5", "--out=" + folder.resolve("result")
            };
            if (CommandLines.of(new BacktestCommand())
                            .setOut(new PrintWriter(Writer.nullWriter()))
                            .execute(arguments)
                    != 0) {
                throw new IOException("the backtest has failed");
            }
        }
        return Double.parseDouble(Files.readString(Path.of(file + ".rate")));
    }

    private void echo() throws IOException {
        try (PythonPackage python = new PythonPackage("python3")) {
            new StrategyProcess(python, file, Duration.ofMinutes(1), true).run(Map.of(), 0, link -> {
                StrategyRequest.read(link);
                link.write("{\"time\":0,\"seed\":0,\"symbols\":[],\"instruments\":[]}");
                while (link.read().isEmpty()) {
                    link.write("");
                }
                // At its end, a strategy asks for its cash and equity.
                link.write("[0,0]");
                link.read();
                link.write("{}");
                return true;
            });
        }
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
