package dev.bourse.gateway.trading;

import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Position;
import dev.bourse.gateway.model.Position.Shares;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Valuation;
import dev.bourse.platform.api.Api;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The positions of an account as JSON, with their profit, and the totals for each quote asset. */
final class PositionDocuments {
    private PositionDocuments() {}

    static Api.Positions of(Account account, ReadModel model) {
        Map<Integer, Valuation> sums = new TreeMap<>();
        account.balances().keySet().stream().filter(model::isQuoteAsset).forEach(id -> sums.put(id, Valuation.ZERO));
        List<Api.Position> positions = new ArrayList<>();
        instruments(account, model).values().forEach(instrument -> {
            Position position = account.position(instrument);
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

    /** The instruments in which the account has a position, and the others in which it can close one. */
    private static Map<Integer, ListedInstrument> instruments(Account account, ReadModel model) {
        Map<Integer, ListedInstrument> found = new TreeMap<>();
        account.positions().forEach((id, position) -> {
            ListedInstrument instrument = model.instrument(id).orElseThrow();
            found.put(id, instrument);
            model.instrumentsOf(instrument.base()).stream()
                    .filter(other -> other.id() != id
                            && !other.isDelisted()
                            && position.shares().units() != 0)
                    .forEach(other -> found.put(other.id(), other));
        });
        return found;
    }

    private static Api.Position position(ListedInstrument instrument, Position position, Valuation valuation) {
        Shares own = position.shares();
        Api.Position json = new Api.Position()
                .symbol(instrument.symbol())
                .quantity(quantity(instrument, own))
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
        }
        averagePrice(instrument, own).ifPresent(json::averagePrice);
        Shares combined = position.combined();
        if (combined.units() != own.units()) {
            json.combined(combined(instrument, combined));
        }
        Asset asset = instrument.quote();
        return json.asset(asset.symbol())
                .cost(asset.text(valuation.cost()))
                .value(asset.text(valuation.value()))
                .realisedProfit(asset.text(valuation.realisedProfit()))
                .unrealisedProfit(asset.text(valuation.unrealisedProfit()))
                .dayProfit(asset.text(valuation.dayProfit()));
    }

    private static Api.CombinedPosition combined(ListedInstrument instrument, Shares shares) {
        Asset asset = instrument.quote();
        Api.CombinedPosition json = new Api.CombinedPosition()
                .quantity(quantity(instrument, shares))
                .cost(asset.text(shares.cost()))
                .value(asset.text(shares.value()))
                .unrealisedProfit(asset.text(shares.value().subtract(shares.cost())));
        averagePrice(instrument, shares).ifPresent(json::averagePrice);
        return json;
    }

    /** A quantity has the decimals of a lot, unless it is finer. */
    private static String quantity(ListedInstrument instrument, Shares shares) {
        BigDecimal exact = instrument.base().step().times(shares.units());
        int decimals = Math.max(
                instrument.lot().size().scale(), exact.stripTrailingZeros().scale());
        return exact.setScale(decimals).toPlainString();
    }

    private static Optional<String> averagePrice(ListedInstrument instrument, Shares shares) {
        boolean known = instrument.hasDecimalPrices() && instrument.lastPrice() != 0 && shares.hasCost();
        return known && shares.units() != 0
                ? Optional.of(instrument.averagePrice(instrument.base().step().times(shares.units()), shares.cost()))
                : Optional.empty();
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
