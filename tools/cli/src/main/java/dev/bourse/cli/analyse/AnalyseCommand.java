package dev.bourse.cli.analyse;

import dev.bourse.data.file.Recording;
import dev.bourse.data.record.FeedReport;
import dev.bourse.platform.file.FileFailures;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.tables.TableFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bourse analyse FILE... --out DIR}: writes the states, bars and signals of recorded files. */
@Command(
        name = "analyse",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Runs state and classification over recorded files and writes bars, states, signals"
                + " and rejects.csv.")
public final class AnalyseCommand implements Callable<Integer> {

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private final InputFiles input = new InputFiles();

    @Mixin
    private final AnalysisOptions options = new AnalysisOptions();

    @Option(names = "--out", paramLabel = "DIR", description = "folder of the output files (result)")
    private Path directory = Path.of("result");

    @Option(names = "--format", description = "format of the output files: csv, parquet or arrow (csv)")
    private TableFormat format = TableFormat.CSV;

    @Option(names = "--trades", description = "also writes each trade with the quote in force")
    private boolean trades;

    @Option(names = "--partitions", description = "number of partitions, which does not change the output (1)")
    private int partitions = 1;

    @Option(
            names = "--engines",
            split = ",",
            paramLabel = "ENGINE",
            description = "ids of engines, or .py and .onnx files (range,crossover,reversion)")
    private List<String> engines = new ArrayList<>();

    @Option(
            names = "--warm-up",
            paramLabel = "ROWS",
            description =
                    "ticks of a file above 1 MB to run first without output, so that the code is compiled (100000)")
    private int warmUpRows = 100_000;

    /**
     * Runs the command. The exit code is 0, 1 for an invalid file or setting, 2 for an invalid command line, or 3 if
     * rows were dropped.
     */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new AnalyseCommand()).execute(arguments));
    }

    @Override
    public Integer call() {
        try {
            return warmUpAndRun();
        } catch (IOException | UncheckedIOException | IllegalArgumentException | IllegalStateException invalid) {
            CommandLine line = commandLine();
            line.getErr().println("bourse: " + FileFailures.message(invalid));
            line.getErr().flush();
            return 1;
        }
    }

    /** The sample is read first, so that a second processor compiles the reader while the engines load. */
    private int warmUpAndRun() throws IOException {
        input.checkOutput(directory);
        long began = System.nanoTime();
        try (Recording sample = input.sample(options.settings(), warmUpRows).orElse(null)) {
            double sampleSeconds = secondsSince(began);
            try (NamedEngines loaded = NamedEngines.load(engines, options)) {
                return run(loaded, sample == null ? 0 : sampleSeconds + warmUp(sample, loaded));
            }
        }
    }

    private int run(NamedEngines loaded, double warmUpSeconds) throws IOException {
        long began = System.nanoTime();
        try (ResultFolder results = new ResultFolder(directory);
                InputReport report =
                        new InputReport(results.unfinished(), commandLine().getOut());
                Recording recording = input.read(options.settings(), report)) {
            double readSeconds = secondsSince(began);
            Analysis.Result result;
            try (Analysis analysis = analysis(results.unfinished(), format, loaded, recording)) {
                result = analysis.run();
            }
            if (trades) {
                TradesTable.write(recording, results.unfinished(), format);
            }
            double seconds = secondsSince(began);
            int code = report.conclude(recording.report());
            results.publish();
            print(recording.report(), result, seconds, readSeconds, warmUpSeconds);
            return code;
        }
    }

    /** Processes the first ticks without output, so that the code is compiled. Returns the seconds that it took. */
    private double warmUp(Recording sample, NamedEngines loaded) throws IOException {
        long began = System.nanoTime();
        if (loaded.direct().isPresent()) {
            try (ResultFolder discarded = new ResultFolder(directory);
                    Analysis analysis = analysis(discarded.unfinished(), TableFormat.CSV, loaded, sample)) {
                analysis.run();
            }
        }
        return secondsSince(began);
    }

    private Analysis analysis(Path into, TableFormat as, NamedEngines loaded, Recording recording) throws IOException {
        return new Analysis(into, as, new Partitions(partitions), options, loaded, recording);
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    private void print(
            FeedReport report, Analysis.Result result, double seconds, double readSeconds, double warmUpSeconds) {
        double sinceStart = ManagementFactory.getRuntimeMXBean().getUptime() / 1e3;
        var out = commandLine().getOut();
        if (result.estimates() > 0) {
            out.println("note      cancels that left estimated prices in a bar: " + result.estimates()
                    + ". A larger --set state.ticks=N keeps more trades");
        }
        result.undefined()
                .forEach((topic, reason) -> out.printf("note      %s has no value, because %s%n", topic, reason));

        out.printf(
                Locale.ROOT,
                "written   %,d bars, %,d states, %,d signals, %,d rejects in %s%n",
                result.bars(),
                result.states(),
                result.signals(),
                report.rejections(),
                directory);
        out.printf(
                Locale.ROOT,
                "time      %.3f s from opening the files to the last row, %.3f s of it reading: %,.0f rows/s,"
                        + " start-up %.3f s, of that warm-up %.3f s%n",
                seconds,
                readSeconds,
                report.accepted() / seconds,
                sinceStart - seconds,
                warmUpSeconds);
        out.flush();
    }

    private CommandLine commandLine() {
        if (spec == null) {
            throw new IllegalStateException("not run by picocli");
        }
        return spec.commandLine();
    }
}
