package dev.bourse.backtest;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.SimulatedExchange;
import java.math.BigDecimal;

/**
 * The core's book of an instrument from a file, as the recorded market uses it. Prices are ticks without the offset.
 */
final class FileBook {
    private static final int MARKET = CoreAccount.ID + 1;

    private final SimulatedExchange exchange;
    private final CoreAccount core;
    private final Holding holding;
    private final int id;
    private final long offset;

    /**
     * Converts the units of a file to the ticks and lots of the core.
     *
     * @param offset makes all prices positive
     */
    record Grid(FlowInstrument listed, Scale prices, Scale sizes, long offset) {
        /** A lot is worth at least this share of the cash. So the largest order is worth 100 times the cash. */
        private static final double LOT_SHARE = 1e-10;
        /** The core counts money in ticks times lots, up to 10^18. So it can count 1,000 times the cash. */
        private static final double UNIT_SHARE = 1e-15;
        /** The tick is made coarser only as long as a price is still at least this many ticks. */
        private static final double MIN_TICKS = 1e7;

        private static final BigDecimal CENT = new BigDecimal("0.01");

        /** The finest grid in which the core can count the trades of an account with these terms. */
        static Grid of(RecordedInstrument recorded, BacktestTerms terms) {
            Instrument instrument = recorded.instrument();
            ContractTerms contract = terms.contract(instrument.symbol());
            double rate =
                    contract.rate() instanceof ContractTerms.FixedRate(BigDecimal fixed) ? fixed.doubleValue() : 1;
            double cash = terms.cash().multiply(contract.leverage()).doubleValue()
                    / (contract.multiplier().doubleValue() * rate);
            BigDecimal unit = BigDecimal.valueOf(1, instrument.priceDecimals());
            double price = unit.doubleValue() * Math.abs((double) recorded.firstPrice());
            // Whole prices are too coarse for what follows from a split, a dividend or a strike.
            boolean derived = recorded.hasSplits()
                    || !recorded.dividends().isEmpty()
                    || contract.strike().isPresent();
            BigDecimal tick = derived ? unit.min(CENT) : unit;
            BigDecimal lot = contract.lot().orElse(BigDecimal.valueOf(instrument.lotSize(), instrument.sizeDecimals()));
            while (price > 0 && lot.doubleValue() * price < LOT_SHARE * cash) {
                lot = lot.multiply(BigDecimal.TEN);
            }
            while (price > 0 && tick.multiply(lot).doubleValue() < UNIT_SHARE * cash) {
                if (price / tick.doubleValue() >= 10 * MIN_TICKS) {
                    tick = tick.multiply(BigDecimal.TEN);
                } else {
                    lot = lot.multiply(BigDecimal.TEN);
                }
            }
            Scale prices = Scale.of(unit, tick);
            long offset = recorded.lowest() > 0 ? 0 : 1 - 2 * prices.nearest(recorded.lowest());
            long first = Math.max(1, prices.nearest(recorded.firstPrice()) + offset);
            return new Grid(
                    new FlowInstrument(instrument.symbol(), "", tick, lot, first, false),
                    prices,
                    Scale.of(BigDecimal.valueOf(1, instrument.sizeDecimals()), lot),
                    offset);
        }
    }

    /** A unit of the file is {@code times / by} steps of the core. */
    record Scale(long times, long by) {
        static Scale of(BigDecimal unit, BigDecimal step) {
            int decimals = Math.max(BacktestListing.scale(unit), BacktestListing.scale(step));
            return new Scale(
                    unit.movePointRight(decimals).longValueExact(),
                    step.movePointRight(decimals).longValueExact());
        }

        long nearest(long units) {
            return Math.floorDiv(Math.multiplyExact(units, times) + by / 2, by);
        }

        /** Rounds down, and saturates. */
        long whole(long units) {
            return units > Long.MAX_VALUE / times ? Long.MAX_VALUE : units * times / by;
        }
    }

    FileBook(SimulatedExchange exchange, CoreAccount core, Holding holding, long offset) {
        this.exchange = exchange;
        this.core = core;
        this.holding = holding;
        this.id = holding.id();
        this.offset = offset;
    }

    /** Whether an own order of a side rests at a price or a better one. */
    boolean restsAt(boolean buy, long ticks) {
        long best = exchange.view()
                .book(id)
                .bestPrice(buy ? dev.bourse.exchange.matching.Side.BUY : dev.bourse.exchange.matching.Side.SELL);
        return best != OrderBook.NO_PRICE && (buy ? best >= inCore(ticks) : best <= inCore(ticks));
    }

    /**
     * Sets the last price by a trade of the market with itself, so that stops trigger and trail. That is not possible
     * at the limit of one of the strategy's orders, which would trade instead.
     */
    void print(long ticks) {
        if (exchange.view().book(id).lastPrice() != inCore(ticks) && !restsAt(true, ticks) && !restsAt(false, ticks)) {
            place(false, ticks, 1, TimeInForce.GTC);
            place(true, ticks, 1, TimeInForce.IOC);
        }
    }

    /** Places an order of the market. */
    void place(boolean buy, long ticks, long lots, TimeInForce timeInForce) {
        long quantity = Math.min(lots, OrderRequest.MAX_QUANTITY);
        core.supply(MARKET, holding, buy ? 0 : quantity);
        exchange.writer()
                .place(0, MARKET, id)
                .side(buy ? Side.BUY : Side.SELL)
                .orderType(OrderType.LIMIT)
                .timeInForce(timeInForce)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .price(inCore(ticks))
                .quantity(quantity);
        exchange.send(CommandWriter.PLACE);
    }

    /** Removes the orders of the market. */
    void clear() {
        exchange.send(exchange.writer().cancelAllOfAccount(0, MARKET, id));
    }

    long inCore(long ticks) {
        return Math.max(1, ticks + offset);
    }
}
