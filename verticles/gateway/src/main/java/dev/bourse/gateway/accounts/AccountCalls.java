package dev.bourse.gateway.accounts;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.FirmRight;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.json.RuleDocuments;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Limits;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.PartialUpdate;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.gateway.users.UserChanges;
import dev.bourse.gateway.users.identity.AccountClaim;
import dev.bourse.gateway.users.identity.KycDocument;
import dev.bourse.gateway.users.identity.User;
import dev.bourse.gateway.users.identity.Users;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Opens, verifies, limits and closes accounts. */
final class AccountCalls {
    private static final int MAX_DOCUMENTS = 10;
    private static final int MAX_ACCOUNT = (1 << 22) - 1;
    /** Attempts to find a free account number. */
    private static final int MAX_ATTEMPTS = 8;

    private static final List<Kyc> DECISIONS = List.of(Kyc.VERIFIED, Kyc.REJECTED, Kyc.SUSPENDED);

    private final ExchangeService exchange;
    private final Users users;
    private final AccountAccess accounts;
    private final UserChanges changes;
    private final Clock clock;
    private int lastNumber;

    private enum DocumentType {
        PASSPORT,
        IDENTITY_CARD,
        DRIVING_LICENCE,
        RESIDENCE_PERMIT,
        PROOF_OF_ADDRESS
    }

    AccountCalls(ExchangeService exchange, Users users, AccountAccess accounts, UserChanges changes, Clock clock) {
        this.exchange = exchange;
        this.users = users;
        this.accounts = accounts;
        this.changes = changes;
        this.clock = clock;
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
        List<KycDocument> documents = request.body().list("documents", MAX_DOCUMENTS, AccountCalls::document);
        User user = users.user(request.principal().user()).orElseThrow();
        if (user.membership().isPresent()) {
            throw Problem.of(ErrorCode.ACCOUNT_EXISTS, "A member of a firm uses the accounts of the firm");
        }
        return exchange.caughtUp().compose(caughtUp -> {
            Optional<Account> existing =
                    user.claim().flatMap(claim -> exchange.model().account(claim.account()));
            if (existing.isEmpty()) {
                return open(user, documents, MAX_ATTEMPTS);
            }
            Kyc kyc = existing.get().kyc();
            if (kyc == Kyc.VERIFIED || kyc == Kyc.SUSPENDED || existing.get().isClosed()) {
                throw Problem.of(
                        ErrorCode.ACCOUNT_EXISTS, "The user has an account already, which is " + Fields.word(kyc));
            }
            return claim(user, existing.get().id(), documents)
                    .compose(claimed -> pending(existing.get().id()));
        });
    }

    /**
     * Assigns an account number to the user first. If the gateway stops before the account is open, the same call
     * continues with this number.
     */
    private Future<Reply> open(User user, List<KycDocument> documents, int attempts) {
        int account = user.claim().map(AccountClaim::account).orElseGet(this::nextNumber);
        return claim(user, account, documents).transform(claimed -> {
            boolean taken = claimed.failed()
                    && claimed.cause() instanceof Problem problem
                    && problem.code() == ErrorCode.CONFLICT;
            if (taken && attempts > 1) {
                // Another gateway has assigned the number at the same time.
                return open(user, documents, attempts - 1);
            }
            return claimed.succeeded()
                    ? openClaimed(user, account, documents, attempts)
                    : Future.failedFuture(claimed.cause());
        });
    }

    private Future<Reply> openClaimed(User user, int account, List<KycDocument> documents, int attempts) {
        return exchange.submit(exchange.commands().open(account)).compose(answer -> {
            RejectReason reason = CommandOutcome.of(answer, 0).rejection().orElse(null);
            if (reason == null) {
                return pending(account);
            }
            if (reason != RejectReason.ACCOUNT_EXISTS || attempts == 1) {
                throw Rejections.problem(reason);
            }
            return exchange.reached(answer.lastOutput()).compose(reached -> {
                return claim(user, nextNumber(), documents).compose(claimed -> open(user, documents, attempts - 1));
            });
        });
    }

    /** A number that is free here, also if other accounts are opened at the same time. */
    private int nextNumber() {
        lastNumber = Math.max(lastNumber, Math.max(exchange.model().highestAccount(), users.highestAccount())) + 1;
        if (lastNumber >= Accounts.FIRST_OF_FIRMS) {
            throw Rejections.problem(RejectReason.CAPACITY);
        }
        return lastNumber;
    }

    private Future<Void> claim(User user, int account, List<KycDocument> documents) {
        return changes.change(user.name(), newest -> newest.withClaim(account, clock.millis(), documents));
    }

    private Future<Reply> pending(int account) {
        return exchange.reply(
                exchange.commands().verify(account, Kyc.PENDING),
                answer -> Reply.created(Documents.account(accounts.account(account), exchange.model())));
    }

    private Reply verifications(Request request) {
        long limit = request.parameters().whole("limit", 1, 1_000, 100);
        long after = request.parameters().whole("after", 0, Long.MAX_VALUE, 0);
        Set<Account> pending = exchange.model().pending();
        List<Account> waiting = pending.stream().limit(after + limit).toList();
        return Reply.ok(
                Pages.byPosition("verifications", pending.size(), after, limit, at -> verification(waiting.get(at))));
    }

    /** Only a rejection shows its reason, since the trader must know what to send instead. */
    private JsonObject verification(Account account) {
        Optional<User> owner = users.ofAccount(account.id());
        Optional<AccountClaim> claim = owner.flatMap(User::claim);
        JsonObject json = new JsonObject()
                .put("account", account.id())
                .put("verification", Fields.word(account.kyc()))
                .put("since", account.kycMicros())
                .put("user", owner.map(User::name).orElse(""))
                .put(
                        "documents",
                        Documents.documents(claim.map(AccountClaim::documents).orElse(List.of())));
        claim.filter(decided -> decided.decision().equals(Fields.word(Kyc.REJECTED)))
                .ifPresent(rejected -> json.put("reason", rejected.reason()));
        return json;
    }

    /** Stores the decision before it takes effect, so that the operator of each decision is known. */
    private Future<Reply> verify(Request request) {
        int account = accounts.account((int) request.parameters().whole("account", 1, MAX_ACCOUNT))
                .id();
        Fields body = request.body();
        Kyc decision = body.choice("decision", DECISIONS);
        String reason = body.text("reason", 500, "");
        Future<Void> stored = users.ofAccount(account)
                .map(user -> changes.change(
                        user.name(),
                        newest -> newest.withDecision(
                                Fields.word(decision),
                                decision == Kyc.VERIFIED,
                                request.principal().user(),
                                reason)))
                .orElseGet(Future::succeededFuture);
        return stored.compose(added -> exchange.reply(
                exchange.commands().verify(account, decision),
                answer -> Reply.ok(Documents.account(accounts.account(account), exchange.model()))));
    }

    private Future<Reply> killSwitch(Request request) {
        int account = accounts.account(accounts.named(request, Fields.ABSENT, FirmRight.LIMIT))
                .id();
        Fields body = request.body();
        if (!body.flag("engaged") && request.principal().role() != Role.OPERATOR) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "Only an operator can release a kill switch")
                    .field("engaged");
        }
        return exchange.reply(
                exchange.commands().kill(account, body.flag("engaged")),
                answer -> Reply.ok(Documents.account(accounts.account(account), exchange.model())));
    }

    private static KycDocument document(Fields fields) {
        return new KycDocument(
                Fields.word(fields.choice("type", List.of(DocumentType.values()))),
                fields.text("country", 2),
                fields.text("expires", 10, ""),
                fields.text("fileName", 200),
                fields.whole("bytes", 1, 100_000_000),
                fields.text("sha256", 64));
    }

    private Reply read(Request request) {
        return Reply.ok(Documents.account(accounts.read(request.principal(), request.parameters()), exchange.model()));
    }

    private Reply accountLimits(Request request) {
        Account account = accounts.read(request.principal(), request.parameters());
        return Reply.ok(new JsonObject()
                .put("account", account.id())
                .put("limits", RuleDocuments.limits(account.limits()))
                .put("sequence", exchange.model().applied()));
    }

    private Future<Reply> setAccountLimits(Request request) {
        int account = managed(request, FirmRight.LIMIT);
        if (accounts.account(account).isFirm() && request.principal().role() != Role.OPERATOR) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "Only an operator can set the limits of a firm")
                    .field("account");
        }
        Fields body = request.body().notEmpty();
        Limits limits = new Limits(
                PartialUpdate.limit(body, "maxOpenOrders", Integer.MAX_VALUE),
                PartialUpdate.limit(body, "maxOrdersPerSecond", Integer.MAX_VALUE),
                PartialUpdate.limit(body, "maxOrderLots", Long.MAX_VALUE),
                PartialUpdate.limit(body, "maxOrderUnits", Long.MAX_VALUE),
                PartialUpdate.limit(body, "maxPositionLots", Long.MAX_VALUE),
                PartialUpdate.limit(body, "maxDayLots", Long.MAX_VALUE));
        return exchange.change(
                exchange.commands().setLimits(account, limits),
                answer -> RuleDocuments.accountLimits(answer).put("account", account));
    }

    private Future<Reply> closeAccount(Request request) {
        int account = managed(request, FirmRight.MANAGE);
        return exchange.change(
                exchange.commands().close(account),
                answer -> new JsonObject()
                        .put("account", account)
                        .put("before", new JsonObject().put("closed", false))
                        .put("after", new JsonObject().put("closed", true)));
    }

    private int managed(Request request, FirmRight right) {
        return accounts.account(accounts.named(request, Fields.ABSENT, right)).id();
    }
}
