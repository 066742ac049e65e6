package dev.bourse.gateway.market;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.json.RuleDocuments;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.gateway.order.PartialUpdate;
import dev.bourse.platform.http.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * Reads and changes the limits, fees and price bands of instruments and of the market. A change applies from the next
 * order on. Its answer has the values before and after the change.
 */
final class RuleCalls {

    private static final int FULL_BPS = 10_000;

    private final ExchangeService exchange;

    RuleCalls(ExchangeService exchange) {
        this.exchange = exchange;
    }

    void addTo(Calls calls) {
        calls.put(Call.MARKET, request -> exchange.caughtUp().map(caughtUp -> market()))
                .put(Call.HALT_MARKET, this::haltMarket)
                .put(Call.SET_CAPACITIES, this::setCapacities)
                .put(Call.RULES, request -> exchange.caughtUp().map(caughtUp -> rules(request)))
                .put(Call.SET_LIMITS, this::setLimits)
                .put(Call.SET_FEES, this::setFees)
                .put(Call.SET_MATCHING_POLICY, this::setMatchingPolicy)
                .put(Call.SET_PRICE_BAND, this::setPriceBand)
                .put(Call.CANCEL_INSTRUMENT, this::cancelInstrument)
                .put(Call.DELIST, this::delist);
    }

    private Reply market() {
        return Reply.ok(new JsonObject()
                .put("halted", exchange.model().isHalted())
                .put("sequence", exchange.model().applied()));
    }

    private Future<Reply> haltMarket(Request request) {
        Fields body = request.body();
        return exchange.change(exchange.commands().haltMarket(body.flag("halted")), RuleDocuments::halt);
    }

    private Future<Reply> setCapacities(Request request) {
        Fields body = request.body().notEmpty();
        return exchange.change(
                exchange.commands()
                        .setCapacities(
                                capacity(body, "orders"),
                                capacity(body, "ordersPerSide"),
                                capacity(body, "ordersPerAccount"),
                                capacity(body, "accounts"),
                                capacity(body, "holdings")),
                RuleDocuments::capacities);
    }

    /** The new capacity, 0 to keep the current one. */
    private static int capacity(Fields body, String field) {
        return body.has(field) ? (int) body.whole(field, 1, Integer.MAX_VALUE) : 0;
    }

    private Reply rules(Request request) {
        return Reply.ok(RuleDocuments.rules(instrument(request))
                .put("sequence", exchange.model().applied()));
    }

    private Future<Reply> setLimits(Request request) {
        ListedInstrument instrument = instrument(request);
        Fields body = request.body().notEmpty();
        byte[] command = exchange.commands()
                .setLimits(
                        instrument.id(),
                        PartialUpdate.limit(body, "maxOrderQuantity", instrument.lot()),
                        PartialUpdate.limit(
                                body, "maxOrderValue", instrument.quote().step()),
                        PartialUpdate.limit(body, "maxPosition", instrument.lot()),
                        PartialUpdate.limit(body, "maxDayVolume", instrument.lot()));
        return exchange.change(command, answer -> RuleDocuments.limits(answer, instrument));
    }

    private Future<Reply> setFees(Request request) {
        ListedInstrument instrument = instrument(request);
        Fields body = request.body().notEmpty();
        byte[] command = exchange.commands()
                .setFees(
                        instrument.id(),
                        PartialUpdate.bps(body, "makerFeeBps", FULL_BPS),
                        PartialUpdate.bps(body, "takerFeeBps", FULL_BPS));
        return exchange.change(command, answer -> RuleDocuments.fees(answer, instrument));
    }

    private Future<Reply> setMatchingPolicy(Request request) {
        ListedInstrument instrument = instrument(request);
        byte[] command = exchange.commands()
                .setMatchingPolicy(
                        instrument.id(),
                        NewInstrument.matchingPolicy(request.body().notEmpty()));
        return exchange.change(command, answer -> RuleDocuments.matchingPolicy(answer, instrument));
    }

    private Future<Reply> setPriceBand(Request request) {
        ListedInstrument instrument = instrument(request);
        Fields body = request.body().notEmpty();
        boolean hasReference = body.all().containsKey("referencePrice");
        long reference = hasReference
                ? instrument.tick().count("referencePrice", body.value("referencePrice"))
                : CommandWriter.KEEP;
        if (hasReference && reference == 0) {
            throw body.invalid("referencePrice", "a price above 0");
        }
        byte[] command = exchange.commands()
                .setPriceBand(
                        instrument.id(),
                        PartialUpdate.distance(body, "bandBps", FULL_BPS),
                        PartialUpdate.distance(body, "collarBps", FULL_BPS),
                        reference);
        return exchange.change(command, answer -> RuleDocuments.bands(answer, instrument));
    }

    private Future<Reply> cancelInstrument(Request request) {
        ListedInstrument instrument = instrument(request);
        return exchange.change(
                exchange.commands().cancelInstrument(instrument.id()),
                answer -> new JsonObject()
                        .put("symbol", instrument.symbol())
                        .put("cancelledOrders", CommandOutcome.of(answer, 0).ordersCancelled()));
    }

    private Future<Reply> delist(Request request) {
        ListedInstrument instrument = instrument(request);
        return exchange.change(
                exchange.commands().delist(instrument.id()), answer -> RuleDocuments.delisted(answer, instrument));
    }

    private ListedInstrument instrument(Request request) {
        return exchange.model().listed(request.parameters().text("symbol", 16));
    }
}
