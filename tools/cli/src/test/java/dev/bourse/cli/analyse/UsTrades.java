package dev.bourse.cli.analyse;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Assumptions;

/** Reads the file of US trades with simple code, so that tests can compare it with the results of Bourse. */
public final class UsTrades {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "../.."));
    private static final String HEADER =
            "ms_since_midnight_NY,symbol,price_x10000,size,exchange,sale_condition,suspicious\n";
    private static final long HOUR = 3_600_000;
    private static final String NAME = "trades/us_trades_20131007_AIG_BAC_IBM_SPY.csv.gz";

    /** Midnight in New York on the day of the file. */
    private static final ZonedDateTime MIDNIGHT =
            ZonedDateTime.of(2013, 10, 7, 0, 0, 0, 0, ZoneId.of("America/New_York"));

    /** A row of the file. The size is in shares. */
    record Trade(Instant time, String symbol, BigDecimal price, long size, int conditions) {
        private static final int OFFICIAL = 0x500_0000;
        /** Cash, next day, seller's option, extended hours, stock-option, average price and price variation. */
        private static final int VOLUME_ONLY = 0x54_240e;
        /** Derivatively priced, out of sequence and prior reference price. */
        private static final int NOT_LAST = 0x200_4200;

        private static final int CLOSING_PRINT = 0x80;

        boolean isOfRegularSession() {
            long sinceMidnight = time.toEpochMilli() - MIDNIGHT.toInstant().toEpochMilli();
            return (sinceMidnight >= 19 * HOUR / 2 && sinceMidnight < 16 * HOUR) || (conditions & CLOSING_PRINT) != 0;
        }

        boolean counts() {
            return (conditions & OFFICIAL) == 0;
        }

        boolean setsHighLow() {
            return counts() && (conditions & VOLUME_ONLY) == 0;
        }

        boolean setsLast() {
            return setsHighLow() && (conditions & NOT_LAST) == 0;
        }
    }

    private UsTrades() {}

    /** Returns the path of the file. If it is missing, the test is skipped. */
    public static Path file() {
        return shared(NAME);
    }

    /** Returns the path of any file of real data, in the same way. */
    public static Path shared(String name) {
        String folder = System.getenv()
                .getOrDefault("BOURSE_DATA", ROOT.resolve("../shared/data").toString());
        Path file = Path.of(folder, name);
        Assumptions.assumeTrue(Files.isReadable(file), "needs " + file + ", set BOURSE_DATA to the folder of the data");
        return file;
    }

    /** Returns the path of a small recording in the repository, which has the format of a real one. */
    public static Path invented(String name) {
        return ROOT.resolve("shared/files/src/test/resources/recordings").resolve(name);
    }

    /**
     * Writes random trades of the same day, from 04:00 to the evening, when it is the next day in UTC. Some have the
     * same millisecond, and those outside the session have the condition of extended hours.
     */
    static Path write(Path folder, int trades) throws IOException {
        List<String> symbols = List.of("ACME", "BOLT", "CORE");
        List<String> conditions =
                List.of("1", "1", "1", "1", "20000020", "20", "20000200", "4800", "20100000", "1000000", "4000000");
        long[] prices = {1_203_000, 87_600, 455_000};
        Random random = new Random(1);
        StringBuilder rows = new StringBuilder(HEADER);
        for (int trade = 0; trade < trades; trade++) {
            long time = 4 * HOUR + (trade - random.nextInt(2) * (trade % 2)) * 17L * HOUR / trades;
            int symbol = random.nextInt(symbols.size());
            prices[symbol] += 25L * random.nextInt(-8, 9);
            boolean extended = time < 19 * HOUR / 2 || time > 16 * HOUR;
            rows.append("%d,%s,%d,%d,P,%s,0\n"
                    .formatted(
                            time,
                            symbols.get(symbol),
                            prices[symbol],
                            random.nextInt(1, 2_000),
                            extended ? "20002000" : conditions.get(random.nextInt(conditions.size()))));
        }
        Path file = folder.resolve("us_trades_20131007_ACME_BOLT_CORE.csv.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(rows.toString().getBytes(StandardCharsets.US_ASCII));
        }
        return file;
    }

    static List<Trade> read(Path file) throws IOException {
        List<Trade> trades = new ArrayList<>();
        try (BufferedReader in = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.US_ASCII))) {
            in.readLine();
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] columns = line.split(",", -1);
                trades.add(new Trade(
                        MIDNIGHT.toInstant().plusMillis(Long.parseLong(columns[0])),
                        columns[1],
                        new BigDecimal(columns[2]).movePointLeft(4),
                        Long.parseLong(columns[3]),
                        Integer.parseInt(columns[5], 16)));
            }
        }
        return trades;
    }
}
