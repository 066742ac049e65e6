package dev.bourse.binance.trading;

import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.gateway.model.ListedInstrument;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;

/** The JSON of fee rates. Bourse has no taxes, special rates or discounts. */
final class CommissionDocuments {
    private CommissionDocuments() {}

    static String rate(int ppm) {
        return BinanceNumbers.decimal(BigDecimal.valueOf(ppm, 6));
    }

    static JsonObject ofAccount(FeeSchedule fees) {
        return rates(fees).put("buyer", BinanceNumbers.ZERO).put("seller", BinanceNumbers.ZERO);
    }

    static JsonObject ofSymbol(ListedInstrument instrument, FeeSchedule fees) {
        return JsonObject.of("symbol", instrument.symbol())
                .put("standardCommission", ofAccount(fees))
                .put("specialCommission", ofAccount(FeeSchedule.FREE))
                .put("taxCommission", ofAccount(FeeSchedule.FREE))
                .put("discount", noDiscount(instrument));
    }

    static JsonObject ofOrder(ListedInstrument instrument, FeeSchedule fees) {
        return JsonObject.of("standardCommissionForOrder", rates(fees))
                .put("specialCommissionForOrder", rates(FeeSchedule.FREE))
                .put("taxCommissionForOrder", rates(FeeSchedule.FREE))
                .put("discount", noDiscount(instrument));
    }

    private static JsonObject rates(FeeSchedule fees) {
        return JsonObject.of("maker", rate(fees.makerPpm()), "taker", rate(fees.takerPpm()));
    }

    private static JsonObject noDiscount(ListedInstrument instrument) {
        return JsonObject.of("enabledForAccount", false, "enabledForSymbol", false)
                .put("discountAsset", instrument.quote().symbol())
                .put("discount", BinanceNumbers.ZERO);
    }
}
