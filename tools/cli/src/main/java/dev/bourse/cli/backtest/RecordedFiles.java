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
    private @Nullable Integer code;

    /** Reads the files, and writes their rejected rows into a folder. */
    RecordedFiles(InputFiles input, AnalysisOptions analysis, Path folder, CommandLine command) throws IOException {
        this.input = input;
        this.analysis = analysis;
        this.report = new InputReport(folder, command);
        Recording read = null;
        try {
            read = input.read(analysis.settings(), report);
            this.survey = RecordingSurvey.of(read, analysis.rules().calendar());
            this.recording = read;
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
        new SignalReplay(recording, analysis, market, run).run(unreported.getAndSet(false));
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
        return Stream.concat(report.doubts().stream(), survey.warnings().stream())
                .toList();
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
            recording.close();
        }
    }
}
