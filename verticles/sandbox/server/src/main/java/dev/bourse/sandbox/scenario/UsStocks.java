package dev.bourse.sandbox.scenario;

import dev.bourse.dialect.Dialect;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.crowd.CrowdStock;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/** Stocks as a US broker offers them: with the ticks of Regulation NMS, and in fractions of a share. */
public final class UsStocks {

    public static final String CURRENCY = "USD";

    static final BigDecimal TICK = new BigDecimal("0.0001");

    /** The core limits an order to 2^40 lots. That is a million shares, and would be 1,099 with nine decimals. */
    static final BigDecimal LOT = new BigDecimal("0.000001");

    private static final long SHARE_LOTS = 1_000_000;

    /** A cent from one dollar on. */
    private static final TickTable GRID =
            new TickTable(List.of(new TickTable.Range(0, 1), new TickTable.Range(10_000, 100)));

    /** Up to five letters, optionally with the suffix of a share class, warrant, right or preferred share. */
    private static final Pattern TICKER = Pattern.compile("[A-Z]{1,5}(\\.([A-Z]|WS|RT|PR[A-Z]?))?");

    private static final int LOWEST_PRICE = 20;
    private static final int HIGHEST_PRICE = 300;
    private static final int VOLATILITY = 6;
    private static final double ACTIVITY = 0.3;
    private static final int LEVELS = 13;

    private UsStocks() {}

    /** Invents a stock whose first price depends only on its symbol. Empty if that is not a plausible US ticker. */
    public static Optional<CrowdStock> ofTicker(String symbol) {
        if (!TICKER.matcher(symbol).matches()) {
            return Optional.empty();
        }
        int price = new SplittableRandom(symbol.hashCode()).nextInt(LOWEST_PRICE, HIGHEST_PRICE);
        return Optional.of(
                of(new Dialect.Brokerage.Stock(symbol, symbol, "Other", BigDecimal.valueOf(price), VOLATILITY)));
    }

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
