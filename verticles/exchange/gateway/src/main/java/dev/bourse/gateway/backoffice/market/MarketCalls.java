package dev.bourse.gateway.backoffice.market;

import static dev.bourse.exchange.message.CommandWriter.KEEP_INT;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.order.Commands;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Lists assets and instruments. Operators add them, and change trading phases. */
final class MarketCalls {
    private static final List<Phase> PHASES = List.of(
            Phase.PRE_OPEN,
            Phase.OPENING_AUCTION,
            Phase.CONTINUOUS,
            Phase.HALTED,
            Phase.CLOSING_AUCTION,
            Phase.CLOSED,
            Phase.VOLATILITY_AUCTION,
            Phase.REOPENING_AUCTION);

    private final ExchangeService exchange;

    MarketCalls(ExchangeService exchange) {
        this.exchange = exchange;
    }

    void addTo(Calls calls) {
        calls.put(Call.ADD_ASSET, this::addAsset)
                .put(Call.ADD_INSTRUMENT, request -> exchange.synchronise().compose(current -> addInstrument(request)))
                .put(Call.CHANGE_PHASE, this::changePhase)
                .put(Call.INSTRUMENTS, request -> Future.succeededFuture(instruments()))
                .put(Call.ASSETS, request -> Future.succeededFuture(assets()));
    }

    private Future<Reply> addAsset(Request request) {
        var body = new Body.Asset(request.body());
        return exchange.reply(
                addAsset(exchange.commands(), body),
                answer -> Reply.created(document(NewInstrument.asset(body.symbol(), exchange.model()))));
    }

    /** The command that adds the asset in a body. */
    static byte[] addAsset(Commands commands, Body.Asset body) {
        return commands.addAsset(body.decimals().integer(), NewInstrument.symbol(body.symbol()));
    }

    static Api.Asset document(Asset asset) {
        return new Api.Asset().symbol(asset.symbol()).decimals(asset.decimals());
    }

    private Future<Reply> addInstrument(Request request) {
        var body = new Body.NewInstrument(request.body());
        String symbol = NewInstrument.newSymbol(body.symbol());
        NewInstrument terms = NewInstrument.of(body, exchange.model());
        MatchingPolicy policy = NewInstrument.matchingPolicy(body.matchingPolicy());
        Supplier<ListedInstrument> listed = () -> exchange.model().listed(symbol);
        Function<byte[], Future<Reply>> send =
                command -> exchange.reply(command, answer -> Reply.created(document(listed.get())));
        Future<Reply> added = send.apply(exchange.commands().addInstrument(terms));
        // The instrument is still closed, so no order trades before the fees, the policy and the price are set.
        FeeSchedule fees = terms.fees();
        if (FeeSchedule.extraPpm(fees.makerPpm()) != 0
                || FeeSchedule.extraPpm(fees.takerPpm()) != 0
                || terms.feeAsset() != FeeAsset.QUOTE) {
            added = added.compose(
                    reply -> send.apply(exchange.commands().setFees(listed.get().id(), terms)));
        }
        if (policy != MatchingPolicy.PRICE_TIME) {
            added = added.compose(reply -> send.apply(
                    exchange.commands().setMatchingPolicy(listed.get().id(), policy)));
        }
        if (terms.referenceTicks() != 0) {
            added = added.compose(reply -> send.apply(
                    exchange.commands().setPriceBand(listed.get().id(), KEEP_INT, KEEP_INT, terms.referenceTicks())));
        }
        return added;
    }

    private Future<Reply> changePhase(Request request) {
        var body = new Body.PhaseChange(request.body());
        ListedInstrument instrument =
                exchange.model().listed(request.parameters().symbol().text());
        Phase phase = body.phase().choice(PHASES);
        byte[] command =
                InterruptionCalls.skipsAuction(body.immediately(), phase == Phase.CONTINUOUS, "phase: continuous")
                        ? exchange.commands().changePhaseImmediately(instrument.id(), phase)
                        : exchange.commands().changePhase(instrument.id(), phase);
        return exchange.reply(command, answer -> Reply.ok(document(instrument)));
    }

    private Reply instruments() {
        List<Api.Instrument> instruments = new ArrayList<>();
        exchange.model().instruments().forEach(instrument -> instruments.add(document(instrument)));
        return Reply.ok(new Api.Instruments().instruments(instruments));
    }

    private Reply assets() {
        List<Api.Asset> assets = new ArrayList<>();
        exchange.model().assets().forEach(asset -> assets.add(document(asset)));
        return Reply.ok(new Api.Assets().assets(assets));
    }

    private Api.Instrument document(ListedInstrument instrument) {
        return Documents.instrument(instrument, exchange.model(), exchange.isPrefunded());
    }
}
