package dev.bourse.data.universe;

import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.RejectionListener;
import dev.bourse.market.instrument.InstrumentDraft;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Instruments of a universe file, which has one of two forms. In the first form, the first line names {@code symbol}
 * and any of {@code price_decimals}, {@code size_decimals}, {@code tick_size}, {@code lot_size},
 * {@code reference_price}. Other columns such as {@code id} are ignored, since the cluster assigns ids. The second form
 * has lines of {@code id,symbol,close,volume,...} without column names, like daily lists of US equities.
 *
 * @param instruments instruments in the order of the file
 * @param report counts of the lines
 */
public record UniverseFile(List<InstrumentDraft> instruments, FeedReport report) {

    /**
     * Reads a whole file.
     *
     * @throws IOException if it cannot be read
     */
    public static UniverseFile read(Path path, RejectionListener rejections) throws IOException {
        Map<String, InstrumentDraft> drafts = new LinkedHashMap<>();
        RecordCounters counters = new RecordCounters(rejections);
        try (BufferedReader lines = Files.newBufferedReader(path, StandardCharsets.ISO_8859_1)) {
            UniverseLines form = null;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                byte[] bytes = line.getBytes(StandardCharsets.ISO_8859_1);
                boolean header = form == null && UniverseLines.isHeader(line);
                if (form == null) {
                    form = header ? UniverseLines.named(line) : UniverseLines.equities();
                }
                RecordVerdict verdict = header ? RecordVerdict.HEADER : form.line(line, drafts);
                counters.count(verdict, bytes, 0, bytes.length);
            }
        }
        return new UniverseFile(List.copyOf(drafts.values()), counters.report());
    }
}
