package dev.bourse.cli.analyse;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Assumptions;

/** Reads the file of US trades with simple code, so that tests can compare it with the results of Bourse. */
public final class UsTrades {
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
        String folder = System.getenv("BOURSE_DATA");
        Path root = Path.of(Objects.requireNonNullElse(System.getProperty("bourse.root"), "."));
        Path data = folder != null ? Path.of(folder) : root.resolve("../shared/data");
        for (Path candidate : List.of(data, root.resolve("../../shared/data"))) {
            if (Files.isReadable(candidate.resolve(name))) {
                return candidate.resolve(name);
            }
        }
        Assumptions.abort("no " + name + " in " + data + ", set its folder with BOURSE_DATA");
        return data;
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
