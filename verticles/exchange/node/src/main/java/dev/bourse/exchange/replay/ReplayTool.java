package dev.bourse.exchange.replay;

import dev.bourse.exchange.archive.ArchivedJournal;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.journal.JournalException;
import dev.bourse.exchange.journal.JournalReplay;
import dev.bourse.platform.file.FileFailures;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code replay JOURNAL}: replays a journal up to a command, and prints the state of the exchange. */
@Command(
        name = "replay",
        description = "Replays a journal or a day of its archive, and prints the state of the exchange.")
public final class ReplayTool implements Callable<Integer> {
    private static final int EXPECTED_ORDERS = 1 << 16;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "JOURNAL", description = "The journal file, or the folder of a journal's archive.")
    private Path journal = Path.of("");

    @Option(
            names = "--until",
            paramLabel = "N",
            description = "Number of the last command to apply (default: the journal's last).")
    private long until = Long.MAX_VALUE;

    @Option(
            names = "--day",
            paramLabel = "YYYY-MM-DD",
            description = "Replay only this day of an archive, in UTC (default: all days).")
    private @Nullable LocalDate day;

    @Option(
            names = "--book",
            paramLabel = "SYMBOL",
            description = "Print the book of this instrument. Can be repeated.")
    private String[] books = {};

    @Option(names = "--accounts", description = "Print all accounts with their balances.")
    private boolean accounts;

    @Option(names = "--order", paramLabel = "ID", description = "Print all outputs of this order.")
    private long order;

    @Option(names = "--outputs", description = "Print all outputs.")
    private boolean outputs;

    @Override
    public Integer call() throws IOException {
        CommandSpec command = Objects.requireNonNull(spec);
        if (until < 1) {
            throw new ParameterException(command.commandLine(), "--until must be 1 or more, but is " + until);
        }
        PrintWriter out = command.commandLine().getOut();

        ExchangeCore core = new ExchangeCore(EXPECTED_ORDERS);
        StatePrinter printer = new StatePrinter(core.view(), out);
        OutputPrinter history = new OutputPrinter(out, outputs, order);
        try {
            replay(core, history);
        } catch (NoSuchFileException missing) {
            throw missing;
        } catch (IOException | JournalException damaged) {
            printer.summary(core);
            throw new IOException(FileFailures.message(damaged), damaged);
        }
        printer.summary(core);
        if (order != 0 && history.printed() == 0) {
            throw new IllegalArgumentException("no order " + order + " in commands 1 to " + core.commandNumber());
        }
        for (String symbol : books) {
            if (!printer.book(symbol)) {
                throw new IllegalArgumentException("no instrument " + symbol + " after command " + core.commandNumber()
                        + ", expected one of " + printer.instruments());
            }
        }
        if (accounts) {
            printer.accounts();
        }
        return 0;
    }

    /** For a day, the replay starts from the last snapshot before it, but only outputs of that day are printed. */
    private void replay(ExchangeCore core, OutputPrinter history) throws IOException, JournalException {
        LocalDate wanted = day;
        if (!Files.isDirectory(journal)) {
            JournalReplay.replay(journal, until, core, history);
        } else if (wanted == null) {
            ArchivedJournal.replay(journal, 0, Long.MAX_VALUE, until, core, history);
        } else {
            long begin = micros(wanted);
            ArchivedJournal.replay(
                    journal, begin, micros(wanted.plusDays(1)), until, core, (buffer, offset, length) -> {
                        if (core.timestamp() >= begin) {
                            history.onOutput(buffer, offset, length);
                        }
                    });
        }
    }

    private static long micros(LocalDate day) {
        return TimeUnit.SECONDS.toMicros(day.atStartOfDay().toEpochSecond(ZoneOffset.UTC));
    }
}
