package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.admin.access.FirmRight;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.protocol.MarginState;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.json.MarginDocuments;
import dev.bourse.gateway.json.OrderDocuments;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Loans;
import dev.bourse.gateway.model.MarginStatus;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;

/** Lets operators give an account credit, see what is lent, and close a position against the will of its owner. */
final class MarginCalls {
    /** The worst state comes first, and within a state the account that lacks most. */
    private static final Comparator<Borrower> WORST_FIRST = Comparator.comparing(
                    (Borrower each) -> each.margin().state().value(), Comparator.reverseOrder())
            .thenComparingDouble(
                    each -> (double) each.margin().equity() - each.margin().maintenanceMargin());

    private final ExchangeService exchange;
    private final AccountAccess accounts;

    private record Borrower(int account, MarginStatus margin) {}

    MarginCalls(ExchangeService exchange, AccountAccess accounts) {
        this.exchange = exchange;
        this.accounts = accounts;
    }

    void addTo(Calls calls) {
        calls.put(Call.SET_CREDIT_LIMIT, this::setLimit)
                .put(Call.LIQUIDATE, this::liquidate)
                .put(Call.LOANS, request -> exchange.caughtUp().map(caughtUp -> loans(request)));
    }

    private Future<Reply> setLimit(Request request) {
        int account = accounts.named(request, Fields.ABSENT, FirmRight.LIMIT);
        var body = new Body.CreditLimit(request.body());
        Asset asset = NewInstrument.asset(body.asset(), exchange.model());
        if (!exchange.model().isQuoteAsset(asset.id())) {
            throw body.asset().invalid("the quote asset of an instrument");
        }
        long units = asset.step().count(body.creditLimit());
        return exchange.change(
                exchange.commands().setCreditLimit(account, asset.id(), units),
                answer -> MarginDocuments.margin(
                        exchange.model().loans().status(account).orElseThrow()));
    }

    private Future<Reply> liquidate(Request request) {
        int account = accounts.named(request, Fields.ABSENT, FirmRight.LIMIT);
        var body = new Body.Liquidation(request.body());
        ListedInstrument instrument = exchange.model().tradable(body.symbol().text());
        long price = instrument.tick().positiveCount(body.price(), 0);
        return exchange.reply(exchange.commands().liquidate(account, instrument, price), answer -> {
            long id = answer.allOf(OrderAcceptedDecoder::new).getFirst().orderId();
            return Reply.ok(exchange.model()
                    .order(id)
                    .map(order -> OrderDocuments.answer(order, answer.lastOutput()))
                    .orElseGet(
                            () -> new Api.OrderAnswer().id(String.valueOf(id)).sequence(answer.lastOutput())));
        });
    }

    private Reply loans(Request request) {
        ReadModel model = exchange.model();
        Loans loans = model.loans();
        List<Api.Borrower> borrowers = loans.credits().keySet().stream()
                .filter(id -> loans.state(id) != MarginState.NORMAL || hasBorrowed(model, id))
                .map(id -> new Borrower(id, loans.status(id).orElseThrow()))
                .sorted(WORST_FIRST)
                .limit(Pages.limit(request.parameters()))
                .map(each -> new Api.Borrower().account(each.account()).margin(MarginDocuments.margin(each.margin())))
                .toList();
        List<Api.LentAsset> assets = model.assets().stream()
                .filter(asset -> loans.own(asset) != 0 || loans.lent(asset) != 0)
                .map(asset -> new Api.LentAsset()
                        .asset(asset.symbol())
                        .own(asset.text(loans.own(asset)))
                        .lent(asset.text(loans.lent(asset)))
                        .lendable(asset.text(loans.lendable(asset))))
                .toList();
        return Reply.ok(new Api.Loans().accounts(borrowers).assets(assets).sequence(model.applied()));
    }

    private static boolean hasBorrowed(ReadModel model, int account) {
        return model.account(account).orElseThrow().balances().values().stream()
                .anyMatch(balance -> balance.available() < 0);
    }
}
