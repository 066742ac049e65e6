package dev.bourse.gateway.service;

import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.identity.AccountClaim;
import dev.bourse.gateway.identity.User;
import dev.bourse.gateway.identity.Users;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.OrderReference;
import dev.bourse.shared.access.Role;
import dev.bourse.shared.http.problem.ErrorCode;
import dev.bourse.shared.http.problem.Problem;

/** Finds the account of a call. A trader can only use the own account. */
public final class AccountAccess {
    private static final int MAX_ACCOUNT = (1 << 22) - 1;

    private final Users users;
    private final ExchangeService exchange;

    public AccountAccess(Users users, ExchangeService exchange) {
        this.users = users;
        this.exchange = exchange;
    }

    /** The number of the caller's own account. */
    public int own(Principal principal) {
        return users.user(principal.user())
                .flatMap(User::claim)
                .map(AccountClaim::account)
                .orElseThrow(() ->
                        Problem.of(ErrorCode.NO_ACCOUNT, "The user has no account yet. POST /v1/account opens one"));
    }

    /** Whether the caller may place, change and cancel the orders of an account. The answer can change at any time. */
    public boolean mayTrade(Principal principal, int account) {
        return users.ofAccount(account)
                .filter(owner -> owner.name().equals(principal.user()))
                .isPresent();
    }

    /** Whether the caller may see an account. The answer can change at any time. */
    public boolean mayRead(Principal principal, int account) {
        return principal.role() == Role.OPERATOR || principal.role() == Role.AUDITOR || mayTrade(principal, account);
    }

    /** The account that an order names, or the caller's own one for 0. Fails if the caller may not trade for it. */
    public int trading(Principal principal, int named) {
        int account = named == 0 ? own(principal) : named;
        if (!mayTrade(principal, account)) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "The user may not trade for the account " + account)
                    .field("account");
        }
        return account;
    }

    /** The account in the field {@code account} of the body or the parameters, otherwise the caller's own one. */
    public int trading(Request request) {
        Fields fields = request.body().has("account") ? request.body() : request.parameters();
        return trading(request.principal(), (int) fields.whole("account", 1, MAX_ACCOUNT, 0));
    }

    /** The account to read: a trader's own one, or for other roles the one in the parameter {@code account}. */
    Account read(Principal principal, Fields parameters) {
        if (principal.role() != Role.TRADER) {
            return account((int) parameters.whole("account", 0, MAX_ACCOUNT));
        }
        int own = own(principal);
        if (parameters.has("account") && parameters.whole("account", 0, MAX_ACCOUNT) != own) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "A trader can only read the own account, which is " + own)
                    .field("account");
        }
        return account(own);
    }

    /** The account with the given number. */
    Account account(int id) {
        return exchange.model()
                .account(id)
                .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ACCOUNT, "The account " + id + " does not exist")
                        .field("account"));
    }

    /** An order of an account. Orders of other accounts look like unknown ones. */
    public Order order(int account, OrderReference name) {
        return exchange.model()
                .account(account)
                .flatMap(name::in)
                .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ORDER, "The account has no stored order " + name)
                        .field("id"));
    }
}
