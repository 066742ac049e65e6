package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.AccountClaim;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.users.InternalUsers;
import dev.bourse.admin.users.UserChanges;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.model.Account;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;

/** Reconnects accounts to their owners after the database has lost the users. */
final class AttachmentCalls {

    private final FeatureContext gateway;
    private final ExchangeService exchange;
    private final UserChanges changes;
    private final Payees payees;

    AttachmentCalls(FeatureContext gateway, UserChanges changes, Payees payees) {
        this.gateway = gateway;
        this.changes = changes;
        this.payees = payees;
        exchange = gateway.exchange();
    }

    void addTo(Calls calls) {
        calls.put(Call.UNATTACHED_ACCOUNTS, request -> exchange.caughtUp().map(caughtUp -> list(request)))
                .put(Call.ATTACH_ACCOUNT, request -> exchange.synchronise().compose(current -> attach(request)))
                .put(Call.DETACH_ACCOUNT, this::detach);
    }

    private Reply list(Request request) {
        long after = request.parameters().after().wholeOr(0);
        int limit = Pages.limit(request.parameters());
        List<Api.Account> found = gateway.accounts()
                .withoutUser()
                .filter(account -> account.id() > after)
                .sorted(Comparator.comparingInt(Account::id))
                .limit(limit)
                .map(account -> Documents.account(account, exchange.model()))
                .toList();
        return Reply.ok(
                new Api.UnattachedAccounts().accounts(found).next(Pages.next(found, limit, Api.Account::account)));
    }

    /** The database allows one user for each account, so the second of two concurrent calls fails. */
    private Future<Reply> attach(Request request) {
        var body = new Body.Attachment(request.body());
        Account account = gateway.accounts().account(AccountAccess.number(body.account()));
        String legalName = Payees.line(body.legalName());
        if (!AccountAccess.isPersonal(account)) {
            throw body.account().invalid("an open account that belongs to neither a firm nor the exchange");
        }
        return changes.change(user(request), newest -> {
                    checkFree(newest, account, legalName);
                    boolean decided = account.kyc() != Kyc.NONE && account.kyc() != Kyc.PENDING;
                    return newest.withAccount(new AccountClaim(
                            account.id(),
                            gateway.clock().millis(),
                            legalName,
                            newest.claim().map(AccountClaim::documents).orElse(List.of()),
                            decided ? Fields.wireName(account.kyc()) : "",
                            request.principal().user(),
                            ""));
                })
                .map(attached -> Reply.ok(payees.named(Documents.account(account, exchange.model()), account.id())));
    }

    /**
     * Fails if the user or the account is taken. A repeated call passes, unless it would change the legal name to which
     * withdrawals are paid.
     */
    private void checkFree(User user, Account account, String legalName) {
        if (user.role() != Role.TRADER || user.membership().isPresent() || InternalUsers.isInternal(user.name())) {
            throw Problem.of(ErrorCode.CONFLICT, "Only a trader who is not a member of a firm can own an account")
                    .field("user");
        }
        gateway.users().ofAccount(account.id()).ifPresent(owner -> {
            if (!owner.name().equals(user.name())
                    || !owner.claim().orElseThrow().legalName().equals(legalName)) {
                throw Problem.of(ErrorCode.CONFLICT, "Account " + account.id() + " belongs to " + owner.name())
                        .field("account");
            }
        });
        user.claim()
                .flatMap(claim -> exchange.model().account(claim.account()))
                .filter(own -> own.id() != account.id() && !own.isClosed())
                .ifPresent(own -> {
                    throw Problem.of(
                                    ErrorCode.ACCOUNT_EXISTS,
                                    "%s already owns account %d. Close it first, or attach another user"
                                            .formatted(user.name(), own.id()))
                            .field("user");
                });
    }

    /** Undoes a wrong attachment. Refuses if the user has submitted identity documents, because they would be lost. */
    private Future<Reply> detach(Request request) {
        return changes.change(user(request), newest -> {
                    AccountClaim claim = newest.claim()
                            .orElseThrow(() -> Problem.of(ErrorCode.NO_ACCOUNT, newest.name() + " has no account")
                                    .field("user"));
                    if (!claim.documents().isEmpty()) {
                        throw Problem.of(
                                        ErrorCode.CONFLICT,
                                        "%s has submitted documents for account %d and cannot be detached from it"
                                                .formatted(newest.name(), claim.account()))
                                .field("user");
                    }
                    return newest.withoutAffiliation();
                })
                .map(detached -> Reply.ok(new JsonObject()));
    }

    private static String user(Request request) {
        return request.parameters().user().text();
    }
}
