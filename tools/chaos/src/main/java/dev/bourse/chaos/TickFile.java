package dev.bourse.chaos;

import dev.bourse.market.instrument.Decimals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * A file of generated ticks in time order. Prices follow random walks. Trades have sides and conditions, and some are
 * cancelled. There are quotes and splits. Of each eight symbols, one has only quotes, and one trades around zero with
 * large sizes. The same seed gives the same file.
 *
 * @param symbols number of symbols, which are equally frequent
 * @param rate ticks a second, {@value #MIN_RATE} or more
 * @param seconds duration of a replay at the recorded speed
 * @param seed seed of all random values
 */
record TickFile(int symbols, int rate, int seconds, long seed) {
    static final int MIN_RATE = 1_000;

    private static final long START = 1_700_000_000_000L;
    private static final int FLUSH_CHARS = 1 << 16;
    private static final int KINDS = 8;
    private static final int ONLY_QUOTES = 3;
    private static final int AROUND_ZERO = 5;
    private static final int MAX_SPLITS = 40;
    private static final List<String> SIDES = List.of("buy", "sell", "");
    private static final List<String> CONDITIONS = List.of("W", "Z", "M", "F");

    /** The number of rows in the file, without cancels. */
    long rows() {
        return (long) rate * seconds;
    }

    static String symbol(int number) {
        return String.format(Locale.ROOT, "S%04d", number);
    }

    /** Writes the file. */
    Path write(Path file) {
        Random random = new Random(seed);
        long[] cents = random.longs(symbols, 5_000, 50_000).toArray();
        Arrays.setAll(cents, symbol -> symbol % KINDS == AROUND_ZERO ? 0 : cents[symbol]);
        StringBuilder text =
                new StringBuilder(2 * FLUSH_CHARS).append("timestamp,symbol,kind,price,size,side,conditions,bid,ask\n");
        long betweenSplits = Math.max(rate, rows() / MAX_SPLITS);
        try (Writer out = Files.newBufferedWriter(file)) {
            for (long row = 0; row < rows(); row++) {
                int symbol = random.nextInt(symbols);
                cents[symbol] += random.nextInt(-20, 21);
                String head = (START + row * 1_000 / rate) + "," + symbol(symbol);
                if (row % betweenSplits == betweenSplits / 2) {
                    text.append(head).append(",split,3,2,,,,\n");
                    cents[symbol] = cents[symbol] * 2 / 3;
                } else if (symbol % KINDS == ONLY_QUOTES || random.nextInt(20) == 0) {
                    text.append(head).append(",quote,,,,,").append(Decimals.format(cents[symbol], 2));
                    text.append(',')
                            .append(Decimals.format(cents[symbol] + random.nextInt(1, 4), 2))
                            .append('\n');
                } else {
                    String trade = trade(symbol, cents[symbol], random);
                    text.append(head).append(",trade,").append(trade);
                    if (random.nextInt(500) == 0) {
                        text.append(head).append(",cancel,").append(trade);
                    }
                }
                if (text.length() >= FLUSH_CHARS) {
                    out.append(text);
                    text.setLength(0);
                }
            }
            out.append(text);
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
        return file;
    }

    private static String trade(int symbol, long cents, Random random) {
        long size = (1L + random.nextInt(900)) * (symbol % KINDS == AROUND_ZERO ? 100_000_000_000_001L : 1);
        String condition = random.nextInt(10) == 0 ? CONDITIONS.get(random.nextInt(CONDITIONS.size())) : "";
        return Decimals.format(cents, 2) + "," + size + "," + SIDES.get(random.nextInt(SIDES.size())) + "," + condition
                + ",,\n";
    }
}
