package dev.bourse.gateway.backoffice.routing;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentInstruction;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.platform.access.Scope;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.time.Clock;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Checks before each step that the sender of a parent order may still trade. An order outlives its session. */
final class ParentRights {
    private static final String KEY = "key:";

    private final Users users;
    private final AccountAccess accounts;
    private final Supplier<ReadModel> model;
    private final Clock clock;

    ParentRights(Users users, AccountAccess accounts, Supplier<ReadModel> model, Clock clock) {
        this.users = users;
        this.accounts = accounts;
        this.model = model;
        this.clock = clock;
    }

    /** The reason if the order may not trade. */
    Optional<ErrorCode> refusalOf(ParentInstruction order) {
        ParentInstruction.Owner owner = order.owner();
        if (users.user(owner.user()).filter(user -> mayTrade(user, owner)).isEmpty()) {
            return Optional.of(ErrorCode.NOT_ALLOWED);
        }
        Account account = model.get().account(owner.account()).orElse(null);
        if (account != null && account.isFirm()) {
            return Optional.of(ErrorCode.ACCOUNT_IS_FIRM);
        }
        if (account == null || account.kyc() != Kyc.VERIFIED) {
            return Optional.of(ErrorCode.ACCOUNT_NOT_VERIFIED);
        }
        boolean killed = account.isKilled()
                || (account.firm() != 0
                        && model.get().account(account.firm()).orElseThrow().isKilled());
        if (killed || account.isClosed()) {
            return Optional.of(killed ? ErrorCode.ACCOUNT_KILLED : ErrorCode.ACCOUNT_CLOSED);
        }
        ListedInstrument instrument = model.get().instrument(order.symbol()).orElse(null);
        if (instrument == null || instrument.isDelisted()) {
            return Optional.of(ErrorCode.INSTRUMENT_DELISTED);
        }
        if (model.get().actions().outdates(owner.sequence(), instrument, order.buy())) {
            return Optional.of(ErrorCode.CORPORATE_ACTION);
        }
        return account.massCancelledAfter(owner.sequence(), instrument, order.buy())
                ? Optional.of(ErrorCode.MASS_CANCELLED)
                : Optional.empty();
    }

    private boolean mayTrade(User user, ParentInstruction.Owner owner) {
        String credential = owner.credential();
        Principal principal = new Principal(user.name(), user.role(), credential, Set.of(Scope.TRADE));
        boolean revoked = credential.startsWith(KEY)
                && user.key(credential.substring(KEY.length()))
                        .filter(key -> key.isCurrent(clock.millis()))
                        .isEmpty();
        return user.enabled()
                && !revoked
                && principal.isAuthorized(Call.PLACE_PARENT_ORDER)
                && accounts.mayTrade(principal, owner.account());
    }
}
