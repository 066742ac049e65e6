package dev.bourse.cli.history;

import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.HistoryImport;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.calendar.TradingCalendar;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code bourse history delete SYMBOL KIND FIRST [LAST]}: deletes bars or corporate actions on this machine. */
@Command(
        name = "delete",
        description = "Delete a symbol's bars or corporate actions. A running service recomputes the symbol.")
final class HistoryDeleteCommand implements Callable<Integer> {
    private static final List<String> KINDS = List.of("intraday", "daily", "split", "dividend", "previous_close");

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(index = "0", paramLabel = "SYMBOL", description = "The symbol.")
    private String symbol = "";

    @Parameters(index = "1", paramLabel = "KIND", description = "intraday, daily, split, dividend or previous_close.")
    private String kind = "";

    @Parameters(
            index = "2..3",
            arity = "1..2",
            paramLabel = "TIME",
            description =
                    "The trading date, or an intraday bar's start such as 2026-03-02T14:30:00Z. Give two for a range.")
    private List<String> times = List.of();

    @Option(names = "--folder", paramLabel = "DIR", description = "History directory (default: data/history).")
    private Path folder = Path.of("data", "history");

    @Override
    public Integer call() throws IOException, SQLException {
        if (!KINDS.contains(kind)) {
            throw new IllegalArgumentException("KIND must be one of " + KINDS + ", but is '" + kind + "'");
        }
        try (HistoryImport target =
                new HistoryImport(new HistoryFolder(folder), TradingCalendar.of(TradingCalendar.CONTINUOUS), 0)) {
            target.delete(
                    symbol,
                    BarRecord.Kind.valueOf(kind.toUpperCase(Locale.ROOT)),
                    millis(times.getFirst()),
                    millis(times.getLast()) + 1);
            long deleted = target.finish().bars();
            Objects.requireNonNull(spec).commandLine().getOut().println("deleted   " + deleted + " rows");
            return deleted > 0 ? 0 : 1;
        }
    }

    private long millis(String time) {
        boolean intraday = kind.equals(KINDS.getFirst());
        try {
            return Instant.parse(intraday ? time : time + "T00:00:00Z").toEpochMilli();
        } catch (DateTimeParseException invalid) {
            throw new IllegalArgumentException(
                    "TIME must have the form " + (intraday ? "2026-03-02T14:30:00Z" : "2026-03-02") + ", but is '"
                            + time + "'",
                    invalid);
        }
    }
}
