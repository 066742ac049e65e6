package dev.bourse.files;

import dev.bourse.files.layout.Row;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** The records of a DBN file as rows, with the names that the columns have in Databento's CSV. */
final class DbnRows implements RowSource {
    private static final List<String> TRADE =
            List.of("ts_event", "ts_recv", "symbol", "action", "side", "price", "size");
    private static final List<String> TRADE_AND_QUOTE =
            List.of((String.join(" ", TRADE) + " bid_px_00 bid_sz_00 ask_px_00 ask_sz_00").split(" "));
    private static final List<String> QUOTE =
            List.of("ts_recv", "symbol", "bid_px_00", "bid_sz_00", "ask_px_00", "ask_sz_00");
    private static final List<String> BAR = List.of("ts_event", "symbol", "open", "high", "low", "close", "volume");

    private final SourceFile file;
    private final String description;
    private final RowCells cells = new RowCells();

    DbnRows(SourceFile file) throws IOException {
        this.file = file;
        try (DbnReader dbn = new DbnReader(file.open())) {
            this.description = dbn.toString();
        }
    }

    @Override
    public void scan(Predicate<Row> rows, Faults faults) throws IOException {
        try (DbnReader dbn = new DbnReader(file.open())) {
            for (boolean wanted = true; wanted && dbn.next(); ) {
                wanted = rows.test(cells.row(dbn.number(), write(dbn)));
            }
        }
    }

    /** Returns the names of the cells. */
    private List<String> write(DbnReader dbn) {
        return switch (dbn.kind()) {
            case ORDER, TRADE -> {
                event(dbn);
                yield TRADE;
            }
            case BEST_LEVEL, TEN_LEVELS -> {
                event(dbn);
                quote(dbn);
                yield TRADE_AND_QUOTE;
            }
            // A sample's trade is left out, because it is only the last one of the interval, or an older one.
            case SAMPLE -> {
                cells.whole(dbn.receiveTime()).text(dbn.symbol());
                quote(dbn);
                yield QUOTE;
            }
            case BAR -> {
                cells.whole(dbn.eventTime()).text(dbn.symbol());
                for (int field = 0; field < 4; field++) {
                    price(dbn.ofBar(field));
                }
                cells.whole(dbn.ofBar(4));
                yield BAR;
            }
            case STATUS, OTHER -> {
                cells.whole(dbn.eventTime()).text("").text("").text("status");
                yield TRADE;
            }
        };
    }

    private void event(DbnReader dbn) {
        cells.whole(dbn.eventTime() == DbnReader.NO_TIME ? dbn.receiveTime() : dbn.eventTime())
                .whole(dbn.receiveTime())
                .text(dbn.symbol())
                .text(String.valueOf(dbn.action()))
                .text(String.valueOf(dbn.side()));
        price(dbn.price());
        cells.whole(dbn.size());
    }

    private void quote(DbnReader dbn) {
        cells.level(dbn.bidPrice(0), DbnReader.PRICE_DECIMALS, dbn.bidSize(0))
                .level(dbn.askPrice(0), DbnReader.PRICE_DECIMALS, dbn.askSize(0));
    }

    private void price(long price) {
        if (price == DbnReader.NO_PRICE) {
            cells.text("");
        } else {
            cells.decimal(price, DbnReader.PRICE_DECIMALS);
        }
    }

    @Override
    public String toString() {
        return description;
    }
}
