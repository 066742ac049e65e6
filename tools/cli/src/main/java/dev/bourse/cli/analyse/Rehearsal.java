package dev.bourse.cli.analyse;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.zip.GZIPOutputStream;
import picocli.CommandLine;

/**
 * Analyses invented files in the working directory, while the JVM records classes and profiles for its AOT cache. The
 * trades have the bursts, pauses and conditions of real ones, since the compiler leaves out what a profile lacks.
 */
public final class Rehearsal {
    private static final int ROWS = 200_000;
    private static final List<String> SYMBOLS = List.of("A", "ACME", "BIG", "LONGER");
    private static final List<String> CONDITIONS = List.of("20002020", "80000000", "4000", "1000000", "a0");
    private static final String EXTENDED_HOURS = "20002000";
    private static final Instant MIDNIGHT = Instant.parse("2025-03-04T00:00:00Z");

    private record Invented(int id, long millis, String symbol, long price, int size, String condition) {
        String asUsTrade() {
            return millis + "," + symbol + "," + price + "," + size + ",N," + condition + ",0";
        }

        String asCsv() {
            return MIDNIGHT.plusMillis(millis) + "," + symbol + "," + BigDecimal.valueOf(price, 4) + "," + size + ","
                    + id + (size % 2 == 0 ? ",buy" : ",sell");
        }
    }

    private Rehearsal() {}

    /** Writes and analyses a file for each kind of reader. */
    public static void run() {
        analyse("ms_since_midnight", Invented::asUsTrade);
        analyse("time,symbol,price,size,id,side", Invented::asCsv);
    }

    private static void analyse(String header, Function<Invented, String> format) {
        Path file = Path.of("trades-20250304.csv.gz");
        try (Writer out = new BufferedWriter(
                new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(file)), StandardCharsets.UTF_8))) {
            out.write(header + "\n");
            invent(format, out);
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
        if (new CommandLine(new AnalyseCommand()).execute(file.toString()) != 0) {
            throw new IllegalStateException("the invented file was not analysed");
        }
    }

    private static void invent(Function<Invented, String> format, Writer out) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        long[] prices = {150_000, 500_000, 1_700_000, 9_000_000};
        long millis = 0;
        for (int id = 1; id <= ROWS; id++) {
            millis += id % 20_011 == 0 ? 1_000_000 : random.nextInt(4) == 0 ? random.nextInt(1_500) : 0;
            int symbol = random.nextInt(prices.length);
            prices[symbol] += random.nextInt(4) == 0 ? 100L * random.nextInt(-2, 3) : 0;
            boolean unusual = random.nextInt(30) == 0;
            String condition = unusual ? CONDITIONS.get(random.nextInt(CONDITIONS.size())) : "1";
            Invented trade = new Invented(
                    id,
                    millis,
                    SYMBOLS.get(symbol),
                    prices[symbol] + (unusual ? random.nextInt(100) : 0),
                    random.nextInt(1, id % 5_003 == 0 ? 1_000_000 : 2_000),
                    id % 100_000 < 2_000 ? EXTENDED_HOURS : condition);
            out.write(format.apply(trade) + "\n");
        }
    }
}
