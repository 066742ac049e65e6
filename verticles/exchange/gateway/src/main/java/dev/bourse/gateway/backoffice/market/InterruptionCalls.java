package dev.bourse.gateway.backoffice.market;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.exchange.risk.BreakerRules;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.json.RuleDocuments;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.order.Commands;
import dev.bourse.gateway.order.PartialUpdate;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;

/** Reads and changes the circuit breaker, and the durations of the auctions of instruments. */
final class InterruptionCalls {
    private static final int FULL_BPS = 10_000;

    private final ExchangeService exchange;

    InterruptionCalls(ExchangeService exchange) {
        this.exchange = exchange;
    }

    void addTo(Calls calls) {
        calls.put(Call.CIRCUIT_BREAKER, request -> exchange.caughtUp().map(caughtUp -> circuitBreaker()))
                .put(Call.SET_CIRCUIT_BREAKER, this::setCircuitBreaker)
                .put(Call.SET_INDEX_WEIGHT, this::setIndexWeight)
                .put(Call.SET_DURATIONS, this::setDurations);
    }

    /**
     * Returns whether a command must skip the reopening auction.
     *
     * @param resumes whether the body asks for continuous trading
     * @param resuming how a body would ask for that
     */
    static boolean skipsAuction(Field immediately, boolean resumes, String resuming) {
        if (immediately.flag() && !resumes) {
            throw immediately.invalid("false except with " + resuming);
        }
        return immediately.flag();
    }

    /** The command that sets the durations in a body. */
    static byte[] durations(Commands commands, ListedInstrument instrument, Fields fields) {
        var body = new Body.Durations(fields);
        AuctionDurations low = AuctionDurations.LOWEST;
        AuctionDurations high = AuctionDurations.HIGHEST;
        AuctionDurations change = new AuctionDurations(
                PartialUpdate.whole(body.auctionSeconds(), low.auctionSeconds(), high.auctionSeconds()),
                PartialUpdate.whole(body.extensionSeconds(), low.extensionSeconds(), high.extensionSeconds()),
                PartialUpdate.whole(body.reopeningSeconds(), low.reopeningSeconds(), high.reopeningSeconds()),
                PartialUpdate.whole(body.randomEndSeconds(), low.randomEndSeconds(), high.randomEndSeconds()),
                PartialUpdate.whole(body.calmSeconds(), low.calmSeconds(), high.calmSeconds()));
        return commands.setDurations(instrument.id(), change);
    }

    private Reply circuitBreaker() {
        return Reply.ok(RuleDocuments.circuitBreaker(exchange.model())
                .sequence(exchange.model().applied()));
    }

    private Future<Reply> setCircuitBreaker(Request request) {
        var body = new Body.BreakerRules(request.body().notEmpty());
        BreakerRules change = new BreakerRules(
                PartialUpdate.whole(body.level1Bps(), 1, FULL_BPS),
                PartialUpdate.whole(body.level2Bps(), 1, FULL_BPS),
                PartialUpdate.whole(body.level3Bps(), 1, FULL_BPS),
                PartialUpdate.whole(body.haltSeconds(), 1, BreakerRules.MAX_SECONDS),
                PartialUpdate.whole(body.cutoffSeconds(), 0, BreakerRules.MAX_SECONDS));
        return exchange.change(exchange.commands().setCircuitBreaker(change), RuleDocuments::breakerRules);
    }

    private Future<Reply> setIndexWeight(Request request) {
        ListedInstrument instrument = instrument(request);
        int weight = (int) new Body.IndexWeight(request.body()).weight().whole(0, BreakerRules.MAX_WEIGHT);
        return exchange.change(
                        exchange.commands().setIndexWeight(instrument.id(), weight),
                        answer -> RuleDocuments.indexWeight(answer, instrument))
                .recover(failure -> Future.failedFuture(Rejections.explain(
                        failure,
                        ErrorCode.INVALID_INDEX_MEMBER,
                        "weight",
                        "The index has reached its maximum of 1,000 members")));
    }

    private Future<Reply> setDurations(Request request) {
        ListedInstrument instrument = instrument(request);
        return exchange.change(
                durations(exchange.commands(), instrument, request.body().notEmpty()),
                answer -> RuleDocuments.durations(answer, instrument));
    }

    private ListedInstrument instrument(Request request) {
        return exchange.model().listed(request.parameters().symbol().text());
    }
}
