package dev.bourse.gateway.backoffice.users;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.Password;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.users.InternalUsers;
import dev.bourse.admin.users.Passwords;
import dev.bourse.admin.users.UserChanges;
import dev.bourse.admin.users.UsersFeature;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.PlayLoans;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Creates a user with a verified account, play money, a credit limit and a destination, for people who try the exchange
 * on their own machine. It makes the same calls as a trader and an operator, so the audit log has them, too. The
 * simulated traders get their accounts in the same way.
 */
final class DemoCalls implements SimulatedAccounts {
    private static final String MONEY = "100000";
    private static final String CREDIT_LIMIT = "200000";
    private static final double PER_SECOND = 0.2;
    private static final int BURST = 10;
    private static final long REVIEW_MILLIS = 5_000;
    private static final int REMEMBERED = 100;
    private static final Principal OPERATOR = Principal.ofSession("~demo", Role.OPERATOR, "demo");
    private static final Address HERE = Address.parse("127.0.0.1");
    private static final Map<String, Object> PASSPORT =
            Map.of("type", "passport", "country", "CH", "fileName", "demo.pdf", "bytes", "1", "sha256", "0".repeat(64));
    private static final Map<String, Object> BANK_ACCOUNT =
            Map.of("label", "Demo bank", "type", "other", "address", "simulated");

    private final Calls calls;
    private final FeatureContext gateway;
    private final UserChanges changes;
    private final Passwords passwords;
    private final UsersFeature users;
    private final SecureRandom random = new SecureRandom();
    private final Clock clock;

    private final TokenBuckets<Address> rateLimit = new TokenBuckets<>(PER_SECOND, BURST, REMEMBERED);
    private Future<Void> supplied = Future.succeededFuture();

    DemoCalls(FeatureContext gateway, Calls calls, UsersFeature users) {
        this.gateway = gateway;
        this.calls = calls;
        this.users = users;
        changes = users.changes();
        passwords = users.passwords();
        clock = gateway.clock();
    }

    void addTo() {
        calls.put(Call.DEMO, this::begin).putIndependent(Call.NAME_DEMO, this::name);
        if (gateway.simulated()) {
            gateway.vertx().setPeriodic(REVIEW_MILLIS, timer -> review());
        }
    }

    /**
     * Gives a credit limit to demo accounts that have none, and keeps something to lend in all instruments, also in new
     * ones. A limit that was already set is kept.
     */
    private void review() {
        ExchangeService exchange = gateway.exchange();
        if (exchange.isCurrent()) {
            List<Account> accounts = gateway.users().all().stream()
                    .filter(User::isDemo)
                    .flatMap(user -> account(user).stream())
                    .filter(account -> !account.isClosed() && account.kyc() == Kyc.VERIFIED)
                    .toList();
            accounts.stream()
                    .filter(account -> !exchange.model().loans().credits().containsKey(account.id()))
                    .forEach(account -> giveCredit(account.id()));
            if (!accounts.isEmpty() && supplied.isComplete()) {
                supplyLoans();
            }
        }
    }

    /** USD if the market has it, otherwise the quote assets of its instruments. */
    private List<Asset> currencies() {
        ReadModel model = gateway.exchange().model();
        return model.asset("USD")
                .map(List::of)
                .orElseGet(() -> model.instruments().stream()
                        .map(ListedInstrument::quote)
                        .distinct()
                        .toList());
    }

    private Future<?> giveCredit(int account) {
        ExchangeService exchange = gateway.exchange();
        if (currencies().isEmpty()) {
            return Future.succeededFuture();
        }
        Asset money = currencies().getFirst();
        long limit = money.step().count("creditLimit", CREDIT_LIMIT);
        return exchange.submitAndApply(exchange.commands().setCreditLimit(account, money.id(), limit))
                .compose(set -> supplyLoans());
    }

    /** Waits for the last supply, so that nothing is deposited twice. */
    private Future<?> supplyLoans() {
        ExchangeService exchange = gateway.exchange();
        supplied = supplied.transform(before -> {
            ReadModel model = exchange.model();
            PlayLoans loans = new PlayLoans(
                    exchange.commands(),
                    asset -> model.loans().lendable(model.asset(asset).orElseThrow()),
                    model.applied());
            model.instruments()
                    .forEach(each -> loans.add(each.id(), each, each.quote().decimals()));
            Future<?> sent = Future.succeededFuture();
            for (List<byte[]> group : loans.commands().stream()
                    .gather(Gatherers.windowFixed(ExchangeClient.MAX_TOGETHER))
                    .toList()) {
                sent = sent.compose(earlier -> exchange.submitTogether(group));
            }
            return sent.compose(all -> exchange.caughtUp());
        });
        return supplied;
    }

    private Future<Reply> begin(Request request) {
        Address address = request.address();
        if (!gateway.simulated()) {
            throw notSimulated();
        }
        if (!address.isLoopback()) {
            throw Problem.of(
                    ErrorCode.DEMO_CLOSED,
                    "Demo accounts are only available to clients on the same machine as the server");
        }
        rateLimit.admit(address.counted(), clock.monotonicNanos());
        users.requireRoom();
        if (currencies().isEmpty()) {
            throw Problem.of(ErrorCode.UNKNOWN_ASSET, "The market has no currency yet");
        }
        String name = User.DEMO_PREFIX + Integer.toHexString(random.nextInt());
        Principal trader = Principal.ofSession(name, Role.TRADER, name);
        return changes.create(User.created(name, Role.TRADER, clock.millis(), passwords.unmatchable(), true))
                .compose(created -> open(trader, "Demo Trader", address))
                .compose(account -> verify(account, address)
                        .compose(verified -> pay(account, address))
                        .compose(paid -> giveCredit(account)))
                .compose(paid -> call(Call.ADD_DESTINATION, address, trader, Map.of(), BANK_ACCOUNT))
                .map(added -> Reply.created(users.beginSession(name)));
    }

    private static Problem notSimulated() {
        return Problem.of(ErrorCode.DEMO_CLOSED, "Demo accounts are only available in a simulated market");
    }

    /** Only the login changes. The user keeps its original name, and so all of its data. */
    private Future<Reply> name(Request request) {
        var body = new Body.Credentials(request.body());
        if (!gateway.simulated()) {
            throw notSimulated();
        }
        String user = request.principal().user();
        requireUnnamed(gateway.users().user(user).orElseThrow());
        String name = gateway.users().newName(body.user());
        String password = Password.read(body.password());
        return passwords
                .hashForRegistration("password", password, name)
                .compose(hash -> changes.change(user, newest -> {
                    requireUnnamed(newest);
                    // Another user may have taken the name in the meantime.
                    return newest.withSignIn(gateway.users().newName(body.user()), hash);
                }))
                .map(named -> Reply.ok(new Api.User()
                        .user(user)
                        .role(Role.TRADER.wireName())
                        .demo(true)
                        .signInName(name)));
    }

    private static void requireUnnamed(User user) {
        if (!user.isUnnamedDemo()) {
            throw Problem.of(ErrorCode.CONFLICT, "User " + user.name() + " already has a name and password");
        }
    }

    private Future<?> pay(int account, Address address) {
        List<Asset> currencies = currencies();
        return Future.all(IntStream.range(0, currencies.size())
                .mapToObj(index -> Map.<String, Object>of(
                        "account", String.valueOf(account),
                        "asset", currencies.get(index).symbol(),
                        "amount", MONEY,
                        "reference", String.valueOf(index + 1)))
                .map(deposit -> call(Call.DEPOSIT, address, OPERATOR, Map.of(), deposit))
                .toList());
    }

    @Override
    public Future<Integer> open(String program) {
        if (!gateway.simulated()) {
            return Future.failedFuture(notSimulated());
        }
        String name = Users.INTERNAL_PREFIX + program;
        Future<Void> created = gateway.users().user(name).isPresent()
                ? Future.succeededFuture()
                : changes.create(User.created(name, Role.TRADER, clock.millis(), passwords.unmatchable(), false));
        return created.compose(done -> gateway.users()
                        .user(name)
                        .flatMap(this::account)
                        .map(account -> Future.succeededFuture(account.id()))
                        .orElseGet(() -> open(Principal.ofSession(name, Role.TRADER, name), "Simulated Trader", HERE)))
                .compose(account -> gateway.exchange()
                                .model()
                                .account(account)
                                .filter(found -> found.kyc() == Kyc.VERIFIED)
                                .isPresent()
                        ? Future.succeededFuture(account)
                        : verify(account, HERE).map(account));
    }

    @Override
    public List<Account> all() {
        return gateway.users().all().stream()
                .filter(user -> InternalUsers.isInternal(user.name()))
                .flatMap(user -> account(user).stream())
                .toList();
    }

    private Optional<Account> account(User user) {
        return user.claim().flatMap(claim -> gateway.exchange().model().account(claim.account()));
    }

    private Future<Integer> open(Principal trader, String legalName, Address address) {
        Map<String, Object> application = Map.of("legalName", legalName, "documents", List.of(PASSPORT));
        return call(Call.OPEN_ACCOUNT, address, trader, Map.of(), application)
                .map(opened -> opened.body().getInteger("account"));
    }

    private Future<Reply> verify(int account, Address address) {
        Map<String, Object> parameters = Map.of("account", String.valueOf(account));
        return call(Call.VERIFY, address, OPERATOR, parameters, Map.of("decision", "verified"));
    }

    private Future<Reply> call(
            Call call, Address address, Principal principal, Map<String, Object> parameters, Map<String, Object> body) {
        // The contract replaces texts by numbers in the maps that it checks.
        Fields query = new Fields(new HashMap<>(parameters));
        return calls.answer(call, new Request(principal, address, query, new Fields(new HashMap<>(body))));
    }
}
