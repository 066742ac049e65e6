package dev.bourse.cli.history;

import dev.bourse.cli.analyse.InputFiles;
import dev.bourse.cli.analyse.InputReport;
import dev.bourse.files.Recording;
import dev.bourse.files.layout.FileTick;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.HistoryImport;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bourse history import FILE...}: adds recorded files to the history on this machine. */
@Command(
        name = "import",
        description = {
            "Import trades, quotes, bars, splits and dividends. A signal service computes its states from them,"
                    + " even before its feed starts.",
            "Imported bars replace stored ones for the same symbol and time. You can import while"
                    + " Bourse is running. The exit code is 3 if rows were dropped."
        })
final class HistoryImportCommand implements Callable<Integer> {
    private static final int LISTED_JUMPS = 20;
    private static final int NANOS_PER_MICRO = 1_000;

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private final InputFiles input = new InputFiles();

    @Option(names = "--folder", paramLabel = "DIR", description = "History directory (default: data/history).")
    private Path folder = Path.of("data", "history");

    @Option(
            names = "--calendar",
            paramLabel = "CALENDAR",
            description = "Trading calendar, which sets the hours that a daily bar covers (default: continuous).")
    private String calendar = TradingCalendar.CONTINUOUS;

    @Option(
            names = "--adjusted",
            description = "The bars are already adjusted for all splits up to and including today.")
    private boolean adjusted;

    @Option(
            names = "--adjusted-until",
            paramLabel = "DATE",
            description = "The same for an older download: only for the splits up to and including this date.")
    private @Nullable LocalDate adjustedUntil;

    @Override
    public Integer call() throws IOException {
        CommandLine command = Objects.requireNonNull(spec).commandLine();
        HistoryFolder history = new HistoryFolder(folder);
        // Reading the input reports an invalid calendar.
        TradingCalendar dates = CalendarOptions.of(calendar, Path.of(""), fault -> {});
        LocalDate until = adjusted && adjustedUntil == null
                ? dates.dateOf(Instant.ofEpochMilli(Clock.SYSTEM.millis()))
                : adjustedUntil;
        try (HistoryImport target = new HistoryImport(
                        history,
                        dates,
                        until == null ? 0 : dates.bounds(until).end().toEpochMilli() - 1);
                InputReport report = new InputReport(history.imported(), command);
                Recording recording = input.read(Map.of("calendar", calendar), target.storedPeriod(), report)) {
            int code = report.conclude(recording.report());
            recording.replay(tick ->
                    add(target, recording.universe().byId(tick.instrument).orElseThrow(), tick));
            if (!input.hasBarLength()) {
                target.requireSamePeriod();
            }
            print(target.finish(), dates, code == 0 ? "" : ", rejects in " + history.imported(), command.getOut());
            return code;
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        } catch (SQLException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private static void add(HistoryImport target, Instrument instrument, FileTick tick) {
        if (tick.bar != null) {
            target.add(instrument.symbol(), tick.bar);
        } else if (!TickFlags.opensBar(tick.flags)) {
            target.add(instrument, tick.nanos / NANOS_PER_MICRO, tick.price, tick.size, tick.flags);
        }
    }

    private void print(HistoryImport.Result result, TradingCalendar dates, String rejects, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "imported  %,d ticks and %,d bars into %s%s%n",
                result.ticks(),
                result.bars(),
                folder,
                rejects);
        if (result.replaced() > 0) {
            out.printf(Locale.ROOT, "replaced  %,d stored rows for the same times%n", result.replaced());
        }
        if (result.leftOut() > 0) {
            out.printf(
                    Locale.ROOT,
                    "skipped   %,d rows, because the history already contains ticks for those times%n",
                    result.leftOut());
        }
        if (result.unfinished() > 0) {
            out.printf(
                    Locale.ROOT,
                    "skipped   %,d bars or actions, because they end in the future (calendar %s)%n",
                    result.unfinished(),
                    calendar);
        }
        result.jumps().stream()
                .limit(LISTED_JUMPS)
                .forEach(jump -> out.printf(
                        Locale.ROOT,
                        "warning   %s jumps by a factor of %.3g on %s, %s%n",
                        jump.symbol(),
                        jump.ratio(),
                        dates.dateOf(Instant.ofEpochMilli(jump.until())),
                        jump.from() == jump.until()
                                ? "once its split is applied. If the file is adjusted, import it again with --adjusted"
                                : "and no split explains it"));
        if (result.jumps().size() > LISTED_JUMPS) {
            out.printf(Locale.ROOT, "warning   %,d more jumps%n", result.jumps().size() - LISTED_JUMPS);
        }
        if (result.madeFine()) {
            out.println("note      a price has more than 9 decimals, so prices now have 20 decimals in queries."
                    + " Cast them to DOUBLE before you multiply them");
        }
        out.flush();
    }
}
