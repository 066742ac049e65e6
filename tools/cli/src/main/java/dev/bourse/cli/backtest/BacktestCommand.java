package dev.bourse.cli.backtest;

import dev.bourse.cli.analyse.AnalysisOptions;
import dev.bourse.cli.analyse.InputFiles;
import dev.bourse.cli.analyse.InputReport;
import dev.bourse.cli.analyse.NamedEngines;
import dev.bourse.cli.analyse.ResultFolder;
import dev.bourse.data.file.Recording;
import dev.bourse.simulation.backtest.Backtest;
import dev.bourse.simulation.backtest.BacktestResult;
import dev.bourse.simulation.backtest.BacktestTerms;
import dev.bourse.simulation.backtest.FileMarket;
import dev.bourse.simulation.backtest.RecordedInstrument;
import dev.bourse.simulation.backtest.TradingStrategy;
import dev.bourse.simulation.backtest.report.ReportPage;
import dev.bourse.tables.TableFormat;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bourse backtest --engine E FILE...}: trades the signals of an engine in a recorded market. */
@Command(
        name = "backtest",
        description = {
            "Trades the signals of an engine in recorded files.",
            "It writes trades, equity, measures and report.html. The exit codes are those of analyse."
        })
public final class BacktestCommand implements Callable<Integer> {
    private static final String PAGE = "report.html";
    private static final String LINE = "%-20s %s%n";

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--engine",
            paramLabel = "ENGINE",
            required = true,
            description = "The engine: range, crossover, reversion, or a .py or .onnx file.")
    private String engine = "";

    @Option(names = "--out", paramLabel = "DIR", description = "Folder of the output files (default: result).")
    private Path directory = Path.of("result");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            split = ",",
            description = "Formats of the tables: csv, parquet, arrow (default: csv,parquet).")
    private Set<TableFormat> formats = EnumSet.of(TableFormat.CSV, TableFormat.PARQUET);

    @Mixin
    private final TradingOptions trading = new TradingOptions();

    @Mixin
    private final AccountOptions account = new AccountOptions();

    @Mixin
    private final AnalysisOptions analysis = new AnalysisOptions();

    @Mixin
    private final InputFiles input = new InputFiles();

    @Override
    public Integer call() throws IOException {
        try (NamedEngines engines = NamedEngines.load(List.of(engine), analysis)) {
            return run(engines, Objects.requireNonNull(spec).commandLine().getOut());
        } catch (ArithmeticException overflow) {
            throw new IllegalArgumentException(
                    "a number does not fit (" + overflow.getMessage()
                            + "), check --cash, --quantity, --slippage-bps, --latency and the strategy",
                    overflow);
        }
    }

    private int run(NamedEngines engines, PrintWriter out) throws IOException {
        BacktestTerms plain = trading.terms(analysis.rules().calendar());
        var period = new SignalReplay.Period(account.from(plain.calendar()), account.to(plain.calendar()));
        input.checkOutput(directory);
        try (ResultFolder results = new ResultFolder(directory);
                InputReport report = new InputReport(
                        results.unfinished(), Objects.requireNonNull(spec).commandLine());
                Recording recording = input.read(analysis.settings(), report)) {
            RecordingSurvey survey = RecordingSurvey.of(recording, plain.calendar());
            List<RecordedInstrument> instruments = survey.instruments();
            BacktestTerms terms = account.apply(
                    plain,
                    instruments.stream().map(each -> each.instrument().symbol()).toList());
            ReportPage page = new ReportPage();
            TradingStrategy strategy;
            BacktestResult result;
            List<String> traded;
            try (BacktestFiles files = new BacktestFiles(results.unfinished(), formats, page)) {
                FileMarket market = new FileMarket(instruments, terms, files);
                traded = market.broker().account().investments();
                strategy = trading.strategy(engines.signalClasses(), Math.max(1, traded.size()), account.invested());
                Backtest backtest = new Backtest(market.broker(), terms, strategy);
                result = new SignalReplay(recording, analysis, engines, market, backtest, period, page).run();
                files.write(result);
            }
            int code = report.conclude(recording.report());
            if (result.months().isEmpty() && (period.from() != 0 || period.to() != Long.MAX_VALUE)) {
                throw new IllegalArgumentException("the files have no prices between --from and --to");
            }
            result = result.withWarnings(untraded(result, Set.copyOf(traded))).withWarnings(survey.warnings());
            Map<String, String> described = describe(strategy);
            String title = "Backtest of " + Path.of(engine).getFileName();
            Files.writeString(
                    results.unfinished().resolve(PAGE),
                    page.html(title, described, result, terms.calendar().zone()));
            results.publish();
            print(described, result, out);
            return code;
        }
    }

    private static List<String> untraded(BacktestResult result, Set<String> traded) {
        long untraded = result.instruments().stream()
                .filter(each -> each.orders() == 0 && traded.contains(each.symbol()))
                .count();
        return untraded == 0
                ? List.of()
                : List.of("Instruments without an order: " + untraded + ". They had no signal to trade, or their"
                        + " position is below the smallest size (see --quantity, --leverage and --size-decimals).");
    }

    private Map<String, String> describe(TradingStrategy strategy) {
        Map<String, String> described = trading.describe(strategy);
        described.putAll(account.describe());
        described.put(
                "Files",
                input.paths().stream()
                        .map(path -> String.valueOf(path.getFileName()))
                        .collect(Collectors.joining(", ")));
        described.putAll(new TreeMap<>(analysis.settings()));
        return described;
    }

    private void print(Map<String, String> described, BacktestResult result, PrintWriter out) {
        out.println();
        described.forEach((name, text) -> out.printf(LINE, name, text));
        out.println();
        result.measures().forEach((measure, value) -> out.printf(LINE, measure.label(), measure.format(value)));
        if (!result.warnings().isEmpty()) {
            out.println();
            result.warnings().forEach(warning -> out.println("warning   " + warning));
        }
        out.printf("%nThe charts are in %s, and the tables beside it.%n", directory.resolve(PAGE));
    }
}
