package dev.bourse.gateway.backoffice.proposals;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Calls.Guard;
import dev.bourse.admin.call.Calls.Handler;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.users.InternalUsers;
import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.Transfer;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps an operator of a real market from making a call alone if its {@link WorstCase} is a loss, or a booking beyond
 * the asset's approval limit of 24 hours. Runs on the gateway's context.
 */
final class SecondOperator {
    private final boolean required;
    private final Users users;
    private final ExchangeService exchange;
    private final ProposalStore store;
    private final ProposalFacts facts;

    /** Set while the only operator creates a second one, so that parallel calls cannot create several. */
    private boolean namingSecond;

    /** @param units in the asset's smallest units */
    private record Amount(Asset asset, long units) {}

    SecondOperator(FeatureContext gateway, ProposalStore store, ProposalFacts facts) {
        required = gateway.market().real();
        users = gateway.users();
        exchange = gateway.exchange();
        this.store = store;
        this.facts = facts;
    }

    void addTo(Calls calls, Map<Call, WorstCase> guarded) {
        guarded.forEach((call, worst) -> {
            Guard guard = (request, handler) -> judge(call, worst, request, handler);
            boolean givesRole = call == Call.CREATE_USER || call == Call.CHANGE_ROLE;
            guard(calls, call, givesRole ? unlessOnlyOperator(guard) : guard);
        });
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

    /** Tries without the facts first, so that a halt or a freeze waits for nothing. */
    private Future<Reply> judge(Call call, WorstCase worst, Request request, Handler handler) {
        if (worst.allowsAlone(request.body(), new JsonObject())) {
            return handler.answer(request);
        }
        if (worst.harm() == WorstCase.Harm.BOOKING) {
            return exchange.synchronise()
                    .compose(current -> booked(call, request)
                            .map(amount -> book(amount, request, handler))
                            .orElseGet(() -> handler.answer(request)));
        }
        Future<Boolean> alone = worst.alone().isEmpty()
                ? Future.succeededFuture(false)
                : facts.stated(worst, request).map(now -> worst.allowsAlone(request.body(), now));
        return alone.compose(allowed -> allowed
                ? handler.answer(request)
                : Future.failedFuture(needed("This request can " + worst.can() + ", so it requires")));
    }

    private static Problem needed(String subjectAndVerb) {
        return Problem.of(
                ErrorCode.SECOND_OPERATOR_NEEDED,
                subjectAndVerb + " approval from a second operator. Propose it with POST /v1/proposals");
    }

    /**
     * The only operator of a new market has nobody to ask. Disabled operators are counted, so this exception cannot
     * apply again.
     */
    private Guard unlessOnlyOperator(Guard guard) {
        return (request, handler) -> {
            Field role = new Body.RoleChange(request.body()).role();
            if (namingSecond
                    || !Role.OPERATOR.wireName().equals(role.value())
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
                        throw needed(("An operator can book %s %s in 24 hours without approval,"
                                                + " and you have booked %s. The amount %s requires")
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
        return new JsonObject(new TreeMap<>(fields.asMap()));
    }

    private long limit(Asset asset) {
        return exchange.model().transfers().approvalLimit(asset);
    }

    /** The amount in the body, or else that of the transfer. Empty if its new status moves no money. */
    private Optional<Amount> booked(Call call, Request request) {
        var booking = new Body.Deposit(request.body());
        long id = ProposalFacts.transferId(call, request.parameters());
        if (id == 0) {
            return Optional.of(amount(NewInstrument.asset(booking.asset(), exchange.model()), booking.amount()));
        }
        Transfer transfer = exchange.model().transfers().get(id);
        if (booking.amount().isPresent()) {
            return Optional.of(amount(transfer.terms().asset(), booking.amount()));
        }
        Field status = new Body.TransferChange(request.body()).status();
        boolean movesMoney = "approved".equals(status.value())
                ? approvalReleasesMoney(transfer)
                : transfer.state() != TransferState.PAID;
        return movesMoney
                ? Optional.of(
                        new Amount(transfer.terms().asset(), transfer.terms().amount()))
                : Optional.empty();
    }

    /** A bank pays an approved withdrawal without asking again. A fee withdrawal was counted when it was requested. */
    private static boolean approvalReleasesMoney(Transfer transfer) {
        return transfer.state() == TransferState.REQUESTED
                && transfer.terms().type() == TransferType.WITHDRAWAL
                && transfer.account() != Accounts.EXCHANGE;
    }

    private static Amount amount(Asset asset, Field amount) {
        return new Amount(asset, asset.step().count(amount));
    }
}
