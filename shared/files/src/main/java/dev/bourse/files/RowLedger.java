package dev.bourse.files;

import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.Rejection;
import dev.bourse.files.record.RejectionListener;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;

/** Accounts for each row of the files: its origin, its verdict, and the reason if it is dropped. */
final class RowLedger {
    private static final int ROW_BITS = 40;
    private static final long LAST_ROW = (1L << ROW_BITS) - 1;

    private final ReadListener listener;
    private final List<String> files = new ArrayList<>();
    private final BitSet reversed = new BitSet();
    private final RecordCounters counters = new RecordCounters(RejectionListener.NONE);
    /** The origin of row 0 of the current file. If the newest row is first, the bits of the rows are inverted. */
    private long rowZero;

    private long lastOrigin = -1;
    private RecordVerdict lastVerdict = RecordVerdict.ACCEPTED;

    RowLedger(ReadListener listener) {
        this.listener = listener;
    }

    /** The following rows are those of this file. */
    void begin(String file, boolean newestFirst) {
        reversed.set(files.size(), newestFirst);
        rowZero = ((long) files.size() << ROW_BITS) | (newestFirst ? LAST_ROW : 0);
        files.add(file);
    }

    /** The {@link FileTick#origin} of a row of the current file. */
    long origin(long row) {
        return rowZero ^ row;
    }

    /** The number of the file with a row. */
    static int file(long origin) {
        return (int) (origin >>> ROW_BITS);
    }

    RecordCounters counters() {
        return counters;
    }

    /** Counts and reports a row that is dropped. */
    void reject(long origin, RecordVerdict verdict, String text, String detail) {
        int file = file(origin);
        long row = (reversed.get(file) ? ~origin : origin) & LAST_ROW;
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        Rejection rejection = Rejection.of(row, verdict, bytes, 0, bytes.length);
        counters.count(rejection);
        listener.rejected(files.get(file), rejection, detail);
    }

    /** Changes the verdict on an accepted row because of one of its ticks. The first rejection of a row stays. */
    void revise(long origin, RecordVerdict verdict, Supplier<String> text, String detail) {
        counters.ticks(-1);
        RecordVerdict before = origin == lastOrigin ? lastVerdict : RecordVerdict.ACCEPTED;
        if (!before.rejected()) {
            lastOrigin = origin;
            lastVerdict = verdict;
            counters.adjust(before, -1);
            if (verdict.rejected()) {
                reject(origin, verdict, text.get(), detail);
            } else {
                counters.adjust(verdict, 1);
            }
        }
    }
}
