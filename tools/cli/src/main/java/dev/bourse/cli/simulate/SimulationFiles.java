package dev.bourse.cli.simulate;

import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.files.table.Column;
import dev.bourse.files.table.TableFormat;
import dev.bourse.files.table.TableWriter;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.facts.MarketFacts;
import dev.bourse.simulator.facts.StylizedFact;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The tables of a simulation. Trades and news are written as they happen. */
final class SimulationFiles extends OutputObserver implements AutoCloseable {
    private static final List<Column> TRADES = List.of(
            Column.time("time"),
            Column.text("symbol"),
            Column.decimal("price"),
            Column.decimal("quantity"),
            Column.text("side"));
    private static final List<Column> NEWS =
            List.of(Column.time("time"), Column.text("symbols"), Column.text("headline"));
    private static final int FACT_DECIMALS = 4;

    private final Path directory;
    private final List<FlowInstrument> instruments;
    private final TableWriter trades;
    private final TableWriter news;

    SimulationFiles(Path directory, List<FlowInstrument> instruments) throws IOException {
        this.directory = directory;
        this.instruments = instruments;
        trades = TableFormat.CSV.create(directory, "trades", TRADES);
        news = TableFormat.CSV.create(directory, "news", NEWS);
    }

    long trades() {
        return trades.rows();
    }

    long headlines() {
        return news.rows();
    }

    /** A match is written once: with its taker, or with its buyer in an auction, which has no aggressor. */
    @Override
    public void onExecuted(ExecutedDecoder event) {
        boolean buys = event.side() == Side.BUY;
        boolean auction = event.liquidity() == Liquidity.AUCTION;
        if (auction ? buys : event.liquidity() == Liquidity.TAKER) {
            FlowInstrument instrument = instruments.get(event.instrumentId() - 1);
            trades.integer(outputTime())
                    .text(instrument.symbol())
                    .decimal(instrument.price(event.price()))
                    .decimal(instrument.quantity(event.quantity()))
                    .text(auction ? "" : buys ? "buy" : "sell")
                    .endRow();
        }
    }

    void write(Headline headline) {
        news.integer(headline.time())
                .text(String.join(" ", headline.symbols()))
                .text(headline.text())
                .endRow();
    }

    void write(MarketFacts facts) throws IOException {
        List<Column> columns = new ArrayList<>(List.of(Column.text("symbol"), Column.integer("aggressive_orders")));
        for (StylizedFact fact : StylizedFact.values()) {
            columns.add(Column.decimal(fact.column()));
        }
        try (TableWriter table = TableFormat.CSV.create(directory, "facts", columns)) {
            for (int index = 0; index < instruments.size(); index++) {
                table.text(instruments.get(index).symbol())
                        .integer(facts.get(index).orders());
                for (StylizedFact fact : StylizedFact.values()) {
                    double value = facts.get(index).value(fact);
                    table.decimal(
                            Double.isFinite(value) ? BigDecimal.valueOf(Math.round(value * 1e4), FACT_DECIMALS) : null);
                }
                table.endRow();
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (trades) {
            news.close();
        }
    }
}
