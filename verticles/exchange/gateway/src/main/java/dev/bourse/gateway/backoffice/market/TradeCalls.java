package dev.bourse.gateway.backoffice.market;

import static dev.bourse.platform.api.ApiDocument.unlessFalse;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.protocol.AmendTradeEncoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.state.AmendedTrades;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.RecordedTrades;
import dev.bourse.gateway.json.TradeDocuments;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;

/** Shows a trade to operators, and cancels or corrects it. A change names the revision, so it can be repeated. */
final class TradeCalls {
    private static final int MAX_REASON_LENGTH = AmendTradeEncoder.reasonLength();

    private final ExchangeService exchange;
    private final RecordedTrades trades;

    TradeCalls(ExchangeService exchange, RecordedTrades trades) {
        this.exchange = exchange;
        this.trades = trades;
    }

    void addTo(Calls calls) {
        calls.put(Call.TRADE_OF_EXECUTION, request -> find(request).map(trade -> Reply.ok(document(trade))))
                .put(Call.CANCEL_TRADE, request -> find(request).compose(trade -> amend(trade, request.body(), 0, 0)))
                .put(Call.CORRECT_TRADE, request -> find(request).compose(trade -> correct(trade, request.body())));
    }

    private Future<ExchangeTrade> find(Request request) {
        return trades.find(request.parameters().execution().positive());
    }

    private Future<Reply> correct(ExchangeTrade trade, Fields fields) {
        var body = new Body.TradeCorrection(fields);
        ListedInstrument instrument = instrument(trade);
        ExchangeTrade.Terms now = exchange.model().amended().terms(trade, true);
        if (!body.price().isPresent() && !body.quantity().isPresent()) {
            body.price().require();
        }
        if (now.quantity() == 0) {
            throw Rejections.problem(RejectReason.TRADE_CANCELLED);
        }
        instrument.requireOnGrid("price", body.price().orNull());
        long price = instrument.tick().positiveCount(body.price(), now.price());
        long lots = instrument.lot().positiveCount(body.quantity(), now.quantity());
        long matched = trade.buyer().terms().quantity();
        if (lots > matched) {
            throw body.quantity()
                    .invalid("at most the matched " + instrument.lot().text(matched));
        }
        return amend(trade, body, price, lots);
    }

    private Future<Reply> amend(ExchangeTrade trade, Fields fields, long price, long lots) {
        var body = new Body.TradeCancellation(fields);
        String reason = body.reason().text(MAX_REASON_LENGTH);
        if (!reason.matches("[ -~]*") || reason.isBlank()) {
            throw body.reason().invalid("printable ASCII text");
        }
        int revision = body.revision().intOr(0);
        return exchange.submitAndApply(exchange.commands().amendTrade(trade, revision, price, lots, reason))
                .map(answer -> {
                    RejectReason rejection =
                            CommandOutcome.of(answer, 0).rejection().orElse(null);
                    if (rejection != null && rejection != RejectReason.AMENDMENT_REPEATED) {
                        throw problem(answer, instrument(trade), revision);
                    }
                    return Reply.ok(document(trade).repeated(unlessFalse(rejection != null)));
                });
    }

    /** The usual error messages for orders would not say which of the three accounts is meant. */
    private static Problem problem(CommittedAnswer answer, ListedInstrument instrument, int revision) {
        RejectedDecoder rejected = answer.lastOf(RejectedDecoder::new);
        return switch (rejected.reason()) {
            case INSUFFICIENT_FUNDS -> lacks(ErrorCode.INSUFFICIENT_FUNDS, rejected, instrument.quote());
            case INSUFFICIENT_SHARES -> lacks(ErrorCode.INSUFFICIENT_SHARES, rejected, instrument.base());
            case ACCOUNT_CLOSED ->
                Problem.of(
                        ErrorCode.ACCOUNT_CLOSED,
                        "Account " + rejected.accountId() + " is closed, so its trades are final");
            case TRADE_ALLOCATED ->
                Problem.of(
                        ErrorCode.TRADE_ALLOCATED,
                        "Block account " + rejected.accountId() + " has already allocated the trade");
            case INVALID_CORRECTION ->
                Problem.of(ErrorCode.INVALID_CORRECTION, "The trade already has this price and quantity");
            case TRADE_REVISED ->
                Problem.of(
                                ErrorCode.TRADE_REVISED,
                                "The trade is at revision %d, not %d. Reload it and try again"
                                        .formatted(rejected.allowed(), revision))
                        .field("revision")
                        .allowed(String.valueOf(rejected.allowed()));
            case CAPACITY ->
                Problem.of(
                        ErrorCode.CAPACITY,
                        "The exchange can amend at most " + AmendedTrades.MAX_TRADES
                                + " trades across two trading days");
            default -> Rejections.problem(rejected.reason());
        };
    }

    private static Problem lacks(ErrorCode code, RejectedDecoder rejected, Asset asset) {
        return Problem.of(
                code,
                "Account %d has a shortfall of %s %s. Wait for a deposit"
                        .formatted(rejected.accountId(), asset.text(rejected.allowed()), asset.symbol()));
    }

    private Api.WholeTrade document(ExchangeTrade trade) {
        return TradeDocuments.trade(trade, exchange.model());
    }

    private ListedInstrument instrument(ExchangeTrade trade) {
        return exchange.model().instrument(trade.instrument()).orElseThrow();
    }
}
