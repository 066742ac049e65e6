package dev.bourse.gateway.trading;

import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Position;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Valuation;
import dev.bourse.platform.api.Api;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The positions of an account as JSON, with their profit, and the totals for each quote asset. */
final class PositionDocuments {
    private PositionDocuments() {}

    static Api.Positions of(Account account, ReadModel model) {
        Map<Integer, Valuation> sums = new TreeMap<>();
        account.balances().keySet().stream().filter(model::isQuoteAsset).forEach(id -> sums.put(id, Valuation.ZERO));
        List<Api.Position> positions = new ArrayList<>();
        account.positions().forEach((id, position) -> {
            ListedInstrument instrument = model.instrument(id).orElseThrow();
            Valuation valuation = position.valuation();
            positions.add(position(instrument, position, valuation));
            sums.merge(instrument.quote().id(), valuation, Valuation::plus);
        });
        List<Api.PositionTotal> totals = new ArrayList<>();
        sums.forEach((id, sum) -> totals.add(total(account, model.asset(id).orElseThrow(), sum)));
        return new Api.Positions()
                .positions(positions)
                .totals(totals)
                .since(account.since())
                .sequence(model.applied());
    }

    private static Api.Position position(ListedInstrument instrument, Position position, Valuation valuation) {
        Api.Position json = new Api.Position()
                .symbol(instrument.symbol())
                .quantity(instrument.lot().text(position.lots()))
                .boughtQuantity(instrument.lot().text(position.bought()))
                .boughtValue(instrument.quote().text(position.boughtValue()))
                .soldQuantity(instrument.lot().text(position.sold()))
                .soldValue(instrument.quote().text(position.soldValue()))
                .openBuyQuantity(instrument.lot().text(position.openBuy()))
                .openSellQuantity(instrument.lot().text(position.openSell()))
                .fees(instrument.quote().text(position.fees()))
                .dividends(instrument.quote().text(position.dividends()));
        if (instrument.hasDecimalPrices() && instrument.lastPrice() != 0) {
            json.markPrice(instrument.tick().text(instrument.lastPrice()));
            if (position.lots() != 0) {
                json.averagePrice(instrument.averagePrice(position.lots(), valuation.cost()));
            }
        }
        Asset asset = instrument.quote();
        return json.asset(asset.symbol())
                .cost(asset.text(valuation.cost()))
                .value(asset.text(valuation.value()))
                .realisedProfit(asset.text(valuation.realisedProfit()))
                .unrealisedProfit(asset.text(valuation.unrealisedProfit()))
                .dayProfit(asset.text(valuation.dayProfit()));
    }

    private static Api.PositionTotal total(Account account, Asset asset, Valuation sum) {
        long cash = account.balance(asset).total();
        return new Api.PositionTotal()
                .asset(asset.symbol())
                .cost(asset.text(sum.cost()))
                .value(asset.text(sum.value()))
                .realisedProfit(asset.text(sum.realisedProfit()))
                .unrealisedProfit(asset.text(sum.unrealisedProfit()))
                .dayProfit(asset.text(sum.dayProfit()))
                .cash(asset.text(cash))
                .equity(asset.text(sum.value().add(BigInteger.valueOf(cash))));
    }
}
