package dev.bourse.gateway.backoffice.market;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.json.MarginDocuments;
import dev.bourse.gateway.json.RuleDocuments;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.Commands;
import dev.bourse.gateway.order.FeeFields;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.gateway.order.NewTicks;
import dev.bourse.gateway.order.OrderReader;
import dev.bourse.gateway.order.PartialUpdate;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;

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
                .put(Call.RULES, request -> exchange.caughtUp().map(caughtUp -> rules(request)))
                .put(Call.SET_LIMITS, this::setLimits)
                .put(Call.SET_BOUNDS, this::setBounds)
                .put(Call.SET_TICKS, request -> exchange.synchronise().compose(current -> setTicks(request)))
                .put(Call.SET_FEES, this::setFees)
                .put(Call.SET_MARGIN_TERMS, request -> exchange.synchronise().compose(current -> setMargin(request)))
                .put(Call.SET_MATCHING_POLICY, this::setMatchingPolicy)
                .put(Call.SET_PRICE_BAND, this::setPriceBand)
                .put(Call.CANCEL_INSTRUMENT, this::cancelInstrument)
                .put(Call.DELIST, this::delist);
    }

    private Reply market() {
        Timelines timelines = exchange.model().timelines();
        Api.Market json = new Api.Market();
        if (!timelines.all().isEmpty()) {
            json.exchange(Timelines.name(timelines.exchange()))
                    .timeline(timelines.current().number())
                    .fork(timelines.current().fork());
        }
        if (exchange.model().isHalted()) {
            json.haltReason(exchange.model().circuitBreaker().index().halting() ? "circuit-breaker" : "operator");
        }
        return Reply.ok(json.halted(exchange.model().isHalted())
                .withdrawalsFrozen(exchange.model().transfers().isMarketFrozen())
                .sequence(exchange.model().applied()));
    }

    private Future<Reply> haltMarket(Request request) {
        var body = new Body.HaltChange(request.body());
        boolean halted = body.halted().flag();
        byte[] command = InterruptionCalls.skipsAuction(body.immediately(), !halted, "halted: false")
                ? exchange.commands().resumeMarketImmediately()
                : exchange.commands().haltMarket(halted);
        return exchange.change(command, RuleDocuments::halt);
    }

    private Reply rules(Request request) {
        return Reply.ok(RuleDocuments.rules(instrument(request))
                .sequence(exchange.model().applied()));
    }

    private Future<Reply> setLimits(Request request) {
        ListedInstrument instrument = instrument(request);
        return exchange.change(
                limits(exchange.commands(), instrument, request.body().notEmpty()),
                answer -> RuleDocuments.limits(answer, instrument));
    }

    /** The command that sets the limits in a body. */
    static byte[] limits(Commands commands, ListedInstrument instrument, Fields fields) {
        var body = new Body.Limits(fields);
        return commands.setLimits(
                instrument.id(),
                PartialUpdate.limit(body.maxOrderQuantity(), instrument.lot()),
                PartialUpdate.limit(body.maxOrderValue(), instrument.quote().step()),
                PartialUpdate.limit(body.maxPosition(), instrument.lot()),
                PartialUpdate.limit(body.maxDayVolume(), instrument.lot()));
    }

    private Future<Reply> setBounds(Request request) {
        ListedInstrument instrument = instrument(request);
        return exchange.change(
                bounds(exchange.commands(), instrument, request.body().notEmpty()),
                answer -> RuleDocuments.bounds(answer, instrument));
    }

    /** The command that sets the bounds in a body. */
    static byte[] bounds(Commands commands, ListedInstrument instrument, Fields fields) {
        var body = new Body.Bounds(fields);
        long minValue =
                PartialUpdate.limit(body.minOrderValue(), instrument.quote().step());
        Bounds low = Bounds.LOWEST;
        Bounds high = Bounds.HIGHEST;
        Bounds change = new Bounds(
                minValue == CommandWriter.KEEP ? minValue : Math.max(0, minValue),
                PartialUpdate.whole(body.maxIcebergParts(), low.maxIcebergParts(), high.maxIcebergParts()),
                PartialUpdate.whole(body.maxTrailingStops(), low.maxTrailingStops(), high.maxTrailingStops()),
                PartialUpdate.whole(body.maxTrades(), low.maxTrades(), high.maxTrades()),
                PartialUpdate.whole(body.maxRoundOrders(), low.maxRoundOrders(), high.maxRoundOrders()),
                count(body.maxOpenOrders(), high.maxOpenOrders()),
                count(body.maxStopOrders(), high.maxStopOrders()),
                count(body.maxOcoOrders(), high.maxOcoOrders()),
                count(body.maxIcebergOrders(), high.maxIcebergOrders()),
                flag(body.exemptMarketOrders()),
                flag(body.queueOrders()));
        return commands.setBounds(instrument.id(), change);
    }

    private static int flag(Field field) {
        return field.flag() ? 1 : field.isPresent() ? Bounds.OFF : 0;
    }

    /** A bound that counts orders. {@code null} removes it. */
    private static int count(Field field, int max) {
        return field.isPresent() ? (int) field.whole(1, max) : field.isSent() ? Bounds.OFF : 0;
    }

    private Future<Reply> setTicks(Request request) {
        ListedInstrument instrument =
                exchange.model().tradable(request.parameters().symbol().text());
        NewTicks ticks = NewTicks.of(new Body.Ticks(request.body()), instrument);
        return exchange.change(
                exchange.commands().setTicks(instrument.id(), ticks),
                answer -> RuleDocuments.ticks(answer, instrument));
    }

    private Future<Reply> setFees(Request request) {
        ListedInstrument instrument = instrument(request);
        var body = new Body.Fees(request.body().notEmpty());
        FeeAsset asset = FeeFields.asset(
                body,
                instrument.feeAsset(),
                FeeFields.maker(body.makerFeeBps(), instrument.fees().makerPpm()),
                instrument.baseUnits(1));
        boolean setsAsset = body.feeAsset().isSent();
        byte[] command = exchange.commands()
                .setFees(
                        instrument.id(),
                        FeeFields.maker(body.makerFeeBps(), CommandWriter.KEEP_INT),
                        FeeFields.taker(body.takerFeeBps(), CommandWriter.KEEP_INT),
                        setsAsset ? asset : FeeAsset.NULL_VAL);
        return exchange.change(command, answer -> RuleDocuments.fees(answer, instrument));
    }

    private Future<Reply> setMargin(Request request) {
        ListedInstrument instrument = instrument(request);
        return exchange.change(
                marginTerms(exchange.commands(), instrument, request.body().notEmpty()),
                answer -> MarginDocuments.terms(answer, instrument));
    }

    /** The command that sets the margin terms in a body, and keeps the others. */
    static byte[] marginTerms(Commands commands, ListedInstrument instrument, Fields fields) {
        var body = new Body.MarginTerms(fields);
        MarginTerms old = instrument.marginTerms();
        MarginTerms terms = new MarginTerms(
                (int) body.initialBps().whole(0, FULL_BPS, old.initialBps()),
                (int) body.maintenanceBps().whole(0, FULL_BPS, old.maintenanceBps()),
                (int) body.shortInitialBps().whole(0, MarginTerms.MAX_SHORT_BPS, old.shortInitialBps()),
                (int) body.shortMaintenanceBps().whole(0, MarginTerms.MAX_SHORT_BPS, old.shortMaintenanceBps()),
                body.minimumPerShare().isPresent()
                        ? instrument.quote().step().count(body.minimumPerShare())
                        : old.minimumPerShare());
        requireAtMost("maintenanceBps", terms.maintenanceBps(), "initialBps", terms.initialBps());
        requireAtMost("shortMaintenanceBps", terms.shortMaintenanceBps(), "shortInitialBps", terms.shortInitialBps());
        return commands.setMarginTerms(instrument.id(), terms);
    }

    private static void requireAtMost(String field, int bps, String initialField, int initialBps) {
        if (bps > initialBps) {
            throw Problem.of(
                            ErrorCode.INVALID_MARGIN_TERMS,
                            field + " must be at most " + initialField + ", " + initialBps + ", but is " + bps)
                    .field(field);
        }
    }

    private Future<Reply> setMatchingPolicy(Request request) {
        ListedInstrument instrument = instrument(request);
        var body = new Body.MatchingPolicySet(request.body().notEmpty());
        byte[] command = exchange.commands()
                .setMatchingPolicy(instrument.id(), NewInstrument.matchingPolicy(body.matchingPolicy()));
        return exchange.change(command, answer -> RuleDocuments.matchingPolicy(answer, instrument));
    }

    private Future<Reply> setPriceBand(Request request) {
        ListedInstrument instrument = instrument(request);
        return exchange.change(
                priceBand(exchange.commands(), instrument, request.body().notEmpty()),
                answer -> RuleDocuments.bands(answer, instrument));
    }

    /** The command that sets the price band in a body. */
    static byte[] priceBand(Commands commands, ListedInstrument instrument, Fields fields) {
        var body = new Body.PriceBand(fields);
        boolean hasReference = body.referencePrice().isSent();
        long reference = hasReference ? instrument.tick().count(body.referencePrice()) : CommandWriter.KEEP;
        if (hasReference && reference == 0) {
            throw body.referencePrice().invalid("a price above 0");
        }
        return commands.setPriceBand(
                instrument.id(),
                PartialUpdate.distance(body.bandBps(), FULL_BPS),
                PartialUpdate.distance(body.collarBps(), FULL_BPS),
                reference);
    }

    private Future<Reply> cancelInstrument(Request request) {
        ListedInstrument instrument = instrument(request);
        return exchange.change(
                exchange.commands().cancelInstrument(instrument.id(), OrderReader.sides(request.parameters())),
                answer -> new Api.InstrumentCancelled()
                        .symbol(instrument.symbol())
                        .cancelledOrders(CommandOutcome.of(answer, 0).ordersCancelled()));
    }

    private Future<Reply> delist(Request request) {
        ListedInstrument instrument = instrument(request);
        return exchange.change(
                exchange.commands().delist(instrument.id()), answer -> RuleDocuments.delisted(answer, instrument));
    }

    private ListedInstrument instrument(Request request) {
        return exchange.model().listed(request.parameters().symbol().text());
    }
}
