package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.account.Money;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.json.RuleDocuments;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.FeeFields;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;

/** Reads, sets and removes the fee schedules of accounts and firms. */
final class FeeCalls {
    private final ExchangeService exchange;
    private final AccountAccess accounts;

    FeeCalls(FeatureContext gateway) {
        exchange = gateway.exchange();
        accounts = gateway.accounts();
    }

    void addTo(Calls calls) {
        calls.put(Call.FEE_SCHEDULE, request -> exchange.caughtUp().map(caughtUp -> read(request)))
                .put(
                        Call.SET_FEE_SCHEDULE,
                        request ->
                                change(exchange.commands().setFeeSchedule(account(request), schedule(request.body()))))
                .put(
                        Call.REMOVE_FEE_SCHEDULE,
                        request -> change(exchange.commands().removeFeeSchedule(account(request))));
    }

    private Reply read(Request request) {
        Account account = accounts.read(request.principal(), request.parameters());
        Api.AccountFees json = new Api.AccountFees().account(account.id());
        RuleDocuments.feeSchedule(account, exchange.model()).ifPresent(json::feeSchedule);
        return Reply.ok(json.sequence(exchange.model().applied()));
    }

    private FeeSchedule schedule(Fields fields) {
        var body = new Body.NewFeeSchedule(fields);
        ReadModel model = exchange.model();
        int maker = FeeFields.maker(body.makerFeeBps(), 0);
        int taker = FeeFields.taker(body.takerFeeBps(), 0);
        if (!body.minimumFee().isPresent() && !body.feePerShare().isPresent()) {
            if (body.minimumAsset().isPresent()) {
                body.minimumFee().require();
            }
            return FeeSchedule.of(maker, taker);
        }
        Asset asset = NewInstrument.asset(body.minimumAsset(), model);
        if (!model.isQuoteAsset(asset.id())) {
            throw body.minimumAsset().invalid("the quote asset of an instrument");
        }
        long minimum = amount(body.minimumFee(), asset.step());
        long perShare = amount(body.feePerShare(), RuleDocuments.stepOfFeePerShare(asset));
        return new FeeSchedule(maker, taker, minimum, perShare, asset.id());
    }

    private static long amount(Field field, Step step) {
        long steps = step.positiveCount(field, 0);
        if (steps > Money.MAX) {
            throw field.invalid("at most " + step.text(Money.MAX));
        }
        return steps;
    }

    private Future<Reply> change(byte[] command) {
        return exchange.change(command, answer -> RuleDocuments.feeSchedule(answer, exchange.model()));
    }

    private static int account(Request request) {
        return AccountAccess.number(request.parameters().account());
    }
}
