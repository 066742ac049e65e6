package dev.bourse.cli.develop;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The tests that cover a path but are in another module, usually because they need a whole sandbox or Bourse. */
final class CoveringTests {
    private static final String SANDBOX = "verticles/sandbox/server/src/test/java/dev/bourse/sandbox/";
    private static final String CLI = "tools/cli/src/test/java/dev/bourse/cli/";
    private static final String CHECKS = "tools/checks/src/test/java/dev/bourse/checks/";

    /** For each folder or file, test classes by their simple names and folders of tests by their paths. */
    static final Map<String, List<String>> BY_FOLDER = Map.ofEntries(
            covered(".github", "WorkflowsIT"),
            covered("README.md", CHECKS + "document", "ClusterTutorialIT", "CrashTestCommandIT", "RunIT"),
            covered("bourse", "ScriptIT", "SmokeIT"),
            covered("cluster.xml", "shared/platform/src/test/java/dev/bourse/platform/cluster"),
            covered("pom.xml", "."),
            covered("clients/alpaca", "AlpacaClientsIT"),
            covered("clients/binance", "BinanceClientsIT", "BotPairsIT", "CrashTestCommandIT"),
            covered("clients/fix", "CertificationIT"),
            covered(
                    "clients/java",
                    "BinaryFramingTest",
                    "BinaryIT",
                    "BinaryOptionsIT",
                    "BinaryTicksIT",
                    "LiveMarketIT"),
            covered("clients/junit", "SandboxExtensionIT"),
            covered("clients/python", "LiveMarketIT", "StrategiesIT"),
            covered("clients/typescript", "LiveMarketIT"),
            covered(
                    "docs",
                    CHECKS + "document",
                    "FilesDocumentIT",
                    "HistoryDocumentIT",
                    "TutorialsIT",
                    "ClusterTutorialIT"),
            covered("k8s", CHECKS + "manifest"),
            covered("tools/backtest", CLI + "backtest", "StrategiesIT"),
            covered("tools/chaos/venues", "VenueIT"),
            covered("tools/crashtest", CLI + "crashtest", "BotPairsIT"),
            covered("verticles/sandbox/alpaca", SANDBOX + "alpaca", "FaultMatrixIT"),
            covered("verticles/sandbox/binance", SANDBOX + "binance", "FaultMatrixIT"),
            covered("verticles/sandbox/dialect", SANDBOX + "alpaca", SANDBOX + "binance", "FaultMatrixIT"),
            covered("verticles/exchange/client", "verticles/exchange/node"),
            covered("verticles/exchange/gateway/model", "verticles/exchange/gateway", "OrderEntryIT"),
            covered("verticles/sandbox/server", CLI + "sandbox"),
            covered("verticles/sandbox/simulator", CLI + "simulate"),
            covered("verticles/standalone", "RunIT", "SmokeIT"),
            covered("webroot/src", "LiveMarketIT", "SandboxBrowserIT", "SmokeIT"),
            covered("webroot/test/browser", "LiveMarketIT", "SandboxBrowserIT", "SmokeIT"));

    private CoveringTests() {}

    /**
     * Returns the classes and folders of tests that cover a path, including the path itself. Production code is covered
     * by all tests of its module.
     *
     * @param path relative to the root of the tree
     */
    static List<String> of(Path path) {
        Path folder = Path.of(path.toString().replaceFirst("/src/main(/.*)?$", ""));
        boolean isTests = folder.toString().contains("/src/test");
        Stream<String> elsewhere = BY_FOLDER.entrySet().stream()
                .filter(entry -> Path.of(entry.getKey()).startsWith(folder) || folder.startsWith(entry.getKey()))
                .flatMap(entry -> entry.getValue().stream());
        return Stream.concat(Stream.of(folder.toString()), isTests ? Stream.empty() : elsewhere)
                .toList();
    }

    private static Map.Entry<String, List<String>> covered(String folder, String... tests) {
        return Map.entry(folder, List.of(tests));
    }
}
