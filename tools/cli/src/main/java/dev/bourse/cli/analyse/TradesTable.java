package dev.bourse.cli.analyse;

import dev.bourse.files.Recording;
import dev.bourse.files.table.Column;
import dev.bourse.files.table.TableFormat;
import dev.bourse.files.table.TableWriter;
import dev.bourse.market.bar.Split;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.TickFlags;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the table {@code trades}: each trade that was not cancelled, as traded, with the quote in force. */
final class TradesTable {
    private static final List<Column> COLUMNS = List.of(
            Column.time("time"),
            Column.text("symbol"),
            Column.decimal("price"),
            Column.decimal("size"),
            Column.text("side"),
            Column.decimal("bid"),
            Column.decimal("ask"),
            Column.decimal("mid"),
            Column.decimal("spread"));

    private final TableWriter file;
    private final Universe universe;
    private final Map<Integer, BigDecimal> bids = new HashMap<>();
    private final Map<Integer, BigDecimal> asks = new HashMap<>();
    /** The rows of the current millisecond. A cancel has the same time as its trade, so that trade is still here. */
    private final List<TradeRow> pending = new ArrayList<>();

    private long now;

    private record Sale(String symbol, BigDecimal price, BigDecimal size) {}

    private record TradeRow(
            Sale sale,
            int flags,
            @Nullable BigDecimal bid,
            @Nullable BigDecimal ask) {}

    private TradesTable(TableWriter file, Universe universe) {
        this.file = file;
        this.universe = universe;
    }

    static void write(Recording recording, Path directory, TableFormat format) throws IOException {
        try (TableWriter file = format.create(directory, "trades", COLUMNS)) {
            TradesTable table = new TradesTable(file, recording.universe());
            recording.replay(tick -> {
                if (tick.isMarketEvent()) {
                    table.tick(tick.instrument, tick.millis(), tick.price, tick.size, tick.flags);
                }
            });
            table.flush();
        }
    }

    private void tick(int id, long time, long price, long size, int flags) {
        if (time != now) {
            flush();
            now = time;
        }
        Instrument instrument = universe.byId(id).orElseThrow();
        Sale sale = new Sale(
                instrument.symbol(),
                BigDecimal.valueOf(price, instrument.priceDecimals() + TickFlags.extraPriceDecimals(flags)),
                BigDecimal.valueOf(size, instrument.sizeDecimals() + TickFlags.extraSizeDecimals(flags)));
        BigDecimal quoted = (flags & TickFlags.EMPTY) == 0 ? sale.price() : null;
        switch (TickFlags.kind(flags)) {
            case TickFlags.TRADE -> pending.add(new TradeRow(sale, flags, bids.get(id), asks.get(id)));
            case TickFlags.BID -> bids.compute(id, (same, before) -> quoted);
            case TickFlags.ASK -> asks.compute(id, (same, before) -> quoted);
            case TickFlags.CANCEL ->
                pending.reversed().stream()
                        .filter(row -> row.sale().equals(sale))
                        .findFirst()
                        .ifPresent(pending::remove);
            default -> {
                Split split = new Split(time * 1_000, price, size);
                bids.computeIfPresent(id, (same, old) -> split.price(old));
                asks.computeIfPresent(id, (same, old) -> split.price(old));
            }
        }
    }

    private void flush() {
        for (TradeRow row : pending) {
            BigDecimal bid = row.bid();
            BigDecimal ask = row.ask();
            file.integer(now)
                    .text(row.sale().symbol())
                    .decimal(row.sale().price())
                    .decimal(row.sale().size());
            file.text(TickFlags.aggressor(row.flags())).decimal(bid).decimal(ask);
            file.decimal(bid == null || ask == null ? null : bid.add(ask).divide(BigDecimal.TWO));
            file.decimal(bid == null || ask == null ? null : ask.subtract(bid)).endRow();
        }
        pending.clear();
    }
}
