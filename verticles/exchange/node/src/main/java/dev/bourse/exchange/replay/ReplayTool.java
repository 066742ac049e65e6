package dev.bourse.exchange.replay;

import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.BoundedReplay;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.session.SequencedExchange;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code replay JOURNAL}: replays a journal up to a command, and prints the state of the exchange. */
@Command(name = "replay", description = "Replay a journal, or one day of it, and print the exchange's state.")
public final class ReplayTool implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "JOURNAL", description = "A journal archive or a node directory.")
    private Path journal = Path.of("");

    @Option(
            names = "--until",
            paramLabel = "N",
            description = "Number of the last command to apply (default: the journal's last).")
    private long until = Long.MAX_VALUE;

    @Option(
            names = "--day",
            paramLabel = "YYYY-MM-DD",
            description = "Replay only this day, in UTC (default: all days).")
    private @Nullable LocalDate day;

    @Option(
            names = "--book",
            paramLabel = "SYMBOL",
            description = "Print this instrument's order book. Can be repeated.")
    private String[] books = {};

    @Option(names = "--accounts", description = "Print all accounts with their balances.")
    private boolean accounts;

    @Option(names = "--order", paramLabel = "ID", description = "Print all outputs for this order.")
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
        OutputPrinter history = new OutputPrinter(out, outputs, order);
        // The state is known before the last outputs are verified, but is printed after them.
        StringWriter state = new StringWriter();
        long commands = replay(history, exchange -> print(exchange, new PrintWriter(state)));
        out.print(state);
        out.flush();
        if (order != 0 && history.printed() == 0) {
            throw new IllegalArgumentException("no order " + order + " in commands 1 to " + commands);
        }
        return 0;
    }

    /**
     * Returns the number of the last command. For a day, the replay starts from the last snapshot before it, but only
     * outputs of that day are printed.
     */
    private long replay(OutputPrinter history, Consumer<SequencedExchange> atEnd) throws IOException {
        if (Files.notExists(journal)) {
            throw new NoSuchFileException(journal.toString());
        }
        LocalDate wanted = day;
        String name = ArchiveContents.read(journal).replayable().name();
        BoundedReplay.Range range = wanted == null
                ? new BoundedReplay.Range(0, Long.MAX_VALUE, until)
                : new BoundedReplay.Range(micros(wanted), micros(wanted.plusDays(1)), until);
        AtomicBoolean found = new AtomicBoolean();
        OutputConsumer inRange = (buffer, offset, length) -> {
            if (Messages.timeOfOutput(buffer, offset) >= range.from()) {
                found.set(true);
                history.onOutput(buffer, offset, length);
            }
        };
        long last = BoundedReplay.run(journal, range, inRange, atEnd).command();
        if (last > until) {
            throw new IllegalArgumentException(
                    "--until must be " + last + " or more, where the replay of " + name + " begins, but is " + until);
        }
        if (wanted != null && !found.get()) {
            throw new IllegalArgumentException("--day must be a day on which the journal has outputs, but is " + wanted
                    + ". The journal is " + name);
        }
        return last;
    }

    private void print(SequencedExchange exchange, PrintWriter out) {
        StatePrinter printer = new StatePrinter(exchange, out);
        printer.summary();
        for (String symbol : books) {
            if (!printer.book(symbol)) {
                throw new IllegalArgumentException("no instrument " + symbol + " after command "
                        + exchange.commandNumber() + ", --book must be one of " + printer.instruments());
            }
        }
        if (accounts) {
            printer.accounts();
        }
    }

    private static long micros(LocalDate day) {
        return TimeUnit.SECONDS.toMicros(day.atStartOfDay().toEpochSecond(ZoneOffset.UTC));
    }
}
