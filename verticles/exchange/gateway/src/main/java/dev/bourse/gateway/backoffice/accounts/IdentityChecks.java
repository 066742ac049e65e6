package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.users.UserChanges;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.gateway.backoffice.webhooks.OpenRequests;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.model.Account;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.api.ApiDocument;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * The pending verifications as requests to the identity service, and the decisions of that service and of operators.
 * The id of a check changes with the name and the documents, so a decision never covers what nobody has seen.
 */
final class IdentityChecks implements OpenRequests {

    private static final List<Kyc> ANSWERS = List.of(Kyc.VERIFIED, Kyc.REJECTED);

    private final ExchangeService exchange;
    private final Users users;
    private final UserChanges changes;
    private final DocumentCalls documents;

    IdentityChecks(FeatureContext gateway, UserChanges changes, DocumentCalls documents) {
        exchange = gateway.exchange();
        users = gateway.users();
        this.changes = changes;
        this.documents = documents;
    }

    void addTo(Calls calls) {
        calls.put(Call.ANSWER_CHECK, request -> named(request).compose(account -> answer(account, request)))
                .put(
                        Call.CHECK_DOCUMENT,
                        request -> named(request).compose(account -> documents.read(account.id(), request)));
    }

    /** The id of an account's check, empty if none is pending. */
    Optional<String> id(Account account) {
        return users.ofAccount(account.id()).flatMap(owner -> id(account, owner));
    }

    private static Optional<String> id(Account account, User owner) {
        return owner.claim()
                .filter(claim -> account.kyc() == Kyc.PENDING && !account.isClosed())
                .map(claim -> account.id() + "-" + account.kycChange() + "-" + claim.timeMillis());
    }

    /** Finds the account whose pending identity check is named in the request. */
    private Future<Account> named(Request request) {
        String id = request.parameters().check().text();
        if (!id.matches("\\d{1,7}-\\d{1,18}-\\d{1,18}")) {
            throw notPending();
        }
        String[] parts = id.split("-", -1);
        int number = Integer.parseInt(parts[0]);
        if (users.ofAccount(number)
                .flatMap(User::claim)
                .filter(claim -> claim.timeMillis() < Long.parseLong(parts[2]))
                .isPresent()) {
            throw Problem.of(
                            ErrorCode.MODEL_BEHIND,
                            "The identity check has not reached this gateway yet. Retry the request")
                    .retryAfter(1);
        }
        // The webhook may have come from a gateway that is ahead of this one.
        return exchange.synchronise()
                .map(current -> exchange.model()
                        .account(number)
                        .filter(account -> id(account).equals(Optional.of(id)))
                        .orElseThrow(IdentityChecks::notPending));
    }

    private Future<Reply> answer(Account account, Request request) {
        String id = request.parameters().check().text();
        Kyc decision = new Body.CheckAnswer(request.body()).decision().choice(ANSWERS);
        return decide(account, decision, Optional.of(id), request)
                .map(decided -> Reply.ok(new Api.CheckAnswered().id(id).decision(decision)));
    }

    /**
     * Stores a decision before it takes effect, so that there is always a record of who made it.
     *
     * @param check the check that is decided. If it is empty, the decision applies in any state of the account
     */
    Future<Void> decide(Account account, Kyc decision, Optional<String> check, Request request) {
        var body = new Body.Decision(request.body());
        String reason = body.reason().textOr("");
        Optional<String> name =
                body.legalName().isPresent() ? Optional.of(Payees.line(body.legalName())) : Optional.empty();
        Optional<User> owner = users.ofAccount(account.id());
        if (owner.isEmpty() && (check.isPresent() || name.isPresent())) {
            throw check.isPresent()
                    ? notPending()
                    : body.legalName().invalid("omitted for an account that no user has opened");
        }
        byte[] command = check.isPresent()
                ? exchange.commands().answerCheck(account.id(), decision, account.kycChange())
                : exchange.commands().verify(account.id(), decision);
        Future<Void> stored = owner.map(user -> changes.change(user.name(), newest -> {
                    if (check.isPresent() && !check.equals(id(account, newest))) {
                        throw notPending();
                    }
                    return newest.withDecision(
                            Fields.wireName(decision),
                            decision == Kyc.VERIFIED,
                            request.principal().user(),
                            reason,
                            name);
                }))
                .orElseGet(Future::succeededFuture);
        return stored.compose(done -> exchange.execute(command))
                .compose(answer -> exchange.reached(answer.lastOutput()));
    }

    private static Problem notPending() {
        return Problem.of(ErrorCode.CHECK_NOT_PENDING).field("check");
    }

    @Override
    public int count() {
        return exchange.model().pending().size();
    }

    @Override
    public long[] numbers() {
        return exchange.model().pending().stream().mapToLong(Account::id).toArray();
    }

    @Override
    public Optional<Webhook> webhook(long number) {
        int account = (int) number;
        Optional<String> open = exchange.model().account(account).flatMap(this::id);
        return open.flatMap(id -> users.ofAccount(account)
                .flatMap(User::claim)
                .map(claim -> new Webhook(
                        "check_" + id,
                        "check.requested",
                        account,
                        claim.timeMillis() * 1_000,
                        /* claimed= */ false,
                        () -> Future.succeededFuture(new JsonObject()
                                .put("id", id)
                                .put("account", account)
                                .put("legalName", claim.legalName())
                                .put("documents", ApiDocument.array(Documents.documents(claim.documents())))))));
    }
}
