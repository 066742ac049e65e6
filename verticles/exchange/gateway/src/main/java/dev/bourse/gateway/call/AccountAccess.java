package dev.bourse.gateway.call;

import dev.bourse.admin.access.FirmRight;
import dev.bourse.admin.access.FirmRole;
import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.AccountClaim;
import dev.bourse.admin.identity.Affiliation;
import dev.bourse.admin.identity.FirmMembership;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Firm;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.order.OrderKeys;
import dev.bourse.gateway.order.OrderReference;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which accounts a caller may use, for all protocols. A trader has an own account, or a role for accounts of a
 * firm. Rights can change at any time, so callers must not store the answers.
 */
public final class AccountAccess {
    /** The highest number of an account. */
    public static final int MAX_ACCOUNT = (1 << 22) - 1;

    private final Users users;
    private final ExchangeService exchange;

    public AccountAccess(Users users, ExchangeService exchange) {
        this.users = users;
        this.exchange = exchange;
    }

    /** The id that covers all of a trader's accounts: the firm's number, or the trader's own account number. */
    public int home(Principal principal) {
        return switch (affiliation(principal)) {
            case AccountClaim claim -> claim.account();
            case FirmMembership member -> member.firm();
            case null ->
                throw Problem.of(ErrorCode.NO_ACCOUNT, "The user has no account yet. Open one with POST /v1/account");
        };
    }

    /**
     * The account or firm whose cancel timer covers the orders of a connection. A firm has few timers, so only members
     * who trade for several accounts get one.
     */
    public int timerOwner(Principal principal) {
        if (!(affiliation(principal) instanceof FirmMembership member)) {
            return trading(principal, 0);
        }
        int any = trading(principal, member.accounts().stream().findAny().orElse(member.firm()));
        return member.accounts().size() == 1 ? any : member.firm();
    }

    /** As {@link #home}, or 0 for a user without an account. */
    public int homeOrZero(Principal principal) {
        return affiliation(principal) == null ? 0 : home(principal);
    }

    /** Whether the caller may place, change and cancel the orders of an account. */
    public boolean mayTrade(Principal principal, int account) {
        return may(principal, FirmRight.TRADE, account);
    }

    /** The limits of the caller's API key for an order. Fails if the key may not trade the instrument. */
    public static OrderKey keyLimits(Principal principal, ListedInstrument instrument) {

        return OrderKeys.of(principal.limits(), principal.credential(), instrument);
    }

    /** Whether the caller may see an account. */
    public boolean mayRead(Principal principal, int account) {
        return may(principal, FirmRight.READ, account);
    }

    /** The account that an order names, or the caller's only one for 0. Fails if the caller may not trade for it. */
    public int trading(Principal principal, int named) {
        return require(principal, FirmRight.TRADE, named == 0 ? only(principal) : named);
    }

    /** The account that a request names, otherwise the caller's only one. Fails if the caller may not trade for it. */
    public int trading(Request request) {
        return named(request, request.body(), FirmRight.TRADE);
    }

    /** The named account, or the caller's only one for 0. Fails if the caller may not cancel its orders. */
    public int cancelling(Principal principal, int named) {
        return require(principal, FirmRight.CANCEL, named == 0 ? only(principal) : named);
    }

    /** The account in some fields of a request or in its parameters, otherwise the caller's only one. */
    public int named(Request request, Fields fields, FirmRight right) {
        Field inUrl = request.parameters().account();
        Field account = fields.has(inUrl.name()) ? fields.get(inUrl.name()) : inUrl;
        Principal principal = request.principal();
        return require(principal, right, account.isPresent() ? number(account) : only(principal));
    }

    /** The account to read. Without the parameter {@code account}, this is a trader's whole firm or only account. */
    public Account read(Principal principal, Parameters parameters) {
        if (parameters.account().isPresent() || principal.role() != Role.TRADER) {
            return account(require(principal, FirmRight.READ, number(parameters.account())));
        }
        boolean restricted = membership(principal)
                .filter(member -> !member.accounts().isEmpty())
                .isPresent();
        return account(require(principal, FirmRight.READ, restricted ? only(principal) : home(principal)));
    }

    /** The account to read, for calls that have no answer for a whole firm. */
    public Account readSingle(Principal principal, Parameters parameters) {
        Account account = read(principal, parameters);
        if (account.isFirm()) {
            throw Problem.of(ErrorCode.ACCOUNT_IS_FIRM).field("account");
        }
        return account;
    }

    /** The firm in the path of a request. A trader must be one of its administrators. */
    public Firm managedFirm(Request request) {
        int firm = number(request.parameters().firm());
        if (request.principal().role() == Role.TRADER) {
            require(request.principal(), FirmRight.MANAGE, firm);
        }
        return exchange.model().firms().get(firm);
    }

    /** Returns the number of an account, or fails if the caller lacks a right to it. */
    public int require(Principal principal, FirmRight right, int account) {
        if (may(principal, right, account)) {
            if (right != FirmRight.READ && !supervises(right)) {
                refuseApplicant(account);
            }
            return account;
        }
        Optional<FirmMembership> member = membership(principal);
        if (member.isPresent() ? !member.get().role().has(right) : supervises(right)) {
            throw Problem.of(
                    ErrorCode.FIRM_RIGHT_MISSING,
                    "This endpoint requires one of these roles in the account's firm: "
                            + Arrays.stream(FirmRole.values())
                                    .filter(role -> role.has(right))
                                    .map(Fields::wireName)
                                    .toList());
        }
        String allowed = member.isPresent()
                ? "GET /v1/accounts lists the accessible accounts"
                : "The user's own account is " + home(principal);
        throw Problem.of(ErrorCode.NOT_ALLOWED, "The user has no access to account " + account + ". " + allowed)
                .field("account");
    }

    /**
     * Whether an account belongs to a user who has only registered. Anybody can register, so such an account must not
     * cause commands, because the journal also stores rejected ones.
     */
    public boolean isOfApplicant(int account) {
        return !exchange.model().isVerified(account)
                && users.ofAccount(account).filter(User::registered).isPresent();
    }

    /** Fails for an account that {@link #isOfApplicant}. */
    public void refuseApplicant(int account) {
        if (isOfApplicant(account)) {
            throw Problem.of(ErrorCode.ACCOUNT_NOT_VERIFIED);
        }
    }

    public Optional<FirmMembership> membership(Principal principal) {
        return users.user(principal.user()).flatMap(User::membership);
    }

    public static int number(Field field) {
        return (int) field.whole(0, MAX_ACCOUNT);
    }

    private boolean may(Principal principal, FirmRight right, int account) {
        return switch (principal.role()) {
            case PUBLIC, BANK, IDENTITY -> false;
            case AUDITOR -> right == FirmRight.READ;
            case OPERATOR -> right == FirmRight.READ || supervises(right);
            case TRADER ->
                switch (affiliation(principal)) {
                    case AccountClaim claim -> claim.account() == account && !supervises(right);
                    case FirmMembership member ->
                        member.grants(right, account)
                                && exchange.model().firms().firmOf(account) == member.firm();
                    case null -> false;
                };
        };
    }

    /** Operators have these rights for every account, while an account's owner does not have them. */
    private static boolean supervises(FirmRight right) {
        return right == FirmRight.LIMIT || right == FirmRight.MANAGE;
    }

    private int only(Principal principal) {
        if (!(affiliation(principal) instanceof FirmMembership member)) {
            return home(principal);
        }
        if (member.accounts().size() != 1) {
            throw Problem.of(ErrorCode.MISSING_FIELD, "account is missing. GET /v1/accounts lists the user's accounts")
                    .field("account");
        }
        return member.accounts().first();
    }

    private @Nullable Affiliation affiliation(Principal principal) {
        User user = users.find(principal.user());
        return user == null ? null : user.affiliation().orElse(null);
    }

    /** The account with the given number. */
    public Account account(int id) {
        return exchange.model()
                .account(id)
                .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ACCOUNT, "Account " + id + " does not exist")
                        .field("account"));
    }

    /** The open accounts that belong to neither a user nor a firm, in no order. */
    public Stream<Account> withoutUser() {
        return exchange.model().accounts().stream()
                .filter(account ->
                        isPersonal(account) && users.ofAccount(account.id()).isEmpty());
    }

    /** Whether an account is open, and of the kind that one user owns. */
    public static boolean isPersonal(Account account) {
        return account.id() != Accounts.EXCHANGE && !account.isFirm() && account.firm() == 0 && !account.isClosed();
    }

    /** An order of an account. Orders of other accounts look like unknown ones. */
    public Order order(int account, OrderReference name) {
        return exchange.model()
                .account(account)
                .flatMap(name::in)
                .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ORDER, "Order " + name + " was not found")
                        .field("id"));
    }
}
