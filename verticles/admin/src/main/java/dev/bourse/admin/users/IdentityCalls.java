package dev.bourse.admin.users;

import static dev.bourse.platform.api.ApiDocument.unlessFalse;

import dev.bourse.admin.call.AdminContext;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.LoginGuard;
import dev.bourse.admin.identity.Password;
import dev.bourse.admin.identity.SessionState;
import dev.bourse.admin.identity.Sessions;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.SessionStore;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;

/** Registration, login, and password changes of users. */
final class IdentityCalls {

    private static final int MAX_REMEMBERED = 100_000;
    private static final double REFRESHES_PER_SECOND = 1;
    private static final int REFRESH_BURST = 100;

    private final Users users;
    private final UserChanges changes;
    private final Sessions sessions;
    private final SessionStore sessionStore;
    private final Passwords passwords;
    private final SecondFactors factors;
    private final SecureRandom random;
    private final Clock clock;
    private final IdentityOptions options;
    private final TokenBuckets<Source> attempts;
    private final TokenBuckets<String> refreshes =
            new TokenBuckets<>(REFRESHES_PER_SECOND, REFRESH_BURST, MAX_REMEMBERED);
    private final LoginGuard guard = new LoginGuard(MAX_REMEMBERED);

    /** @param user empty unless a verified user has a session, or has logged in from the address before */
    private record Source(Address address, String user) {}

    IdentityCalls(
            AdminContext admin,
            UserChanges changes,
            Sessions sessions,
            SessionStore sessionStore,
            Passwords passwords,
            SecondFactors factors,
            SecureRandom random,
            IdentityOptions options) {
        users = admin.users();
        this.changes = changes;
        this.sessions = sessions;
        this.sessionStore = sessionStore;
        this.passwords = passwords;
        this.factors = factors;
        this.random = random;
        clock = admin.clock();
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
        var body = new Body.Credentials(request.body());
        String name = users.newName(body.user());
        String password = Password.read(body.password());
        int share = options.registration().maxUnverifiedOfAddress();
        if (users.registeredFrom(request.address()) >= share) {
            throw Problem.of(
                            ErrorCode.TOO_MANY_REQUESTS,
                            "At most " + share + " unverified users can register from one IP address."
                                    + " Try again when one of them is verified")
                    .retryAfter(3_600);
        }
        if (users.registered() >= options.registration().maxUnverified()) {
            throw Problem.of(ErrorCode.TOO_MANY_USERS, "Too many users are awaiting verification. Try again later")
                    .retryAfter(3_600);
        }
        return passwords
                .hashForRegistration("password", password, name)
                .compose(hash -> changes.create(User.registered(
                        name, clock.millis(), hash, request.address().counted().toString())))
                .map(added -> Reply.created(new Api.User().user(name).role(Role.TRADER.wireName())));
    }

    private Future<Reply> logIn(Request request) {
        var body = new Body.Credentials(request.body());
        String given = body.user().text();
        String password = body.password().text();
        User user = users.named(given).orElse(null);
        String name = user == null ? given : user.name();
        String from = request.address().counted().toString();
        boolean known = user != null && user.credentials().addresses().contains(from);
        // Other clients at this address must not use up the attempts or hashing slots of a user who is known here.
        boolean regular = known && users.isVerified(name);
        admit(new Source(request.address().counted(), regular ? name : ""));
        admit(request.address(), name, known);
        return passwords
                .matches(
                        password,
                        user == null
                                ? passwords.unmatchable()
                                : user.credentials().passwordHash(),
                        regular)
                .compose(correct -> {
                    if (!correct || user == null) {
                        throw Problem.of(ErrorCode.WRONG_PASSWORD).field("password");
                    }
                    guard.succeeded(request.address(), name);
                    if (!users.user(name).map(User::enabled).orElse(false)) {
                        throw Problem.of(ErrorCode.USER_DISABLED, "The user is disabled. Contact an operator");
                    }
                    return factors.signIn(name, request.code(), known)
                            .compose(used -> known ? Future.succeededFuture() : remember(name, from))
                            .map(stored -> Reply.created(beginIfUnchanged(user)));
                });
    }

    /** If the password or second factor was changed while the login was checked, the old one must not be accepted. */
    private JsonObject beginIfUnchanged(User checked) {
        if (users.user(checked.name())
                .filter(now ->
                        now.credentials().generation() == checked.credentials().generation())
                .isEmpty()) {
            throw Problem.of(ErrorCode.CONFLICT, "The user was modified during login. Log in again");
        }
        return begin(checked.name());
    }

    /** Records a login address of a user. If the database is down, the next login from that address records it. */
    private Future<Void> remember(String name, String address) {
        return changes.change(name, newest -> newest.withAddress(address))
                .recover(failure ->
                        failure instanceof Problem problem && problem.code() == ErrorCode.DATABASE_UNAVAILABLE
                                ? Future.succeededFuture()
                                : Future.failedFuture(failure));
    }

    private Future<Reply> refresh(Request request) {
        String token = new Body.Refresh(request.body()).refreshToken().text();
        sessions.sessionOf(token).ifPresent(session -> refreshes.admit(session, clock.monotonicNanos()));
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
        long after = request.parameters().after().wholeOr(0);
        return Future.succeededFuture(Reply.ok(new Api.EndedSessions()
                .key(sessions.verifying().text())
                .statement(sessions.ended(after, clock.millis()))));
    }

    private Future<Reply> changePassword(Request request) {
        var body = new Body.PasswordChange(request.body());
        String next = Password.read(body.newPassword());
        boolean keepKeys = body.keepKeys().flag();
        String name = request.principal().user();
        return checkPassword(request)
                .compose(user -> passwords.hashNew("newPassword", next, name))
                .compose(hash -> changes.change(name, newest -> newest.withPassword(hash, keepKeys)))
                .map(changed -> Reply.ok(new JsonObject()));
    }

    /** Checks the password in a request and returns the session's user. Wrong passwords count as they do at a login. */
    Future<User> checkPassword(Request request) {
        User user = users.user(request.principal().user()).orElseThrow();
        boolean known = user.credentials()
                .addresses()
                .contains(request.address().counted().toString());
        boolean verified = users.isVerified(user.name());
        admit(new Source(request.address().counted(), verified ? user.name() : ""));
        admit(request.address(), user.name(), known);
        return passwords
                .matches(
                        new Body.CurrentPassword(request.body()).password().text(),
                        user.credentials().passwordHash(),
                        verified)
                .map(correct -> {
                    if (!correct) {
                        throw Problem.of(ErrorCode.WRONG_PASSWORD, "The password is incorrect")
                                .field("password");
                    }
                    guard.succeeded(request.address(), user.name());
                    return user;
                });
    }

    private void admit(Address address) {
        admit(new Source(address.counted(), ""));
    }

    private void admit(Source source) {
        rejectIfEarly(attempts.take(source, clock.monotonicNanos()) / 1_000_000);
    }

    private void admit(Address address, String user, boolean known) {
        rejectIfEarly(guard.take(address, user, known, clock.monotonicMillis()));
    }

    private static void rejectIfEarly(long waitMillis) {
        if (waitMillis > 0) {
            throw Problem.of(
                            ErrorCode.TOO_MANY_ATTEMPTS,
                            "Too many password attempts from this IP address. Try again later")
                    .retryAfter(1 + waitMillis / 1_000);
        }
    }

    /** Starts a session of an authenticated user, and returns its tokens. */
    JsonObject begin(String user) {
        return tokens(user, sessions.begin(user, RandomIds.next(random), clock.millis()))
                .json();
    }

    private Api.Tokens tokens(String user, Sessions.Tokens tokens) {
        User known = users.user(user).orElseThrow();
        return new Api.Tokens()
                .user(user)
                .role(known.role().wireName())
                .accessToken(tokens.accessToken())
                .refreshToken(tokens.refreshToken())
                .tokenType("Bearer")
                .expiresInSeconds(tokens.expiresInSeconds())
                .demo(unlessFalse(known.isDemo()))
                .signInName(known.credentials().signInName().orElse(null))
                .mustEnrol(unlessFalse(users.mustEnrol(known)));
    }
}
