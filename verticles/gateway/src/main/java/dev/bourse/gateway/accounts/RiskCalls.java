package dev.bourse.gateway.accounts;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.FirmRight;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.json.RuleDocuments;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Limits;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.gateway.order.PartialUpdate;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * Reads and changes the limits, fees and price bands of accounts, instruments and the market. A change applies from the
 * next order on. Its answer has the values before and after the change.
 */
public final class RiskCalls {

    private static final int FULL_BPS = 10_000;

    private final ExchangeService exchange;
    private final AccountAccess accounts;

    public RiskCalls(ExchangeService exchange, AccountAccess accounts) {
        this.exchange = exchange;
        this.accounts = accounts;
    }

    /** Registers the handlers of these calls. */
    public void addTo(Calls calls) {
        calls.put(Call.ACCOUNT_LIMITS, request -> exchange.caughtUp().map(caughtUp -> accountLimits(request)))
                .put(Call.SET_ACCOUNT_LIMITS, this::setAccountLimits)
                .put(Call.CLOSE_ACCOUNT, this::closeAccount)
                .put(Call.MARKET, request -> exchange.caughtUp().map(caughtUp -> market()))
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

    private Reply accountLimits(Request request) {
        Account account = accounts.read(request.principal(), request.parameters());
        return Reply.ok(new JsonObject()
                .put("account", account.id())
                .put("limits", RuleDocuments.limits(account.limits()))
                .put("sequence", exchange.model().applied()));
    }

    private Future<Reply> setAccountLimits(Request request) {
        int account = account(request, FirmRight.LIMIT);
        if (accounts.account(account).isFirm() && request.principal().role() != Role.OPERATOR) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "Only an operator can set the limits of a firm")
                    .field("account");
        }
        Fields body = notEmpty(request.body());
        Limits limits = new Limits(
                PartialUpdate.limit(body, "maxOpenOrders", Integer.MAX_VALUE),
                PartialUpdate.limit(body, "maxOrdersPerSecond", Integer.MAX_VALUE),
                PartialUpdate.limit(body, "maxOrderLots", Long.MAX_VALUE),
                PartialUpdate.limit(body, "maxOrderUnits", Long.MAX_VALUE),
                PartialUpdate.limit(body, "maxPositionLots", Long.MAX_VALUE),
                PartialUpdate.limit(body, "maxDayLots", Long.MAX_VALUE));
        return changed(
                exchange.commands().setLimits(account, limits),
                answer -> RuleDocuments.accountLimits(answer).put("account", account));
    }

    private Future<Reply> closeAccount(Request request) {
        int account = account(request, FirmRight.MANAGE);
        return changed(
                exchange.commands().close(account),
                answer -> new JsonObject()
                        .put("account", account)
                        .put("before", new JsonObject().put("closed", false))
                        .put("after", new JsonObject().put("closed", true)));
    }

    private Reply market() {
        return Reply.ok(new JsonObject()
                .put("halted", exchange.model().isHalted())
                .put("sequence", exchange.model().applied()));
    }

    private Future<Reply> haltMarket(Request request) {
        Fields body = request.body();
        return changed(exchange.commands().haltMarket(body.flag("halted")), RuleDocuments::halt);
    }

    private Future<Reply> setCapacities(Request request) {
        Fields body = notEmpty(request.body());
        return changed(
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
        Fields body = notEmpty(request.body());
        byte[] command = exchange.commands()
                .setLimits(
                        instrument.id(),
                        PartialUpdate.limit(body, "maxOrderQuantity", instrument.lot()),
                        PartialUpdate.limit(
                                body, "maxOrderValue", instrument.quote().step()),
                        PartialUpdate.limit(body, "maxPosition", instrument.lot()),
                        PartialUpdate.limit(body, "maxDayVolume", instrument.lot()));
        return changed(command, answer -> RuleDocuments.limits(answer, instrument));
    }

    private Future<Reply> setFees(Request request) {
        ListedInstrument instrument = instrument(request);
        Fields body = notEmpty(request.body());
        byte[] command = exchange.commands()
                .setFees(
                        instrument.id(),
                        PartialUpdate.bps(body, "makerFeeBps", FULL_BPS),
                        PartialUpdate.bps(body, "takerFeeBps", FULL_BPS));
        return changed(command, answer -> RuleDocuments.fees(answer, instrument));
    }

    private Future<Reply> setMatchingPolicy(Request request) {
        ListedInstrument instrument = instrument(request);
        byte[] command = exchange.commands()
                .setMatchingPolicy(instrument.id(), NewInstrument.matchingPolicy(notEmpty(request.body())));
        return changed(command, answer -> RuleDocuments.matchingPolicy(answer, instrument));
    }

    private Future<Reply> setPriceBand(Request request) {
        ListedInstrument instrument = instrument(request);
        Fields body = notEmpty(request.body());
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
        return changed(command, answer -> RuleDocuments.bands(answer, instrument));
    }

    private Future<Reply> cancelInstrument(Request request) {
        ListedInstrument instrument = instrument(request);
        return changed(
                exchange.commands().cancelInstrument(instrument.id()),
                answer -> new JsonObject()
                        .put("symbol", instrument.symbol())
                        .put("cancelledOrders", CommandOutcome.of(answer, 0).ordersCancelled()));
    }

    private Future<Reply> delist(Request request) {
        ListedInstrument instrument = instrument(request);
        return changed(
                exchange.commands().delist(instrument.id()), answer -> RuleDocuments.delisted(answer, instrument));
    }

    /** Answers once the read model has the change, so that the next query sees it. */
    private Future<Reply> changed(byte[] command, java.util.function.Function<CommittedAnswer, JsonObject> effect) {
        return exchange.reply(command, answer -> Reply.ok(effect.apply(answer).put("sequence", answer.lastOutput())));
    }

    private static Fields notEmpty(Fields body) {
        if (body.all().isEmpty()) {
            throw Problem.of(ErrorCode.MISSING_FIELD, "The body is empty, at least one field is needed");
        }
        return body;
    }

    private int account(Request request, FirmRight right) {
        return accounts.account(accounts.named(request, Fields.ABSENT, right)).id();
    }

    private ListedInstrument instrument(Request request) {
        return instrument(exchange, request);
    }

    /** The instrument in the path of a request. */
    public static ListedInstrument instrument(ExchangeService exchange, Request request) {
        String symbol = request.parameters().text("symbol", 16);
        return exchange.model()
                .instrument(symbol)
                .orElseThrow(
                        () -> Problem.of(ErrorCode.UNKNOWN_INSTRUMENT, "No instrument has the symbol '" + symbol + "'")
                                .field("symbol"));
    }
}
