package dev.bourse.gateway.json;

import dev.bourse.exchange.protocol.ShortLimitSetDecoder;
import dev.bourse.exchange.state.ExchangeCollateral;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.ShortEvent;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.platform.api.Api;
import java.util.ArrayList;
import java.util.List;

/** The JSON of short sales and their collateral, in the format of {@link Documents}. */
public final class ShortDocuments {

    private ShortDocuments() {}

    /** Adds the short sales of an account, if it ever had a limit for them or a debt. */
    static void put(Api.Account json, Account account, ReadModel model) {
        List<Api.ShortSales> currencies = new ArrayList<>();
        account.collaterals()
                .forEach((id, of) -> model.asset(id)
                        .ifPresent(asset -> currencies.add(collateral(
                                asset, of, of.shortfall(account.balance(asset).available())))));
        if (!currencies.isEmpty()) {
            json.reduceOnly(account.isReduceOnly()).shortSales(currencies);
        }
    }

    /** Turns an account event into an event about short sales. */
    static Api.AccountEvent put(Api.AccountEvent json, ShortEvent event, long sequence) {
        return switch (event) {
            case ShortEvent.Marked marked ->
                json.event("marked")
                        .symbol(marked.instrument().symbol())
                        .quantity(marked.instrument().lot().text(marked.lots()))
                        .price(marked.instrument().tickAt(sequence).text(marked.price()))
                        .value(marked.instrument().quote().text(marked.value()));
            case ShortEvent.CollateralChanged changed ->
                json.event("collateral")
                        .reduceOnly(changed.reduceOnly())
                        .shortSales(collateral(changed.asset(), changed.after(), changed.shortfall()));
        };
    }

    private static Api.ShortSales collateral(Asset asset, ExchangeCollateral of, long shortfall) {
        return new Api.ShortSales()
                .asset(asset.symbol())
                .maxShortValue(asset.text(of.limit()))
                .shortValue(asset.text(of.shortValue()))
                .orderValue(asset.text(of.orderValue()))
                .requiredCollateral(asset.text(of.required()))
                .collateral(asset.text(of.collateral()))
                .shortfall(asset.text(shortfall));
    }

    /** The limit that the exchange has set. */
    public static Api.ShortLimitChanged limit(CommittedAnswer answer, Asset asset) {
        ShortLimitSetDecoder set = answer.lastOf(ShortLimitSetDecoder::new);
        return new Api.ShortLimitChanged()
                .asset(asset.symbol())
                .before(new Api.ShortLimitSet().maxShortValue(asset.text(set.oldMaxShortValue())))
                .after(new Api.ShortLimitSet().maxShortValue(asset.text(set.maxShortValue())));
    }
}
