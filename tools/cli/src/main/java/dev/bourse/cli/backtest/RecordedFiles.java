package dev.bourse.cli.backtest;

import dev.bourse.backtest.FileMarket;
import dev.bourse.cli.analyse.AnalysisOptions;
import dev.bourse.cli.analyse.InputFiles;
import dev.bourse.cli.analyse.InputReport;
import dev.bourse.files.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** Files of bars, trades and quotes as the market of a backtest. */
final class RecordedFiles implements BacktestMarket {
    private final InputFiles input;
    private final AnalysisOptions analysis;
    private final InputReport report;
    private final Recording recording;
    private final RecordingSurvey survey;
    private final AtomicBoolean unreported = new AtomicBoolean(true);
    private final List<String> doubts;
    private final @Nullable BarCache cache;
    private final Optional<BarCache.Key> key;
    private @Nullable Integer code;

    /** @param doubts warnings about the columns */
    record Parsed(Recording recording, RecordingSurvey survey, List<String> doubts) {}

    /** Reads the files, and writes their rejected rows into a folder. */
    RecordedFiles(
            InputFiles input, AnalysisOptions analysis, Path folder, CommandLine command, @Nullable BarCache cache)
            throws IOException {
        this.input = input;
        this.analysis = analysis;
        this.cache = cache;
        this.key =
                cache == null ? Optional.empty() : BarCache.Key.of(input.paths(), input.options(analysis.settings()));
        Optional<Parsed> cached = cache == null || key.isEmpty() ? Optional.empty() : cache.take(key.get());
        this.report = new InputReport(folder, command);
        Parsed parsed = cached.isPresent() ? cached.get() : parse();
        this.recording = parsed.recording();
        this.survey = parsed.survey();
        this.doubts = parsed.doubts();
    }

    private Parsed parse() throws IOException {
        Recording read = null;
        try {
            read = input.read(analysis.settings(), report);
            return new Parsed(read, RecordingSurvey.of(read, analysis.rules().calendar()), report.doubts());
        } catch (IOException | RuntimeException failed) {
            try (report;
                    Recording _ = read) {
                throw failed;
            }
        }
    }

    @Override
    public List<String> symbols() {
        return survey.instruments().stream()
                .map(each -> each.instrument().symbol())
                .toList();
    }

    @Override
    public void play(BacktestRun run) throws IOException {
        FileMarket market = new FileMarket(survey.instruments(), run.terms(), run);
        run.join(market.broker(), market::finish);
        boolean needsStates = !run.engines().isEmpty() || !survey.hasOnlyPlainBars();
        new SignalReplay(recording, analysis, market, run, needsStates).run(unreported.getAndSet(false));
    }

    @Override
    public Map<String, String> describe(long seed) {
        return Map.of("Files", names(input.paths()));
    }

    static String names(List<Path> files) {
        return files.stream().map(path -> String.valueOf(path.getFileName())).collect(Collectors.joining(", "));
    }

    @Override
    public List<String> warnings() {
        return Stream.concat(doubts.stream(), survey.warnings().stream()).toList();
    }

    @Override
    public int conclude() throws IOException {
        if (code == null) {
            code = report.conclude(recording.report());
        }
        return code;
    }

    @Override
    public void close() throws IOException {
        try (report) {
            // Rejected rows are reported while reading, and files of ticks can depend on their neighbours.
            if (cache != null
                    && key.isPresent()
                    && survey.hasOnlyPlainBars()
                    && recording.report().rejections() == 0) {
                cache.put(key.get(), new Parsed(recording, survey, doubts));
            } else {
                recording.close();
            }
        }
    }
}
