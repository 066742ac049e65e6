package dev.bourse.files.format;

import dev.bourse.files.FileDay;
import dev.bourse.files.record.LocalInstruments;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.RejectionListener;
import dev.bourse.files.record.SymbolCache;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Parses bytes in one format and stores the ticks as text. */
final class FormatRun {
    static final Instrument ABC = new Instrument(7, "ABC", 2, 0, 1, 1, 0);

    final List<String> ticks = new ArrayList<>();
    final RecordCounters counters = new RecordCounters(RejectionListener.NONE);
    private final RecordFormat format;

    private FormatRun(RecordFormat format) {
        this.format = format;
    }

    /** Has the instrument ABC only, and rejects unknown symbols. */
    static FormatRun closed(TickFormat format) {
        return of(format, new LocalInstruments(Universe.of(List.of(ABC)), false));
    }

    /** Has no instruments, and adds unknown symbols. */
    static FormatRun open(TickFormat format) {
        return of(format, new LocalInstruments(Universe.EMPTY, true));
    }

    private static FormatRun of(TickFormat format, LocalInstruments instruments) {
        FileDay day = new FileDay(LocalDate.of(2013, 10, 7), FileDay.NEW_YORK);
        return new FormatRun(format.reader(new SymbolCache(instruments), day.midnight()));
    }

    FormatRun read(String text) {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    FormatRun read(byte[] bytes) {
        int taken = take(bytes, true);
        if (taken != bytes.length) {
            throw new AssertionError("took " + taken + " of " + bytes.length + " bytes at the end");
        }
        return this;
    }

    int take(byte[] bytes, boolean end) {
        return format.take(
                bytes,
                0,
                bytes.length,
                end,
                (instrument, time, price, size, flags) -> ticks.add(instrument + " " + time + " " + price + " " + size),
                counters);
    }

    /** The number of records by verdict. */
    Map<RecordVerdict, Long> verdicts() {
        Map<RecordVerdict, Long> verdicts = new EnumMap<>(RecordVerdict.class);
        for (RecordVerdict verdict : RecordVerdict.values()) {
            if (counters.count(verdict) > 0) {
                verdicts.put(verdict, counters.count(verdict));
            }
        }
        return verdicts;
    }
}
