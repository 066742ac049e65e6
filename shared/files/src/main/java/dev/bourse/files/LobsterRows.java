package dev.bourse.files;

import dev.bourse.files.layout.Row;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * The lines of LOBSTER as rows. A message is a trade or a change of the book. It is followed by a row for its line of
 * the orderbook file, which is a quote if the best level has changed.
 */
final class LobsterRows implements RowSource {
    private static final List<String> MESSAGE = List.of("time", "type", "side", "price", "size");
    private static final List<String> QUOTE = List.of("time", "bid", "bid_size", "ask", "ask_size");

    private final SourceFile file;
    private final long midnight;
    private final FileDay day;
    private final RowCells cells = new RowCells();

    LobsterRows(SourceFile file, FileDay day) {
        this.file = file;
        this.day = day;
        this.midnight = Duration.between(Instant.EPOCH, day.midnight()).toNanos();
    }

    @Override
    public void scan(Predicate<Row> rows, Faults faults) throws IOException {
        try (LobsterReader events = LobsterReader.open(file)) {
            long[] best = new long[4];
            for (boolean wanted = true; wanted && events.next(); ) {
                wanted = rows.test(message(events)) && (events.levels() == 0 || rows.test(quote(events, best)));
            }
        }
    }

    private Row message(LobsterReader event) {
        String type = switch (event.type()) {
            case SUBMIT, CANCEL, DELETE -> "change";
            case EXECUTE, EXECUTE_HIDDEN -> "trade";
            case CROSS -> event.size() == 0 ? "status" : "trade";
            case HALT -> "status";
        };
        return cells.whole(midnight + event.nanoOfDay())
                .text(type)
                .text(event.type() == LobsterReader.Type.CROSS ? "" : event.isBuy() ? "sell" : "buy")
                .decimal(event.price(), LobsterReader.PRICE_DECIMALS)
                .whole(event.size())
                .row(event.line(), MESSAGE);
    }

    /** @param before the best bid and ask of the previous line. This method updates the array */
    private Row quote(LobsterReader event, long[] before) {
        long[] best = {event.bidPrice(0), event.bidSize(0), event.askPrice(0), event.askSize(0)};
        cells.whole(midnight + event.nanoOfDay());
        if (Arrays.equals(best, before)) {
            return cells.text("change").row(event.line(), MESSAGE);
        }
        System.arraycopy(best, 0, before, 0, best.length);
        return cells.level(best[0], LobsterReader.PRICE_DECIMALS, best[1])
                .level(best[2], LobsterReader.PRICE_DECIMALS, best[3])
                .row(event.line(), QUOTE);
    }

    @Override
    public String toString() {
        return "LOBSTER, " + day + ", "
                + LobsterReader.bookOf(file)
                        .map(name -> "with the quotes of " + name)
                        .orElse("without quotes, because there is no orderbook file");
    }
}
