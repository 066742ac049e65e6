package dev.bourse.cli.analyse;

import dev.bourse.files.ReadListener;
import dev.bourse.files.layout.RowReader;
import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.Rejection;
import dev.bourse.files.table.Column;
import dev.bourse.files.table.TableFormat;
import dev.bourse.files.table.TableWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;

/** Prints how the files of a command were understood, and writes each dropped row to {@code rejects.csv}. */
public final class InputReport implements ReadListener, AutoCloseable {
    /** The exit code of a command that has written its results without some of the rows. */
    public static final int ROWS_DROPPED = 3;

    private final PrintWriter out;
    private final Progress progress;
    private final TableWriter rejects;
    private final Map<RecordVerdict, String> examples = new EnumMap<>(RecordVerdict.class);
    private final Set<String> doubts = new TreeSet<>();

    /** Creates the file. The progress goes to the command's error stream, since it is no result. */
    public InputReport(Path directory, CommandLine command) throws IOException {
        this.out = command.getOut();
        this.progress = new Progress(command.getErr(), System::nanoTime);
        this.rejects = TableFormat.CSV.create(
                directory,
                "rejects",
                List.of(
                        Column.integer("record"),
                        Column.text("reason"),
                        Column.text("text"),
                        Column.text("detail"),
                        Column.text("file")));
    }

    @Override
    public synchronized void progress(String step, long ticks, long total) {
        progress.show(step, ticks, total);
    }

    @Override
    public void understood(String file, List<String> notes) {
        notes.stream()
                .filter(note -> note.startsWith(RowReader.DOUBT))
                .forEach(note -> doubts.add(note.substring(RowReader.DOUBT.length())));
        out.println("read      " + file + ": " + String.join("\n          ", notes));
        out.flush();
    }

    /** A warning for each doubt about the columns that could make the result of a backtest wrong. */
    public List<String> doubts() {
        return List.copyOf(doubts);
    }

    @Override
    public void rejected(String file, Rejection rejection, String detail) {
        examples.putIfAbsent(rejection.verdict(), detail.isEmpty() ? rejection.excerpt() : detail);
        rejects.integer(rejection.number())
                .text(rejection.verdict().label())
                .text(rejection.excerpt())
                .text(detail)
                .text(file)
                .endRow();
    }

    /**
     * Completes the file, and prints what became of the rows. Returns the exit code, 0 or {@link #ROWS_DROPPED}.
     *
     * @throws IOException if there was neither a tick nor a rejected row
     */
    public int conclude(FeedReport report) throws IOException {
        rejects.close();
        out.printf(
                Locale.ROOT,
                "rows      %,d read, %,d accepted, %,d skipped, %,d rejected%n",
                report.records(),
                report.accepted(),
                report.records() - report.accepted() - report.rejections(),
                report.rejections());
        report.notTicks()
                .forEach((verdict, count) -> out.printf(Locale.ROOT, "          %s: %,d%n", verdict.label(), count));
        report.rejected()
                .forEach((verdict, count) -> out.printf(
                        Locale.ROOT,
                        "          %s: %,d rejected, the first: %s%n",
                        verdict.label(),
                        count,
                        examples.get(verdict)));
        out.flush();
        if (report.accepted() + report.rejections() == 0) {
            throw new IOException("the files contain no trades, quotes or bars");
        }
        return report.rejections() == 0 ? 0 : ROWS_DROPPED;
    }

    @Override
    public void close() throws IOException {
        rejects.close();
    }
}
