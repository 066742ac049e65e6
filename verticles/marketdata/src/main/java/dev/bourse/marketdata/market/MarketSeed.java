package dev.bourse.marketdata.market;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.book.InstrumentDefinition.AssetDefinition;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;

/** Initialises a market from the exchange's state. */
final class MarketSeed implements ExchangeStateVisitor {
    private final MarketModel market;

    MarketSeed(MarketModel market) {
        this.market = market;
    }

    void seed(ExchangeState exchangeState) {
        market.number = exchangeState.number();
        market.time = exchangeState.time();
        market.since = exchangeState.number();
        market.completeSince = exchangeState.time();
        exchangeState.visit(this);
    }

    @Override
    public void asset(int id, String symbol, int decimals) {
        market.assets.put(id, new AssetDefinition(symbol, decimals));
    }

    @Override
    public void instrument(ExchangeInstrument of) {
        market.add(new InstrumentDefinition(
                        of.id(),
                        of.symbol(),
                        market.asset(of.base()),
                        market.asset(of.quote()),
                        of.lotBaseUnits(),
                        of.tickQuoteUnits()))
                .seed(of, market.number, market.time);
    }

    @Override
    public void order(ExchangeOrder of) {
        if (!of.waits()) {
            market.touched(of.instrument())
                    .book()
                    .add(of.id(), of.side() == Side.BUY, of.price(), of.displayed(), of.hidden());
        }
    }
}
