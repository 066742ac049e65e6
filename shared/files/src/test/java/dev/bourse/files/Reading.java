package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.files.layout.FileTick;
import dev.bourse.files.record.LocalInstruments;
import dev.bourse.files.record.Rejection;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.BarPrice;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.config.Settings;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** All that the reading of files gives, as text. */
final class Reading implements ReadListener {
    /** Such as {@code 2025-03-04T10:00:05Z ABC 10.5 100 buy}. */
    final List<String> ticks = new ArrayList<>();

final List<BarRecord> records = new ArrayList<>();
    final List<String> notes = new ArrayList<>();
    final List<String> rejects = new ArrayList<>();

    /** @param option such as {@code --zone UTC}, or empty */
    static Reading of(String option, Path... files) throws IOException {
        String[] words = option.replaceFirst("--", FileOptions.PREFIX).split(" ", 2);
        Settings settings = Settings.of(option.isEmpty() ? Map.of() : Map.of(words[0], words[1]));
        return of(settings, new LocalInstruments(Universe.EMPTY, true), files);
    }

    static Reading of(Settings settings, LocalInstruments instruments, Path... files) throws IOException {
        Reading reading = new Reading();
        try (Recording recording = Recording.read(List.of(files), FileOptions.from(settings), instruments, reading)) {
            AtomicLong count = new AtomicLong();
            recording.replay(tick -> {
                count.incrementAndGet();
                reading.add(recording.universe().byId(tick.instrument).orElseThrow(), tick);
            });
            assertThat(recording.report().ticks()).isEqualTo(count.get());
            assertThat(recording.report().rejections()).isEqualTo(reading.rejects.size());
        }
        return reading;
    }

    /** A bar with an open is shown as the path through its four prices. */
    private void add(Instrument instrument, FileTick tick) {
        String head = Instant.ofEpochMilli(tick.millis()) + " " + instrument.symbol() + " ";
        BarRecord bar = tick.bar;
        if (bar != null) {
            records.add(bar);
            if (!bar.kind().isBar()) {
                return;
            }
            BarPrice.inOrder(bar.close() >= bar.open()).stream()
                    .limit(tick.opening < tick.nanos ? 3 : 0)
                    .forEach(part -> ticks.add(head + plain(part.of(bar), bar.priceDecimals()) + " 0"));
        }
        int flags = tick.flags;
        String values = TickFlags.kind(flags) == TickFlags.SPLIT
                ? tick.price + ":" + tick.size
                : plain(tick.price, instrument.priceDecimals() + TickFlags.extraPriceDecimals(flags)) + " "
                        + plain(tick.size, instrument.sizeDecimals() + TickFlags.extraSizeDecimals(flags));
        ticks.add(head + values + words(flags));
    }

    private static String plain(long units, int decimals) {
        return BigDecimal.valueOf(units, decimals).stripTrailingZeros().toPlainString();
    }

    private static String words(int flags) {
        return List.of("", " bid", " ask", " cancel", " split").get(TickFlags.kind(flags))
                + (TickFlags.isBuy(flags) ? " buy" : "")
                + (TickFlags.isSell(flags) ? " sell" : "")
                + (TickFlags.setsHighLow(flags) ? "" : " volume-only");
    }

    @Override
    public void understood(String file, List<String> ofFile) {
        notes.addAll(ofFile);
    }

    @Override
    public void rejected(String file, Rejection rejection, String detail) {
        rejects.add(rejection.number() + " " + rejection.verdict().label() + ": " + detail);
    }
}
