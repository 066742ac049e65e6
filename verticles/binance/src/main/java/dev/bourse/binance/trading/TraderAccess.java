package dev.bourse.binance.trading;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceRequest;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The gateway as a trader of this API uses it: its calls, its rights and its read model. Runs on its context. */
public final class TraderAccess {
    private static final int MAX_ACCOUNTS_WITH_LEG_IDS = 2_000;

    private final ExchangeService exchange;
    private final AccountAccess accounts;
    private final Calls calls;
    private final SequencedMap<Integer, LegClientIds> legIds = new LinkedHashMap<>();
    private Future<Void> synchronising = Future.succeededFuture();
    private boolean synchronisingWaits;

    public TraderAccess(ExchangeService exchange, AccountAccess accounts, Calls calls) {
        this.exchange = exchange;
        this.accounts = accounts;
        this.calls = calls;
    }

    ReadModel model() {
        return exchange.model();
    }

    ListedInstrument instrument(BinanceRequest request) {
        return model().tradable(request.parameters().text("symbol"));
    }

    /** The caller's account, if the caller may read it. */
    Account readable(BinanceRequest request) {
        Call.EVENTS.check(request.principal());
        return accounts.readSingle(request.principal(), Fields.ABSENT);
    }

    /** The caller's account, if the caller may make a trading call for it. */
    Account tradable(BinanceRequest request, Call call) {
        Principal caller = request.principal();
        call.check(caller);
        return accounts.account(call.cancels() ? accounts.cancelling(caller, 0) : accounts.trading(caller, 0));
    }

    boolean mayTrade(Principal caller, Account account) {
        return Call.PLACE_ORDER.admits(caller) && accounts.mayTrade(caller, account.id());
    }

    /** Answers once the model has caught up with all answers that the caller has received. */
    BinanceRequest.Action read(BinanceRequest request, Function<Account, Object> query) {
        return () -> exchange.caughtUp().map(caughtUp -> query.apply(readable(request)));
    }

    /** Makes a trading call, and returns its answer once the model shows the effect. */
    Future<JsonObject> call(BinanceRequest request, Call call, Map<String, String> parameters, Fields body) {
        return calls.answer(
                        call,
                        new Request(
                                request.principal(), request.address(), new Fields(new HashMap<>(parameters)), body))
                .compose(reply ->
                        exchange.reached(reply.body().getLong("sequence")).map(reply.body()));
    }

    OrderLegs legs(Account account) {
        return new OrderLegs(account, legIdsOf(account));
    }

    /** Places an order, and remembers the ids of its legs unless it is rejected. */
    Future<JsonObject> place(BinanceRequest request, Account account, OrderTranslation.Translated order) {
        Supplier<Future<JsonObject>> send =
                () -> call(request, Call.PLACE_ORDER, Map.of(), order.body()).map(answer -> {
                    if (answer.containsKey("repeated")) {
                        throw Problem.of(ErrorCode.DUPLICATE_CLIENT_ORDER_ID);
                    }
                    return answer;
                });
        if (order.legIds().stream().allMatch(Optional::isEmpty)) {
            return send.get();
        }
        LegClientIds ids = legIdsOf(account);
        legIds.putLast(account.id(), ids);
        if (legIds.size() > MAX_ACCOUNTS_WITH_LEG_IDS) {
            legIds.pollFirstEntry();
        }
        LegClientIds.Named named = ids.add(account, order.body().clientId("clientOrderId"), order.legIds());
        return send.get().onFailure(failure -> {
            if (!BinanceError.from(failure).leavesOutcomeOpen()) {
                ids.remove(named);
            }
        });
    }

    /** The order that an answer is about. */
    Order orderOf(JsonObject answer) {
        return model().order(Long.parseLong(answer.getString("id")))
                .orElseThrow(() -> Problem.of(
                        ErrorCode.UNKNOWN_OUTCOME, "The command was executed, but its order is no longer stored"));
    }

    /**
     * A client that gets "unknown" will place its order again. So the exchange is asked first, because the order may be
     * in flight, or may have been sent through another gateway.
     */
    Future<Optional<OrderLeg>> find(Account account, OrderLookup lookup) {
        Supplier<Optional<OrderLeg>> search = () -> lookup.find(accounts.account(account.id()), legIdsOf(account));
        return exchange.caughtUp().compose(caughtUp -> {
            Optional<OrderLeg> found = search.get();
            return found.isPresent() || accounts.isOfApplicant(account.id())
                    ? Future.succeededFuture(found)
                    : synchronise().map(current -> search.get());
        });
    }

    /** The fees that an account pays in an instrument. */
    FeeSchedule fees(Account account, ListedInstrument instrument) {
        return model().feeSchedule(account.id())
                .or(() -> account.firm() == 0 ? Optional.empty() : model().feeSchedule(account.firm()))
                .orElse(instrument.fees());
    }

    private LegClientIds legIdsOf(Account account) {
        return Objects.requireNonNullElseGet(legIds.get(account.id()), LegClientIds::new);
    }

    /** Callers share the next command, so that queries cannot take the places of orders. */
    private Future<Void> synchronise() {
        if (!synchronisingWaits) {
            synchronisingWaits = true;
            synchronising = synchronising.transform(before -> {
                synchronisingWaits = false;
                return exchange.synchronise();
            });
        }
        return synchronising;
    }
}
