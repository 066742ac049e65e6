package dev.bourse.gateway.backoffice.console;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.exchange.protocol.MarginState;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Transfer;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.request.Call;
import io.vertx.core.Future;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows the items that wait for an operator, and the restricted accounts. The overview has counts and sums but names
 * nobody, so a console can repeat it without entries in the audit log.
 */
final class OverviewCalls {
    private static final int MAX_PROPOSALS = 1_000;

    private final ExchangeService exchange;
    private final Users users;
    private final ProposalStore proposals;

    private record TransferKind(TransferType type, TransferState state, Asset asset) {}

    OverviewCalls(FeatureContext gateway, ProposalStore proposals) {
        exchange = gateway.exchange();
        users = gateway.users();
        this.proposals = proposals;
    }

    void addTo(Calls calls) {
        calls.put(Call.OVERVIEW, request -> exchange.caughtUp().compose(caughtUp -> overview()))
                .put(Call.RESTRICTED_ACCOUNTS, request -> exchange.caughtUp().map(caughtUp -> restricted(request)));
    }

    /** Only the proposals need the database. An operator must see the rest while it is down. */
    private Future<Reply> overview() {
        return proposals.before(Long.MAX_VALUE, true, MAX_PROPOSALS).transform(open -> {
            ReadModel model = exchange.model();
            Api.Overview json = new Api.Overview()
                    .openOrders(model.openOrders().size())
                    .traders(
                            users.all().stream().filter(OverviewCalls::isTrader).count())
                    .firms(model.firms().all().size())
                    .accounts(accounts(model))
                    .verifications(waiting(model.pending().stream().map(Account::kycMicros)))
                    .transfers(transfers(model));
            if (open.succeeded()) {
                json.proposals(waiting(open.result().stream().map(each -> each.createdMillis() * 1_000)));
            }
            return Future.succeededFuture(Reply.ok(json.sequence(model.applied())));
        });
    }

    private static boolean isTrader(User user) {
        return user.role() == Role.TRADER && !user.name().startsWith(Users.INTERNAL_PREFIX);
    }

    private static Api.AccountCounts accounts(ReadModel model) {
        int open = 0;
        int killed = 0;
        int frozen = 0;
        int undermargined = 0;
        for (Account account : model.accounts()) {
            if (!account.isClosed()) {
                open += account.isFirm() || account.id() == 0 ? 0 : 1;
                killed += account.isKilled() ? 1 : 0;
                frozen += account.isFrozen() ? 1 : 0;
                undermargined += lacksMargin(account, model) ? 1 : 0;
            }
        }
        return new Api.AccountCounts()
                .open(open)
                .killed(killed)
                .withdrawalsFrozen(frozen)
                .undermargined(undermargined);
    }

    private static boolean lacksMargin(Account account, ReadModel model) {
        return model.loans().state(account.id()) != MarginState.NORMAL;
    }

    private static List<Api.WaitingTransfers> transfers(ReadModel model) {
        Map<TransferKind, List<Transfer>> byKind = model.transfers()
                .open()
                .collect(Collectors.groupingBy(
                        each -> new TransferKind(
                                each.terms().type(), each.state(), each.terms().asset()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<Api.WaitingTransfers> sums = new ArrayList<>();
        byKind.forEach((kind, transfers) -> {
            BigInteger units = transfers.stream()
                    .map(each -> BigInteger.valueOf(each.terms().amount()))
                    .reduce(BigInteger.ZERO, BigInteger::add);
            sums.add(new Api.WaitingTransfers()
                    .with(waiting(transfers.stream().map(Transfer::createdMicros)))
                    .type(kind.type())
                    .status(kind.state())
                    .asset(kind.asset().symbol())
                    .amount(kind.asset().text(units)));
        });
        return sums;
    }

    private static Api.Waiting waiting(Stream<Long> sinceMicros) {
        var times = sinceMicros.mapToLong(Long::longValue).summaryStatistics();
        Api.Waiting json = new Api.Waiting().count(times.getCount());
        return times.getCount() == 0 ? json : json.oldestTime(times.getMin());
    }

    private Reply restricted(Request request) {
        int limit = Pages.limit(request.parameters());
        long after = request.parameters().after().wholeOr(-1);
        List<Api.RestrictedAccount> page = exchange.model().accounts().stream()
                .filter(account -> account.id() > after && !account.isClosed())
                .filter(account -> account.isKilled() || account.isFrozen() || lacksMargin(account, exchange.model()))
                .sorted(Comparator.comparingInt(Account::id))
                .limit(limit)
                .map(this::document)
                .toList();
        return Reply.ok(new Api.RestrictedAccounts()
                .accounts(page)
                .next(Pages.next(page, limit, Api.RestrictedAccount::account)));
    }

    private Api.RestrictedAccount document(Account account) {
        return new Api.RestrictedAccount()
                .account(account.id())
                .name(users.ofAccount(account.id()).map(User::name).orElseGet(account::name))
                .isFirm(account.isFirm())
                .killed(account.isKilled())
                .withdrawalsFrozen(account.isFrozen())
                .marginState(exchange.model().loans().state(account.id()));
    }
}
