package dev.bourse.exchange.commandfile;

import dev.bourse.exchange.matching.MatchingPolicy;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderStore;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code match FILE}: applies a command file to an empty order book and writes the results. */
@Command(
        name = "match",
        description = {
            "Apply a file of order commands to an empty order book.",
            "Files ending in .gz are gzip-compressed."
        })
public final class MatchTool implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "The command file, .csv or .csv.gz.")
    private Path file = Path.of("");

    @Option(names = "--trades", paramLabel = "OUT", description = "Write all trades in order.")
    private @Nullable Path tradesFile;

    @Option(names = "--book", paramLabel = "OUT", description = "Write the final book.")
    private @Nullable Path bookFile;

    @Option(
            names = "--checkpoints",
            paramLabel = "OUT",
            description = "Write order book statistics every 100,000 commands.")
    private @Nullable Path checkpointsFile;

    @Option(
            names = "--policy",
            paramLabel = "POLICY",
            converter = PolicyName.class,
            description = "price-time (default), pro-rata or price-size-time.")
    private MatchingPolicy policy = MatchingPolicy.PRICE_TIME;

    @Spec
    private @Nullable CommandSpec spec;

    /** Reads a policy by its name in the API. */
    static final class PolicyName implements ITypeConverter<MatchingPolicy> {
        @Override
        public MatchingPolicy convert(String name) {
            return switch (name) {
                case "price-time" -> MatchingPolicy.PRICE_TIME;
                case "pro-rata" -> MatchingPolicy.PRO_RATA;
                case "price-size-time" -> MatchingPolicy.PRICE_SIZE_TIME;
                default ->
                    throw new TypeConversionException(
                            "must be price-time, pro-rata or price-size-time, but is '" + name + "'");
            };
        }
    }

    @Override
    public Integer call() throws IOException {
        try {
            run();
            return 0;
        } catch (CommandFileException fault) {
            throw new IOException(fault.getMessage(), fault);
        }
    }

    private void run() throws IOException, CommandFileException {
        long commands = 0;
        long start = System.nanoTime();
        try (CommandFile in = CommandFile.open(file);
                Writer tradesOut = writer(tradesFile);
                Writer checkpointsOut = writer(checkpointsFile);
                Writer bookOut = writer(bookFile)) {
            TradeLog trades = new TradeLog(tradesOut);
            OrderBook book = new OrderBook(0, new OrderStore(1 << 12), trades);
            book.setPolicy(policy);
            BookCheckpoints checkpoints = new BookCheckpoints(book, trades, checkpointsOut);
            CommandRunner runner = new CommandRunner(book);
            FileCommand command = new FileCommand();
            while (in.next(command)) {
                trades.sequence(command.sequence);
                runner.run(command);
                checkpoints.done(++commands);
            }
            checkpoints.end(commands);
            BookPrinter.print(book, bookOut);
            Objects.requireNonNull(spec)
                    .commandLine()
                    .getOut()
                    .println(summary(commands, trades, book, System.nanoTime() - start));
        }
    }

    private static String summary(long commands, TradeLog trades, OrderBook book, long nanos) {
        return "%,d commands, %,d rejected, %,d trades of %,d, book digest %016x, in %.1f s"
                .formatted(
                        commands,
                        trades.rejected(),
                        trades.trades(),
                        trades.volume(),
                        BookDigest.of(book),
                        nanos / 1e9);
    }

    private static Writer writer(@Nullable Path path) throws IOException {
        if (path == null) {
            return Writer.nullWriter();
        }
        return new BufferedWriter(new OutputStreamWriter(
                path.toString().endsWith(".gz")
                        ? new GZIPOutputStream(Files.newOutputStream(path))
                        : Files.newOutputStream(path),
                StandardCharsets.UTF_8));
    }
}
