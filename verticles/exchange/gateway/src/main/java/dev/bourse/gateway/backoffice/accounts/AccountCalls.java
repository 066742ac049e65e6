package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.admin.access.FirmRight;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.AccountClaim;
import dev.bourse.admin.identity.KycDocument;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.users.UserChanges;
import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.json.RuleDocuments;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Limits;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.PartialUpdate;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Opens, verifies, limits and closes accounts. */
final class AccountCalls {
    private static final int MAX_ACCOUNT = (1 << 22) - 1;

    private static final List<Kyc> DECISIONS = List.of(Kyc.VERIFIED, Kyc.REJECTED, Kyc.SUSPENDED);

    private final ExchangeService exchange;
    private final Users users;
    private final AccountAccess accounts;
    private final UserChanges changes;
    private final Clock clock;
    private final Payees payees;
    private final IdentityChecks checks;

    /**
     * Rate-limited, because each application adds a command to the journal, and the identity service may charge for its
     * check.
     */
    private final TokenBuckets<String> applications = new TokenBuckets<>(1.0 / 3_600, 10, 100_000);

    /** The data that a user submits for verification. */
    private record Application(String legalName, List<KycDocument> documents) {}

    private enum DocumentType {
        PASSPORT,
        IDENTITY_CARD,
        DRIVING_LICENCE,
        RESIDENCE_PERMIT,
        PROOF_OF_ADDRESS
    }

    AccountCalls(FeatureContext gateway, UserChanges changes, Payees payees, IdentityChecks checks) {
        exchange = gateway.exchange();
        users = gateway.users();
        accounts = gateway.accounts();
        clock = gateway.clock();
        this.changes = changes;
        this.payees = payees;
        this.checks = checks;
    }

    void addTo(Calls calls) {
        calls.put(Call.ACCOUNT, request -> exchange.caughtUp().map(caughtUp -> read(request)))
                .put(Call.ACCOUNT_LIMITS, request -> exchange.caughtUp().map(caughtUp -> accountLimits(request)))
                .put(Call.SET_ACCOUNT_LIMITS, this::setAccountLimits)
                .put(Call.CLOSE_ACCOUNT, this::closeAccount)
                .put(Call.OPEN_ACCOUNT, this::open)
                .put(Call.VERIFICATIONS, request -> exchange.caughtUp().map(caughtUp -> verifications(request)))
                .put(
                        Call.VERIFICATION,
                        request -> exchange.caughtUp()
                                .map(caughtUp -> Reply.ok(
                                        verification(accounts.read(request.principal(), request.parameters())))))
                .put(Call.VERIFY, this::verify)
                .put(Call.KILL_SWITCH, this::killSwitch);
    }

    private Future<Reply> open(Request request) {
        var body = new Body.NewAccount(request.body());
        Application application = new Application(
                Payees.line(body.legalName()),
                body.documents().list(item -> document(new Body.IdentityDocument(item))));
        User user = users.user(request.principal().user()).orElseThrow();
        if (user.membership().isPresent()) {
            throw Problem.of(ErrorCode.ACCOUNT_EXISTS, "Firm members must use the firm's accounts");
        }
        long wait = user.registered() ? applications.take(user.name(), clock.monotonicNanos()) : 0;
        if (wait > 0) {
            throw Problem.of(
                            ErrorCode.TOO_MANY_REQUESTS,
                            "Too many applications. After the first ten, the limit is one per hour")
                    .retryAfter(Math.ceilDiv(wait, 1_000_000_000));
        }
        return exchange.caughtUp().compose(caughtUp -> {
            Optional<Account> existing =
                    user.claim().flatMap(claim -> exchange.model().account(claim.account()));
            if (existing.isEmpty()) {
                return open(user, application);
            }
            Kyc kyc = existing.get().kyc();
            if (kyc == Kyc.VERIFIED || kyc == Kyc.SUSPENDED || existing.get().isClosed()) {
                throw Problem.of(
                        ErrorCode.ACCOUNT_EXISTS, "The user already has an account, which is " + Fields.wireName(kyc));
            }
            return claim(user, existing.get().id(), application)
                    .compose(claimed -> pending(existing.get().id()));
        });
    }

    /**
     * Assigns an account number to the user first, so that no account is ever without its owner. If the gateway stops
     * before the account is open, the same call continues with this number. Parallel calls of a user open one account.
     */
    private Future<Reply> open(User user, Application application) {
        return user.claim()
                .map(claim -> Future.succeededFuture(claim.account()))
                .orElseGet(this::nextNumber)
                .compose(number -> changes.change(
                        user.name(),
                        newest -> claimed(
                                newest,
                                newest.claim().map(AccountClaim::account).orElse(number),
                                application)))
                .map(claimed -> users.user(user.name())
                        .flatMap(User::claim)
                        .orElseThrow()
                        .account())
                .compose(account -> exchange.submit(exchange.commands().open(account))
                        .compose(answer -> {
                            RejectReason reason =
                                    CommandOutcome.of(answer, 0).rejection().orElse(null);
                            if (reason != null && reason != RejectReason.ACCOUNT_EXISTS) {
                                throw Rejections.problem(reason);
                            }
                            return pending(account);
                        }));
    }

    /** A number that neither the exchange nor any gateway has given out. */
    private Future<Integer> nextNumber() {
        return exchange.synchronise()
                .compose(current ->
                        changes.nextAccount(Math.max(exchange.model().highestAccount(), users.highestAccount())))
                .map(number -> {
                    if (number >= Accounts.FIRST_OF_FIRMS) {
                        throw Rejections.problem(RejectReason.CAPACITY);
                    }
                    return number;
                });
    }

    private Future<Void> claim(User user, int account, Application application) {
        return changes.change(user.name(), newest -> claimed(newest, account, application));
    }

    /** Refuses new documents if the account was verified a moment ago, even if the exchange does not know that yet. */
    private User claimed(User user, int account, Application application) {
        boolean confirmed = user.claim()
                .filter(claim -> claim.decision().equals(Fields.wireName(Kyc.VERIFIED)))
                .isPresent();
        if (confirmed
                && exchange.model()
                        .account(account)
                        .filter(known -> known.kyc() == Kyc.PENDING)
                        .isPresent()) {
            throw Problem.of(ErrorCode.ACCOUNT_EXISTS, "The user already has an account, which is verified");
        }
        return user.withClaim(account, clock.millis(), application.legalName(), application.documents());
    }

    private Future<Reply> pending(int account) {
        return exchange.reply(
                exchange.commands().verify(account, Kyc.PENDING),
                answer -> Reply.created(Documents.account(accounts.account(account), exchange.model())));
    }

    private Reply verifications(Request request) {
        long limit = Pages.limit(request.parameters());
        long after = request.parameters().after().wholeOr(0);
        Set<Account> pending = exchange.model().pending();
        List<Account> waiting = pending.stream().limit(after + limit).toList();
        return Reply.ok(
                Pages.byPosition("verifications", pending.size(), after, limit, at -> verification(waiting.get(at))));
    }

    /** Only a rejection shows its reason, since the trader must know what to send instead. */
    private Api.Verification verification(Account account) {
        Optional<User> owner = users.ofAccount(account.id());
        Optional<AccountClaim> claim = owner.flatMap(User::claim);
        Api.Verification json = new Api.Verification()
                .account(account.id())
                .verification(account.kyc())
                .since(account.kycMicros())
                .user(owner.map(User::name).orElse(""))
                .documents(
                        Documents.documents(claim.map(AccountClaim::documents).orElse(List.of())));
        payees.legalName(account.id()).ifPresent(json::legalName);
        checks.id(account).ifPresent(json::check);
        claim.filter(decided -> decided.decision().equals(Fields.wireName(Kyc.REJECTED)))
                .ifPresent(rejected -> json.reason(rejected.reason()));
        return json;
    }

    private Future<Reply> verify(Request request) {
        int id = (int) request.parameters().account().whole(1, MAX_ACCOUNT);
        var body = new Body.Decision(request.body());
        Kyc decision = body.decision().choice(DECISIONS);
        Optional<String> check =
                body.check().isPresent() ? Optional.of(body.check().text()) : Optional.empty();
        return checks.decide(accounts.account(id), decision, check, request)
                .map(decided -> Reply.ok(payees.named(Documents.account(accounts.account(id), exchange.model()), id)));
    }

    private Future<Reply> killSwitch(Request request) {
        int account = accounts.account(accounts.named(request, Fields.ABSENT, FirmRight.LIMIT))
                .id();
        var body = new Body.KillSwitch(request.body());
        if (!body.engaged().flag() && request.principal().role() != Role.OPERATOR) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "Only an operator can release a kill switch")
                    .field("engaged");
        }
        return exchange.reply(
                exchange.commands().kill(account, body.engaged().flag()),
                answer -> Reply.ok(Documents.account(accounts.account(account), exchange.model())));
    }

    private static KycDocument document(Body.IdentityDocument fields) {
        return new KycDocument(
                Fields.wireName(fields.type().choice(List.of(DocumentType.values()))),
                fields.country().text(2),
                fields.expires().text(10, ""),
                fields.fileName().text(),
                fields.bytes().whole(1, 100_000_000),
                fields.sha256().text(64));
    }

    private Reply read(Request request) {
        Account account = accounts.read(request.principal(), request.parameters());
        return Reply.ok(payees.named(Documents.account(account, exchange.model()), account.id()));
    }

    private Reply accountLimits(Request request) {
        Account account = accounts.read(request.principal(), request.parameters());
        return Reply.ok(new Api.AccountLimitsInForce()
                .account(account.id())
                .limits(RuleDocuments.limits(account.operatorLimits().and(account.firmLimits())))
                .operatorLimits(RuleDocuments.limits(account.operatorLimits()))
                .firmLimits(RuleDocuments.limits(account.firmLimits()))
                .sequence(exchange.model().applied()));
    }

    private Future<Reply> setAccountLimits(Request request) {
        int account = managed(request, FirmRight.LIMIT);
        if (accounts.account(account).isFirm() && request.principal().role() != Role.OPERATOR) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "Only an operator can set a firm's limits")
                    .field("account");
        }
        var body = new Body.AccountLimits(request.body().notEmpty());
        Limits limits = new Limits(
                PartialUpdate.limit(body.maxOpenOrders(), Integer.MAX_VALUE),
                PartialUpdate.limit(body.maxOrdersPerSecond(), Integer.MAX_VALUE),
                PartialUpdate.limit(body.maxOrderLots(), Long.MAX_VALUE),
                PartialUpdate.limit(body.maxOrderUnits(), Long.MAX_VALUE),
                PartialUpdate.limit(body.maxPositionLots(), Long.MAX_VALUE),
                PartialUpdate.limit(body.maxDayLots(), Long.MAX_VALUE));
        int firm = request.principal().role() == Role.OPERATOR ? 0 : accounts.home(request.principal());
        return exchange.change(
                exchange.commands().setLimits(account, firm, limits),
                answer -> RuleDocuments.accountLimits(answer).account(account));
    }

    private Future<Reply> closeAccount(Request request) {
        int account = managed(request, FirmRight.MANAGE);
        return exchange.change(
                exchange.commands().close(account),
                answer -> new Api.AccountClosed()
                        .account(account)
                        .before(new Api.Closed().closed(false))
                        .after(new Api.Closed().closed(true)));
    }

    private int managed(Request request, FirmRight right) {
        return accounts.account(accounts.named(request, Fields.ABSENT, right)).id();
    }
}
