package dev.bourse.sandbox.market;

import static dev.bourse.exchange.matching.Side.BUY;
import static dev.bourse.exchange.matching.Side.SELL;

import dev.bourse.exchange.margin.PricedInstrument;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.InstrumentRules;
import dev.bourse.gateway.order.CommandOutcome;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/** A person who trades one instrument by hand, on the account of a program. Prices are in ticks. */
public final class ManualTrader {
    /** Bounds the work for a balance that is far above the largest order. */
    private static final int MAX_SALES = 100;

    private final DrivenMarket market;
    private final Interventions house;
    private final int account;
    private final int instrument;
    private final PricedInstrument terms;
    private final InstrumentRules rules;

    public ManualTrader(DrivenMarket market, int account, int instrument) {
        this.market = market;
        this.account = account;
        this.instrument = instrument;
        house = new Interventions(market);
        terms = market.view().priced(instrument);
        List<InstrumentRules> found = new ArrayList<>();
        market.view().exchangeState().visit(new ExchangeStateVisitor() {
            @Override
            public void rules(InstrumentRules each) {
                if (each.instrument() == instrument) {
                    found.add(each);
                }
            }
        });
        rules = found.getFirst();
    }

    /** The value of one lot, in units of the quote asset. */
    public BigDecimal lotValue(long price) {
        return BigDecimal.valueOf(price)
                .multiply(BigDecimal.valueOf(terms.tickQuoteUnits()))
                .divide(BigDecimal.valueOf(terms.tickDivisor()), MathContext.DECIMAL128);
    }

    /** The smallest order that has the instrument's minimum value. */
    public long minLots(long price) {
        BigDecimal minValue = BigDecimal.valueOf(rules.bounds().minOrderValue());
        return Math.max(1, minValue.divide(lotValue(price), 0, RoundingMode.UP).longValue());
    }

    public long maxLots() {
        return rules.maxOrderQuantity() > 0 ? rules.maxOrderQuantity() : OrderRequest.MAX_QUANTITY;
    }

    public long availableLots() {
        return market.view().available(account, terms.baseAssetId()) / terms.lotBaseUnits();
    }

    /** Sells what is available, or covers a short position. False if that is too little for an order. */
    public boolean closeAll() {
        int sales = 0;
        while (sales < MAX_SALES && Math.abs(availableLots()) >= minLots(house.price(instrument))) {
            boolean buys = availableLots() < 0;
            tradeWithHouse(buys, makeRoom(buys), Math.min(Math.abs(availableLots()), maxLots()));
            sales++;
        }
        return sales > 0;
    }

    /**
     * Returns a price near the last one at which an order of the house is the first that the person meets. If the
     * spread has no room for that, the house takes the best level.
     */
    public long makeRoom(boolean buys) {
        market.activate(instrument);
        OrderBook book = market.view().book(instrument);
        long bid = book.bestPrice(BUY);
        long offer = book.bestPrice(SELL);
        long lowest = book.grid().ceil(bid == OrderBook.NO_PRICE ? 1 : bid + 1);
        long highest =
                offer == OrderBook.NO_PRICE ? Long.MAX_VALUE : book.grid().floor(offer - 1);
        if (lowest <= highest) {
            return Math.clamp(book.grid().nearest(house.price(instrument)), lowest, highest);
        }
        long best = buys ? offer : Math.max(1, bid);
        house.withoutBands(instrument, () -> house.sweep(instrument, buys, best));
        return best;
    }

    /** Trades at a price from {@link #makeRoom}, so that the market does not move however large the order is. */
    public void tradeWithHouse(boolean buys, long price, long lots) {
        house.withoutBands(instrument, () -> {
            long ofHouse = CommandOutcome.of(house.place(instrument, !buys, price, lots, TimeInForce.GTC), 0)
                    .orderId();
            try {
                place(buys, price, lots, TimeInForce.IOC);
            } finally {
                market.send(market.writer().cancelOrder(0, market.house(), ofHouse));
            }
        });
    }

    /** Throws a problem if the exchange refuses the order. */
    public void place(boolean buys, long price, long lots, TimeInForce timeInForce) {
        market.writer()
                .place(0, account, instrument)
                .clientOrderId(HouseFaults.PERSON + market.lastOutput())
                .side(buys ? Side.BUY : Side.SELL)
                .timeInForce(timeInForce)
                .price(price)
                .quantity(lots);
        market.execute(CommandWriter.PLACE);
    }
}
