package dev.bourse.simulation.backtest;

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
    private static final int MARKET = 1;

    private final SimulatedExchange exchange;
    private final int id;
    private final long offset;

    /**
     * The ticks and lots of the core in the units of the file.
     *
     * @param offset makes all prices positive
     */
    record Grid(long tick, long lot, long offset) {
        /** A lot is worth at least this share of the cash. So the largest order is worth 100 times the cash. */
        private static final double LOT_SHARE = 1e-10;
        /** The core counts money in ticks times lots, up to 10^18. So it can count 1,000 times the cash. */
        private static final double UNIT_SHARE = 1e-15;
        /** The tick is made coarser only as long as a price is still at least this many ticks. */
        private static final double MIN_TICKS = 1e7;

        private static final long MAX_STEP = Long.MAX_VALUE / 100;

        /** The finest grid in which the core can count the trades of an account that can spend this amount. */
        static Grid of(RecordedInstrument recorded, double amount) {
            Instrument instrument = recorded.instrument();
            double cash = amount * StrictMath.pow(10, instrument.priceDecimals() + instrument.sizeDecimals());
            double price = Math.abs((double) recorded.firstPrice());
            long lot = instrument.lotSize();
            long tick = 1;
            while (price > 0 && lot < MAX_STEP && (double) lot * price < LOT_SHARE * cash) {
                lot *= 10;
            }
            while (price > 0 && lot < MAX_STEP && (double) tick * (double) lot < UNIT_SHARE * cash) {
                if (price / (double) tick >= 10 * MIN_TICKS) {
                    tick *= 10;
                } else {
                    lot *= 10;
                }
            }
            long range = Math.max(-recorded.lowest(), recorded.highest()) / tick + 1;
            return new Grid(tick, lot, recorded.lowest() > 0 ? 0 : Math.multiplyExact(range, 3));
        }

        FlowInstrument listed(RecordedInstrument recorded) {
            Instrument instrument = recorded.instrument();
            return new FlowInstrument(
                    instrument.symbol(),
                    "",
                    BigDecimal.valueOf(tick, instrument.priceDecimals()),
                    BigDecimal.valueOf(lot, instrument.sizeDecimals()),
                    Math.max(1, recorded.firstPrice() / tick + offset),
                    false);
        }
    }

    FileBook(SimulatedExchange exchange, int id, long offset) {
        this.exchange = exchange;
        this.id = id;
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
        exchange.writer()
                .place(0, MARKET, id)
                .side(buy ? Side.BUY : Side.SELL)
                .orderType(OrderType.LIMIT)
                .timeInForce(timeInForce)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .price(inCore(ticks))
                .quantity(Math.min(lots, OrderRequest.MAX_QUANTITY));
        exchange.send(CommandWriter.PLACE);
    }

    /** Removes the orders of the market. */
    void clear() {
        exchange.send(exchange.writer().cancelAllOfAccount(0, MARKET, id));
    }

    private long inCore(long ticks) {
        return Math.max(1, ticks + offset);
    }
}
