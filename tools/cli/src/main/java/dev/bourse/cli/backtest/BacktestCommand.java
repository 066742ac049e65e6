package dev.bourse.cli.backtest;

import dev.bourse.backtest.Backtest;
import dev.bourse.backtest.BacktestTerms;
import dev.bourse.backtest.FollowSignals;
import dev.bourse.classification.registry.PayloadLoader;
import dev.bourse.cli.analyse.AnalysisOptions;
import dev.bourse.cli.analyse.InputFiles;
import dev.bourse.cli.analyse.NamedEngines;
import dev.bourse.cli.analyse.ResultFolder;
import dev.bourse.cli.simulate.CrowdOptions;
import dev.bourse.files.table.TableFormat;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bourse backtest}: lets a strategy trade against files, a recording of books, or the crowd. */
@Command(
        name = "backtest",
        description = {
            "Backtest a strategy or an engine's signals on historical data, an order book replay or a"
                    + " simulated market.",
            "Writes the trades, equity curve, performance metrics and report.html. Exit codes are the same"
                    + " as for analyse."
        },
        modelTransformer = BacktestCommand.OptionalFiles.class)
public final class BacktestCommand implements Callable<Integer> {
    private static final List<String> OF_CROWD = List.of("--scenario", "--days", "--start");
    private static final List<String> OF_BUILT_IN = List.of("--long", "--short", "--hold", "--quantity");
    private static final List<String> OF_RECORDINGS = List.of("--date", "--symbol", "--max-ratio");

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--strategy",
            paramLabel = "FILE",
            description = "Python strategy file (default: trade the engine's signals).")
    private @Nullable Path strategy;

    @Option(
            names = "--engine",
            paramLabel = "ENGINE",
            description = "Signal engine: range, crossover, reversion, a scan, or a .scan, .py or .onnx file.")
    private List<String> engines = List.of();

    @Option(
            names = "--replay",
            paramLabel = "FILE",
            arity = "1..*",
            description = "Order book recording to trade against. With no recording and no input files, the"
                    + " backtest uses simulated traders.")
    private List<Path> recordings = List.of();

    @Option(names = "--out", paramLabel = "DIR", description = "Output directory (default: result).")
    private Path directory = Path.of("result");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            split = ",",
            description = "Output formats: csv, parquet, arrow (default: csv,parquet).")
    private Set<TableFormat> formats = EnumSet.of(TableFormat.CSV, TableFormat.PARQUET);

    @Option(
            names = {BacktestWorker.OPTION, BacktestWorker.SMALL_OPTION},
            hidden = true,
            description = "Run commands from the Python client.")
    private boolean worker;

    @Option(names = "--tables-only", hidden = true, description = "Skip report.html and the summary.")
    private boolean tablesOnly;

    @Mixin
    private final TradingOptions trading = new TradingOptions();

    @Mixin
    private final AccountOptions account = new AccountOptions();

    @Mixin
    private final AnalysisOptions analysis = new AnalysisOptions();

    @Mixin
    private final InputFiles input = new InputFiles();

    @Mixin
    private final CrowdOptions crowd = new CrowdOptions();

    @Mixin
    private final SweepOptions sweep = new SweepOptions();

    private final @Nullable BarCache cache;

    public BacktestCommand() {
        this(null);
    }

    BacktestCommand(@Nullable BarCache cache) {
        this.cache = cache;
    }

    /** Files are optional here, unlike in other commands, because a backtest can also run against other markets. */
    static final class OptionalFiles implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            PositionalParamSpec files = command.positionalParameters().getFirst();
            return command.remove(files)
                    .addPositional(
                            files.toBuilder().arity("0..*").required(false).build());
        }
    }

    @Override
    public Integer call() throws IOException {
        if (worker) {
            BacktestWorker.serve(spec().root().commandLine().getParseResult().originalArgs());
            return 0;
        }
        refuseOptionsOfOthers();
        input.checkOutput(directory);
        try (NamedEngines followed = isPython() ? NamedEngines.none() : NamedEngines.load(engines, analysis)) {
            return run(followed);
        } catch (ArithmeticException overflow) {
            throw new IllegalArgumentException(
                    "numeric overflow (" + overflow.getMessage()
                            + "), check --cash, --quantity, --slippage-bps, --latency and the strategy",
                    overflow);
        }
    }

    private boolean isPython() {
        return sweep.socket().isPresent() || strategy != null;
    }

    private boolean isCrowd() {
        return input.paths().isEmpty() && recordings.isEmpty();
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }

    private void refuseOptionsOfOthers() {
        boolean files = !input.paths().isEmpty();
        if (!isPython() && engines.size() != 1) {
            throw new ParameterException(
                    spec().commandLine(),
                    "backtest needs --strategy with a .py file, or one --engine, see './bourse backtest --help'");
        }
        if (strategy != null && !strategy.toString().endsWith(".py")) {
            throw AccountOptions.refused("--strategy", strategy, "a Python file ending in .py");
        }
        refuse(files, List.of("--replay"), "together with files");
        refuse(!isCrowd(), OF_CROWD, "with files or --replay, because it configures the simulated traders");
        refuse(!files, List.of("--slippage-bps"), "without files, because the order book determines the slippage");
        refuse(
                !files,
                namesOf("input")
                        .filter(name -> isCrowd() || !OF_RECORDINGS.contains(name))
                        .toList(),
                "without files");
        refuse(isPython(), OF_BUILT_IN, "with --strategy, which decides what to trade");
        refuse(
                isPython() && account.invested().compareTo(BigDecimal.ONE) < 0,
                List.of("--leverage"),
                "below 1 with --strategy, which decides how much to invest");
        refuse(!isPython(), namesOf("sweep").toList(), "without a Python strategy");
        refuse(!isPython() && !isCrowd(), List.of("--seed"), "here, because this backtest involves no randomness");
        refuse(!isPython() && files, List.of("--symbols"), "with files and without a Python strategy");
        refuse(crowd.hasSeed(), List.of("--seeds"), "together with --seed");
        refuse(
                sweep.socket().isPresent(),
                List.of("--strategy", "--param", "--seeds", "--jobs", "--python", "--timeout"),
                "for a strategy that runs in your own process, pass the path to its file");
    }

    private Stream<String> namesOf(String mixin) {
        return Objects.requireNonNull(spec().mixins().get(mixin)).options().stream()
                .map(OptionSpec::longestName);
    }

    private void refuse(boolean condition, List<String> options, String where) {
        for (String option : options) {
            if (condition && spec().commandLine().getParseResult().hasMatchedOption(option)) {
                throw new ParameterException(spec().commandLine(), option + " is not allowed " + where);
            }
        }
    }

    private int run(NamedEngines followed) throws IOException {
        BacktestTerms plain = trading.terms(analysis.rules().calendar());
        var period = new BacktestRun.Period(account.from(plain.calendar()), account.to(plain.calendar()));
        // Only the crowd gets a random seed, so that all other runs are reproducible.
        long seed = isCrowd() || crowd.hasSeed() ? crowd.seed() : 0;
        List<PythonSweep.Case> cases = sweep.cases(seed);
        try (ResultFolder results = new ResultFolder(directory);
                BacktestMarket market = open(results.unfinished())) {
            BacktestTerms full = account.apply(
                    plain, market.symbols(), /* inFiles= */ !input.paths().isEmpty());
            var setup = new BacktestRun.Setup(market, full, period, account.warnings());
            Map<String, String> terms = trading.describe();
            terms.putAll(account.describe());
            terms.putAll(new TreeMap<>(analysis.settings()));
            var report = new BacktestReport(
                    setup,
                    results,
                    directory,
                    formats,
                    tablesOnly,
                    terms,
                    spec().commandLine().getOut());
            var python = new PythonBacktest(report, analysis, engines, crowd.symbols());
            if (sweep.socket().isPresent()) {
                python.serve(sweep.socket().get(), seed);
            } else if (isPython()) {
                python.run(Objects.requireNonNull(strategy), cases, sweep);
            } else {
                follow(followed, report, seed);
            }
            return market.conclude();
        }
    }

    private BacktestMarket open(Path folder) throws IOException {
        if (isCrowd()) {
            return FlowVenue.of(crowd, analysis);
        }
        return recordings.isEmpty()
                ? new RecordedFiles(input, analysis, folder, spec().commandLine(), cache)
                : FlowVenue.of(input.replay(recordings, crowd.symbols()), recordings, analysis);
    }

    private void follow(NamedEngines followed, BacktestReport report, long seed) throws IOException {
        FollowSignals rules = trading.strategy(followed.signalClasses(), account.invested());
        report.run(
                PayloadLoader.scanOf(engines.getFirst())
                        .map(String::strip)
                        .orElseGet(
                                () -> String.valueOf(Path.of(engines.getFirst()).getFileName())),
                seed,
                followed,
                broker -> new SignalTrader(new Backtest(broker, report.setup().terms(), rules), broker),
                () -> trading.describe(rules));
    }
}
