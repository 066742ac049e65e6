package dev.bourse.gateway.backoffice.proposals;

import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.gateway.backoffice.users.InternalUsers;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.Calls.Guard;
import dev.bourse.gateway.call.Calls.Handler;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.identity.User;
import dev.bourse.gateway.identity.Users;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.Transfer;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Guards the actions that no operator of a real market may take alone: booking more than an asset's approval limit in
 * 24 hours, amending a trade, granting rights, and anything that would get around these rules. Runs on the gateway's
 * context.
 */
final class SecondOperator {
    private static final int MAX_NAME_LENGTH = 64;

    private final boolean required;
    private final Users users;
    private final ExchangeService exchange;
    private final ProposalStore store;

    /** Set while the only operator creates a second one, so that parallel calls cannot create several. */
    private boolean namingSecond;

    /** @param units in the asset's smallest units */
    private record Amount(Asset asset, long units) {}

    SecondOperator(FeatureContext gateway, ProposalStore store) {
        required = !gateway.simulated();
        users = gateway.users();
        exchange = gateway.exchange();
        this.store = store;
    }

    void addTo(Calls calls) {
        guard(calls, Call.DEPOSIT, booking(this::amountOfBody));
        guard(calls, Call.WITHDRAW_FEES, booking(this::amountOfBody));
        guard(calls, Call.ADD_DESTINATION, refuse("A new destination of the fees"));
        guard(calls, Call.CORRECT_TRANSFER, booking(this::correction));
        guard(calls, Call.CHANGE_TRANSFER, booking(this::payment));
        guard(calls, Call.SCHEDULE_ACTION, refuse("A corporate action"));
        guard(calls, Call.CANCEL_ACTION, refuse("To cancel a corporate action"));
        guard(calls, Call.CANCEL_TRADE, refuse("To cancel a trade"));
        guard(calls, Call.CORRECT_TRADE, refuse("To correct a trade"));
        guard(calls, Call.SET_APPROVAL_LIMIT, current(refuseIf(this::raisesLimit, "A higher approval limit")));

        guard(calls, Call.SET_SHORT_LIMIT, current(refuseIf(this::raisesShortLimit, "A higher limit for short sales")));
        Guard newStaff = refuseIf(request -> !hasRole(request, Role.TRADER), "A new user who is no trader");
        guard(calls, Call.CREATE_USER, unlessSecondOperator(newStaff));
        guard(calls, Call.CHANGE_ROLE, unlessSecondOperator(refuse("A change of a role")));
        guard(calls, Call.ADD_MEMBER, refuse("A new member of a firm"));
        guard(calls, Call.CHANGE_MEMBER, refuse("A change of a member's role"));
        guard(calls, Call.ATTACH_ACCOUNT, refuse("To attach an account to a user"));
        guard(calls, Call.DETACH_ACCOUNT, refuse("To detach an account from its user"));
        // Whoever can replace credentials can act as their owner, who can be a customer or the second operator.
        guard(calls, Call.RESET_PASSWORD, refuse("A reset of a password"));
        guard(calls, Call.RESET_SECOND_FACTOR, refuse("A reset of a second factor"));
        guard(calls, Call.CHANGE_USER, refuseIf(this::concernsOperator, "To disable or enable an operator"));
    }

    /** Whether a failed call is known to have had no effect. */
    static boolean changedNothing(Throwable failure) {
        return failure instanceof Problem problem && problem.code().status() < 500;
    }

    /** Programs in the gateway's process are exempt. They have its secret, so a second operator would add no safety. */
    private void guard(Calls calls, Call call, Guard guard) {
        calls.guard(
                call,
                (request, handler) -> required
                                && request.principal().role() == Role.OPERATOR
                                && !InternalUsers.isInternal(request.principal().user())
                        ? guard.answer(request, handler)
                        : handler.answer(request));
    }

    private static Guard refuse(String action) {
        return refuseIf(request -> true, action);
    }

    private static Guard refuseIf(Predicate<Request> condition, String action) {
        return (request, handler) ->
                condition.test(request) ? Future.failedFuture(needed(action + " needs")) : handler.answer(request);
    }

    private static Problem needed(String subjectAndVerb) {
        return Problem.of(
                ErrorCode.SECOND_OPERATOR_NEEDED,
                subjectAndVerb + " a second operator. POST /v1/proposals asks for one");
    }

    /**
     * The only operator of a new market has nobody to ask. Disabled operators are counted, so this exception cannot
     * apply again.
     */
    private Guard unlessSecondOperator(Guard guard) {
        return (request, handler) -> {
            if (namingSecond
                    || !hasRole(request, Role.OPERATOR)
                    || users.all().stream().filter(SecondOperator::isPerson).count() > 1) {
                return guard.answer(request, handler);
            }
            Future<Reply> named = handler.answer(request);
            namingSecond = true;
            return named.andThen(ended -> namingSecond = false);
        };
    }

    private static boolean isPerson(User operator) {
        return operator.role() == Role.OPERATOR && !InternalUsers.isInternal(operator.name());
    }

    private static boolean hasRole(Request request, Role role) {
        return role.wireName().equals(request.body().value("role"));
    }

    private boolean concernsOperator(Request request) {
        return users.user(request.parameters().text("user", MAX_NAME_LENGTH))
                .filter(user -> user.role() == Role.OPERATOR)
                .isPresent();
    }

    private boolean raisesLimit(Request request) {
        Amount wanted = amount(NewInstrument.asset(request.parameters(), "asset", exchange.model()), request);
        return wanted.units() > limit(wanted.asset());
    }

    /** A short limit is a credit that the exchange can lose without bound, so raising it needs a second operator. */
    private boolean raisesShortLimit(Request request) {
        Asset asset = NewInstrument.asset(request.body(), "asset", exchange.model());
        long before = exchange.model()
                .account((int) request.parameters().whole("account", 0, Integer.MAX_VALUE))
                .map(account -> account.collateral(asset.id()).limit())
                .orElse(0L);
        return asset.step().count("maxShortValue", request.body().value("maxShortValue")) > before;
    }

    /** Runs the guard only after the model has the outputs of all commands that this gateway has answered. */
    private Guard current(Guard guard) {
        return (request, handler) -> exchange.caughtUp().compose(caughtUp -> guard.answer(request, handler));
    }

    private Guard booking(Function<Request, Optional<Amount>> booked) {
        return current((request, handler) -> booked.apply(request)
                .map(amount -> book(amount, request, handler))
                .orElseGet(() -> handler.answer(request)));
    }

    /** Counts the booking before executing it, so that neither parallel calls nor a crash can exceed the limit. */
    private Future<Reply> book(Amount amount, Request request, Handler handler) {
        Asset asset = amount.asset();
        long limit = limit(asset);
        String same = JsonArray.of(sorted(request.parameters()), sorted(request.body()))
                .encode();
        return store.count(
                        new ProposalStore.Booking(request.principal().user(), asset.id(), same, amount.units()), limit)
                .compose(count -> {
                    if (count.id() == 0) {
                        throw needed(("An operator can book %s %s in 24 hours alone, and you have booked %s."
                                                + " The amount %s needs")
                                        .formatted(
                                                asset.text(limit),
                                                asset.symbol(),
                                                asset.text(count.earlierUnits()),
                                                asset.text(amount.units())))
                                .field("amount")
                                .allowed(asset.text(Math.max(0, limit - count.earlierUnits())));
                    }
                    return Future.succeededFuture(request)
                            .compose(handler::answer)
                            .transform(result -> keepIfBooked(count.id(), result));
                });
    }

    private Future<Reply> keepIfBooked(long counted, AsyncResult<Reply> result) {
        Future<Reply> same =
                result.succeeded() ? Future.succeededFuture(result.result()) : Future.failedFuture(result.cause());
        boolean noEffect =
                result.succeeded() ? result.result().body().containsKey("repeated") : changedNothing(result.cause());
        return noEffect ? store.uncount(counted).transform(ended -> same) : same;
    }

    private static JsonObject sorted(Fields fields) {
        return new JsonObject(new TreeMap<>(fields.all()));
    }

    private long limit(Asset asset) {
        return exchange.model().transfers().approvalLimit(asset);
    }

    private Optional<Amount> amountOfBody(Request request) {
        return Optional.of(amount(NewInstrument.asset(request.body(), "asset", exchange.model()), request));
    }

    private Optional<Amount> correction(Request request) {
        return Optional.of(amount(transfer(request).terms().asset(), request));
    }

    /** Marking a transfer as paid changes a balance without any proof. Approving or refusing one does not. */
    private Optional<Amount> payment(Request request) {
        Transfer transfer = transfer(request);
        return Fields.wireName(TransferState.PAID).equals(request.body().value("status"))
                        && transfer.state() != TransferState.PAID
                ? Optional.of(
                        new Amount(transfer.terms().asset(), transfer.terms().amount()))
                : Optional.empty();
    }

    private Transfer transfer(Request request) {
        return exchange.model().transfers().get(request.parameters().whole("id", 1, Long.MAX_VALUE));
    }

    private static Amount amount(Asset asset, Request request) {
        return new Amount(asset, asset.step().count("amount", request.body().value("amount")));
    }
}
