package dev.bourse.sandbox.scenario;

import dev.bourse.dialect.Dialect;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.crowd.CrowdStock;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/** Stocks as a US broker offers them: with the ticks of Regulation NMS, and in fractions of a share. */
public final class UsStocks {

    public static final String CURRENCY = "USD";

    static final BigDecimal TICK = new BigDecimal("0.0001");
    static final BigDecimal LOT = new BigDecimal("0.001");

    private static final long SHARE_LOTS = 1_000;

    /** A cent from one dollar on. */
    private static final TickTable GRID =
            new TickTable(List.of(new TickTable.Range(0, 1), new TickTable.Range(10_000, 100)));

    private static final double ACTIVITY = 0.3;
    private static final int LEVELS = 13;

    private UsStocks() {}

    /** A stock that trades on demand. */
    public static CrowdStock of(Dialect.Brokerage.Stock stock) {
        return new CrowdStock(
                instrument(stock.symbol(), stock.price(), /* banded= */ false),
                stock.name(),
                stock.sector(),
                ACTIVITY,
                stock.volatility(),
                CrowdStock.ORDER_SIZE * SHARE_LOTS,
                LEVELS,
                /* onDemand= */ true,
                Optional.empty());
    }

    /** Converts a stock that is traded in whole shares. */
    static CrowdStock of(CrowdStock plain) {
        FlowInstrument listed = plain.instrument();
        return new CrowdStock(
                instrument(listed.symbol(), listed.price(listed.referencePrice()), listed.banded()),
                plain.name(),
                plain.sector(),
                plain.activity(),
                plain.volatility(),
                plain.orderSize() * SHARE_LOTS,
                plain.levels());
    }

    private static FlowInstrument instrument(String symbol, BigDecimal price, boolean banded) {
        long ticks = GRID.nearest(price.divide(TICK, 0, RoundingMode.HALF_UP).longValueExact());
        return new FlowInstrument(symbol, CURRENCY, TICK, LOT, ticks, banded, GRID, SHARE_LOTS);
    }
}
