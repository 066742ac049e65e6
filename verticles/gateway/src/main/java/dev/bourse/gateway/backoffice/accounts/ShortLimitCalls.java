package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.FirmRight;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.json.ShortDocuments;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import io.vertx.core.Future;

/** Lets an operator allow an account to sell short. */
final class ShortLimitCalls {
    private static final long MAX_UNITS = 1L << 60;

    private final ExchangeService exchange;
    private final AccountAccess accounts;

    ShortLimitCalls(ExchangeService exchange, AccountAccess accounts) {
        this.exchange = exchange;
        this.accounts = accounts;
    }

    void addTo(Calls calls) {
        calls.put(Call.SET_SHORT_LIMIT, this::setLimit);
    }

    private Future<Reply> setLimit(Request request) {
        int account = accounts.named(request, Fields.ABSENT, FirmRight.LIMIT);
        Fields body = request.body();
        Asset asset = NewInstrument.asset(body, "asset", exchange.model());
        if (!exchange.model().isQuoteAsset(asset.id())) {
            throw body.invalid("asset", "an asset in which an instrument has its prices");
        }
        long units = asset.step().count("maxShortValue", body.value("maxShortValue"));
        String rule = units > MAX_UNITS
                ? "maxShortValue is at most " + asset.step().text(MAX_UNITS)
                : "The account has sold " + asset.symbol() + " short, so its limit cannot be in that asset";
        Future<Reply> changed = exchange.change(
                exchange.commands().setShortLimit(account, asset.id(), units),
                answer -> ShortDocuments.limit(answer, asset).account(account));
        return changed.recover(failure -> Future.failedFuture(Rejections.explain(
                failure, ErrorCode.INVALID_SHORT_LIMIT, units > MAX_UNITS ? "maxShortValue" : "asset", rule)));
    }
}
