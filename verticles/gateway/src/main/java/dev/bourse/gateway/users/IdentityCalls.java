package dev.bourse.gateway.users;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.port.SessionStore;
import dev.bourse.gateway.users.identity.LoginGuard;
import dev.bourse.gateway.users.identity.Password;
import dev.bourse.gateway.users.identity.SessionState;
import dev.bourse.gateway.users.identity.Sessions;
import dev.bourse.gateway.users.identity.User;
import dev.bourse.gateway.users.identity.Users;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;
import java.util.regex.Pattern;

/** Registration, login, and password changes of users. */
final class IdentityCalls {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{2,31}");
    private static final int MAX_REMEMBERED = 100_000;

    private final Users users;
    private final UserChanges changes;
    private final Sessions sessions;
    private final SessionStore sessionStore;
    private final Passwords passwords;
    private final SecureRandom random;
    private final Clock clock;
    private final IdentityOptions options;
    private final TokenBuckets<Address> attempts;
    private final LoginGuard guard = new LoginGuard(MAX_REMEMBERED);

    IdentityCalls(
            Users users,
            UserChanges changes,
            Sessions sessions,
            SessionStore sessionStore,
            Passwords passwords,
            SecureRandom random,
            Clock clock,
            IdentityOptions options) {
        this.users = users;
        this.changes = changes;
        this.sessions = sessions;
        this.sessionStore = sessionStore;
        this.passwords = passwords;
        this.random = random;
        this.clock = clock;
        this.options = options;
        double perSecond = options.passwords().attemptsPerSecond();
        attempts = new TokenBuckets<>(perSecond, (int) Math.max(1, 10 * perSecond), MAX_REMEMBERED);
    }

    void addTo(Calls calls) {
        calls.putIndependent(Call.REGISTER, this::register)
                .putIndependent(Call.LOG_IN, this::logIn)
                .putIndependent(Call.REFRESH, this::refresh)
                .putIndependent(Call.LOG_OUT, this::logOut)
                .putIndependent(Call.ENDED_SESSIONS, this::endedSessions)
                .putIndependent(Call.CHANGE_PASSWORD, this::changePassword);
    }

    private Future<Reply> register(Request request) {
        if (!options.registration().open()) {
            throw Problem.of(
                    ErrorCode.REGISTRATION_CLOSED, "Registration is closed. Only an operator can create users");
        }
        admit(request.address());
        Fields body = request.body();
        String name = newName(body, users);
        String password = newPassword(body, "password");
        if (users.registered() >= options.registration().maxUnverified()) {
            throw Problem.of(
                            ErrorCode.TOO_MANY_USERS, "Too many registered users are not verified yet. Try again later")
                    .retryAfter(3_600);
        }
        return passwords
                .hash(password)
                .compose(hash -> changes.create(User.created(name, Role.TRADER, clock.millis(), hash, true)))
                .map(added -> Reply.created(new JsonObject().put("user", name).put("role", Role.TRADER.word())));
    }

    private Future<Reply> logIn(Request request) {
        Fields body = request.body();
        String name = body.text("user", 64);
        String password = body.text("password", 1_000);
        User user = users.user(name).orElse(null);
        String from = request.address().counted().toString();
        boolean known = user != null && user.credentials().addresses().contains(from);
        admit(request.address());
        admit(request.address(), name, known);
        return passwords
                .matches(
                        password,
                        user == null
                                ? passwords.unmatchable()
                                : user.credentials().passwordHash(),
                        known)
                .compose(correct -> {
                    if (!correct || user == null) {
                        throw wrongPassword("password");
                    }
                    guard.succeeded(request.address(), name);
                    if (!users.user(name).map(User::enabled).orElse(false)) {
                        throw Problem.of(ErrorCode.USER_DISABLED, "The user is disabled. Ask an operator");
                    }
                    return known ? Future.succeededFuture() : remember(name, from);
                })
                .map(stored -> Reply.created(begin(name)));
    }

    /** Adds an address to a user. Without the database, the next login from there does it. */
    private Future<Void> remember(String name, String address) {
        return changes.change(name, newest -> newest.withAddress(address))
                .recover(failure ->
                        failure instanceof Problem problem && problem.code() == ErrorCode.DATABASE_UNAVAILABLE
                                ? Future.succeededFuture()
                                : Future.failedFuture(failure));
    }

    private Future<Reply> refresh(Request request) {
        String token = request.body().text("refreshToken", 256);
        SessionState next = sessions.refresh(token, clock.millis());
        return sessionStore.refresh(next).map(first -> {
            if (!first && !sessions.isReusable(token)) {
                throw sessions.reused(next, clock.millis());
            }
            return Reply.ok(tokens(next.user(), sessions.tokens(next, clock.millis())));
        });
    }

    private Future<Reply> logOut(Request request) {
        sessions.end(request.principal(), clock.millis());
        return Future.succeededFuture(Reply.ok(new JsonObject()));
    }

    private Future<Reply> endedSessions(Request request) {
        long after = request.parameters().whole("after", 0, Long.MAX_VALUE, 0);
        return Future.succeededFuture(Reply.ok(new JsonObject()
                .put("key", sessions.verifying().text())
                .put("statement", sessions.ended(after, clock.millis()))));
    }

    private Future<Reply> changePassword(Request request) {
        Fields body = request.body();
        String next = newPassword(body, "newPassword");
        boolean keepKeys = body.has("keepKeys") && body.flag("keepKeys");
        User user = users.user(request.principal().user()).orElseThrow();
        admit(request.address());
        admit(request.address(), user.name(), true);
        return passwords
                .matches(body.text("password", 1_000), user.credentials().passwordHash(), true)
                .compose(correct -> correct ? passwords.hash(next) : Future.failedFuture(wrongPassword("password")))
                .compose(hash -> changes.change(user.name(), newest -> newest.withPassword(hash, keepKeys)))
                .map(changed -> {
                    guard.succeeded(request.address(), user.name());
                    return Reply.ok(new JsonObject());
                });
    }

    /** Reads the name of a new user. It must be allowed and free. */
    static String newName(Fields body, Users users) {
        String name = body.text("user", 32);
        if (!NAME.matcher(name).matches()) {
            throw body.invalid("user", "3 to 32 of a-z, 0-9, '.', '_' and '-', the first a letter or digit");
        }
        if (users.user(name).isPresent()) {
            throw Problem.of(ErrorCode.USER_EXISTS, "The name " + name + " is taken")
                    .field("user");
        }
        return name;
    }

    static String newPassword(Fields body, String field) {
        String password = body.text(field, 1_000);
        Password.check(field, password);
        return password;
    }

    private void admit(Address address) {
        rejectIfEarly(attempts.take(address.counted(), clock.nanos()) / 1_000_000);
    }

    private void admit(Address address, String user, boolean known) {
        rejectIfEarly(guard.take(address, user, known, clock.millis()));
    }

    private static void rejectIfEarly(long waitMillis) {
        if (waitMillis > 0) {
            throw Problem.of(ErrorCode.TOO_MANY_ATTEMPTS, "Too many passwords were tried from this address. Wait")
                    .retryAfter(1 + waitMillis / 1_000);
        }
    }

    /** Starts a session of an authenticated user, and returns its tokens. */
    JsonObject begin(String user) {
        return tokens(user, sessions.begin(user, RandomIds.next(random), clock.millis()));
    }

    private JsonObject tokens(String user, Sessions.Tokens tokens) {
        return new JsonObject()
                .put("user", user)
                .put("role", users.user(user).orElseThrow().role().word())
                .put("accessToken", tokens.accessToken())
                .put("refreshToken", tokens.refreshToken())
                .put("tokenType", "Bearer")
                .put("expiresInSeconds", tokens.expiresInSeconds());
    }

    private static RuntimeException wrongPassword(String field) {
        return Problem.of(ErrorCode.WRONG_PASSWORD, "The user does not exist or the password is wrong")
                .field(field);
    }
}
