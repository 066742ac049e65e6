package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.admin.access.FirmRight;
import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.json.RuleDocuments;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;
import java.util.OptionalInt;

/** Stops money from leaving while trading goes on, for example after a password was stolen. */
final class FreezeCalls {
    private final ExchangeService exchange;
    private final AccountAccess accounts;

    FreezeCalls(ExchangeService exchange, AccountAccess accounts) {
        this.exchange = exchange;
        this.accounts = accounts;
    }

    void addTo(Calls calls) {
        calls.put(Call.FREEZE_WITHDRAWALS, request -> freeze(OptionalInt.of(account(request)), request))
                .put(Call.FREEZE_MARKET_WITHDRAWALS, request -> freeze(OptionalInt.empty(), request));
    }

    /**
     * Anyone who may withdraw from an account or supervises it can freeze it. An attacker must not be able to release
     * it.
     */
    private int account(Request request) {
        Principal principal = request.principal();
        boolean supervises = principal.role() == Role.OPERATOR
                || accounts.membership(principal)
                        .filter(member -> member.role().has(FirmRight.LIMIT))
                        .isPresent();
        int account = accounts.named(request, Fields.ABSENT, supervises ? FirmRight.LIMIT : FirmRight.TRANSFER);
        if (!new Body.Freeze(request.body()).frozen().flag() && principal.role() != Role.OPERATOR) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "Only an operator can release withdrawals")
                    .field("frozen");
        }
        return account;
    }

    private Future<Reply> freeze(OptionalInt account, Request request) {
        boolean frozen = new Body.Freeze(request.body()).frozen().flag();
        return exchange.change(exchange.commands().freezeWithdrawals(account, frozen), RuleDocuments::freeze);
    }
}
