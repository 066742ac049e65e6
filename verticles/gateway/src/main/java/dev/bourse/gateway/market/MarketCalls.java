package dev.bourse.gateway.market;

import static dev.bourse.exchange.message.CommandWriter.KEEP_INT;

import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;

/** Lists assets and instruments. Operators add them, and change trading phases. */
final class MarketCalls {
    private static final List<Phase> PHASES = List.of(
            Phase.PRE_OPEN,
            Phase.OPENING_AUCTION,
            Phase.CONTINUOUS,
            Phase.HALTED,
            Phase.CLOSING_AUCTION,
            Phase.CLOSED,
            Phase.VOLATILITY_AUCTION);

    private final ExchangeService exchange;

    MarketCalls(ExchangeService exchange) {
        this.exchange = exchange;
    }

    void addTo(Calls calls) {
        calls.put(Call.ADD_ASSET, request -> exchange.caughtUp().compose(caughtUp -> addAsset(request)))
                .put(Call.ADD_INSTRUMENT, request -> exchange.caughtUp().compose(caughtUp -> addInstrument(request)))
                .put(Call.CHANGE_PHASE, this::changePhase)
                .put(Call.INSTRUMENTS, request -> Future.succeededFuture(instruments()))
                .put(Call.ASSETS, request -> Future.succeededFuture(assets()));
    }

    private Future<Reply> addAsset(Request request) {
        Fields body = request.body();
        String symbol = NewInstrument.symbol(body, "symbol");
        int decimals = (int) body.whole("decimals", 0, 18);
        if (exchange.model().asset(symbol).isPresent()) {
            throw Problem.of(ErrorCode.ASSET_EXISTS, "The asset '" + symbol + "' exists already")
                    .field("symbol");
        }
        return exchange.reply(
                exchange.commands().addAsset(exchange.model().nextAsset(), decimals, symbol),
                answer -> Reply.created(new JsonObject().put("symbol", symbol).put("decimals", decimals)));
    }

    private Future<Reply> addInstrument(Request request) {
        NewInstrument terms = NewInstrument.of(request.body(), exchange.model());
        MatchingPolicy policy = NewInstrument.matchingPolicy(request.body());
        int id = exchange.model().nextInstrument();
        Function<byte[], Future<Reply>> send = command -> exchange.reply(
                command,
                answer -> Reply.created(Documents.instrument(exchange.model().listed(terms.symbol()))));
        Future<Reply> added = send.apply(exchange.commands().addInstrument(id, terms));
        // The instrument is still closed, so no order trades before the policy and the price are set.
        if (policy != MatchingPolicy.PRICE_TIME) {
            added = added.compose(reply -> send.apply(exchange.commands().setMatchingPolicy(id, policy)));
        }
        if (terms.referenceTicks() != 0) {
            added = added.compose(reply ->
                    send.apply(exchange.commands().setPriceBand(id, KEEP_INT, KEEP_INT, terms.referenceTicks())));
        }
        return added;
    }

    private Future<Reply> changePhase(Request request) {
        ListedInstrument instrument =
                exchange.model().listed(request.parameters().text("symbol", 16));
        Phase phase = request.body().choice("phase", PHASES);
        return exchange.reply(
                exchange.commands().changePhase(instrument.id(), phase),
                answer -> Reply.ok(Documents.instrument(instrument)));
    }

    private Reply instruments() {
        JsonArray instruments = new JsonArray();
        exchange.model().instruments().forEach(instrument -> instruments.add(Documents.instrument(instrument)));
        return Reply.ok(new JsonObject().put("instruments", instruments));
    }

    private Reply assets() {
        JsonArray assets = new JsonArray();
        exchange.model()
                .assets()
                .forEach(asset -> assets.add(
                        new JsonObject().put("symbol", asset.symbol()).put("decimals", asset.decimals())));
        return Reply.ok(new JsonObject().put("assets", assets));
    }
}
