package dev.bourse.cli.strategy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bourse trade FILE}: {@code python -m bourse_client FILE} with the client of this build. */
@Command(
        name = "trade",
        description = {
            "Run a Python strategy against a running Bourse exchange.",
            "Set BOURSE_KEY and BOURSE_SECRET to your API credentials, or use --demo to create an account."
        })
public final class TradeCommand implements Callable<Integer> {
    private static final long STOP_SECONDS = 30;

    @Parameters(paramLabel = "FILE", description = "Python strategy file.")
    private Path file = Path.of("");

    @Option(names = "--url", paramLabel = "URL", description = "Bourse URL (default: http://localhost:8080).")
    private String url = "http://localhost:8080";

    @Option(names = "--demo", description = "Trade with a new demo account.")
    private boolean demo;

    @Option(
            names = "--symbols",
            paramLabel = "SYMBOL,...",
            description = "Instruments to subscribe to (default: the strategy's symbols, or all if it lists none).")
    private String symbols = "";

    @Option(names = "--param", paramLabel = "NAME=VALUE", description = "Strategy parameter.")
    private Map<String, String> parameters = Map.of();

    @Option(names = "--python", paramLabel = "COMMAND", description = "Python interpreter (default: python3).")
    private String interpreter = "python3";

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("--url=" + url, "--symbols=" + symbols));
        parameters.forEach((name, value) -> arguments.add("--param=" + name + "=" + value));
        if (demo) {
            arguments.add("--demo");
        }
        CompletableFuture<Boolean> cleared = new CompletableFuture<>();
        try (PythonPackage python = new PythonPackage(interpreter)) {
            Process strategy = python.start(file, arguments);
            // At Ctrl-C, the strategy gets the time for its last orders.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                strategy.toHandle().destroy();
                cleared.completeOnTimeout(false, STOP_SECONDS, TimeUnit.SECONDS).join();
            }));
            return strategy.waitFor();
        } finally {
            cleared.complete(true);
        }
    }
}
