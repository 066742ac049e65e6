package dev.bourse.gateway.backoffice.firms;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.FirmMembership;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.CommandBatches;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.PreparedCommand;
import dev.bourse.gateway.json.FirmDocuments;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Firm;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Future;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Creates firms, opens their accounts, and lists both. */
final class FirmCalls {

    private final ExchangeService exchange;
    private final AccountAccess accounts;

    FirmCalls(ExchangeService exchange, AccountAccess accounts) {
        this.exchange = exchange;
        this.accounts = accounts;
    }

    void addTo(Calls calls) {
        calls.put(Call.SET_FIRM, this::setFirm)
                .put(Call.FIRMS, request -> exchange.caughtUp().map(caughtUp -> firms()))
                .put(Call.OPEN_FIRM_ACCOUNTS, this::openAccounts)
                .put(Call.ACCOUNTS, request -> exchange.caughtUp().map(caughtUp -> accounts(request)));
    }

    private Future<Reply> setFirm(Request request) {
        var body = new Body.FirmTerms(request.body());
        String name = body.name().clientId();
        int maxAccounts = body.maxAccounts().integer();
        return exchange.reply(
                exchange.commands().setFirm(name, maxAccounts),
                answer -> Reply.ok(exchange.model().firms().all().stream()
                        .filter(firm -> firm.name().equals(name))
                        .map(FirmDocuments::firm)
                        .findFirst()
                        .orElseThrow()));
    }

    private Reply firms() {
        List<Api.Firm> firms =
                exchange.model().firms().all().stream().map(FirmDocuments::firm).toList();
        return Reply.ok(new Api.Firms().firms(firms));
    }

    private Future<Reply> openAccounts(Request request) {
        int firm = accounts.managedFirm(request).id();
        List<Body.NewFirmAccount> items =
                new Body.NewFirmAccounts(request.body()).accounts().list(Body.NewFirmAccount::new);
        return CommandBatches.execute(exchange, items, item -> open(firm, item), "account");
    }

    /** A repeated request returns the account that has the name. */
    private PreparedCommand<Reply> open(int firm, Body.NewFirmAccount item) {
        String name = item.name().clientId();
        boolean block = item.block().flag();
        return new PreparedCommand<>(
                exchange.commands().openInFirm(firm, name, block),
                answer -> exchange.reached(answer.lastOutput()).map(reached -> {
                    Optional<RejectReason> reason = CommandOutcome.of(answer, 0).rejection();
                    Api.FirmAccount account = exchange.model()
                            .firms()
                            .get(firm)
                            .account(name)
                            .filter(found -> found.isBlock() == block)
                            .map(FirmDocuments::summary)
                            .orElseThrow(() -> reason.orElseThrow() == RejectReason.ACCOUNT_EXISTS
                                    ? Problem.of(
                                                    ErrorCode.ACCOUNT_EXISTS,
                                                    "The firm's account '" + name + "' already exists and is "
                                                            + (block ? "not a" : "a") + " block account")
                                            .field("name")
                                    : Rejections.problem(reason.orElseThrow()));
                    return reason.isEmpty() ? Reply.created(account) : Reply.ok(account);
                }));
    }

    /** A trader without a firm gets an empty list. */
    private Reply accounts(Request request) {
        Parameters parameters = request.parameters();
        Principal principal = request.principal();
        Optional<FirmMembership> member = accounts.membership(principal);
        Api.FirmAccounts page = new Api.FirmAccounts();
        if (member.isEmpty() && principal.role() == Role.TRADER) {
            return Reply.ok(page.accounts(List.of()));
        }
        Firm firm = exchange.model()
                .firms()
                .get(member.map(FirmMembership::firm).orElseGet(() -> AccountAccess.number(parameters.firm())));
        String search = parameters.search().text(36, "").toLowerCase(Locale.ROOT);
        int after = parameters.after().intOr(0);
        int limit = Pages.limit(parameters);
        List<Api.FirmAccount> found = firm.accounts().tailMap(after, false).values().stream()
                .filter(account -> accounts.mayRead(principal, account.id()) && matches(account, search))
                .limit(limit)
                .map(FirmDocuments::summary)
                .toList();
        page.firm(firm.id()).name(firm.name());
        member.ifPresent(known -> page.role(known.role()));
        return Reply.ok(page.accounts(found).next(Pages.next(found, limit, Api.FirmAccount::account)));
    }

    private static boolean matches(Account account, String search) {
        return account.name().toLowerCase(Locale.ROOT).contains(search)
                || String.valueOf(account.id()).equals(search);
    }
}
