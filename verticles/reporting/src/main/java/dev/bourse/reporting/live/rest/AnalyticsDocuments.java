package dev.bourse.reporting.live.rest;

import dev.bourse.reporting.live.replica.ReplicaAsset;
import dev.bourse.reporting.live.replica.RiskRow;
import dev.bourse.reporting.live.replica.TurnoverRow;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.BigInteger;

/** The JSON documents of the answers. Amounts are decimal strings. */
final class AnalyticsDocuments {
    private AnalyticsDocuments() {}

    static JsonObject risk(RiskRow row, ReplicaAsset quote) {
        return new JsonObject()
                .put("account", String.valueOf(row.account()))
                .put("risk", amount(row.risk(), quote))
                .put("exposure", amount(row.exposure(), quote))
                .put("holdings", amount(row.holdings(), quote))
                .put("openBuys", amount(row.openBuys(), quote))
                .put("cash", amount(row.cash(), quote))
                .put("openOrders", row.openOrders());
    }

    static JsonObject turnover(TurnoverRow row) {
        return new JsonObject()
                .put("symbol", row.symbol())
                .put("asset", row.quote().symbol())
                .put("turnover", amount(row.turnover(), row.quote()))
                .put("volume", amount(row.volume(), row.base()))
                .put("trades", row.trades());
    }

    private static String amount(BigInteger units, ReplicaAsset asset) {
        return new BigDecimal(units, asset.decimals()).toPlainString();
    }
}
