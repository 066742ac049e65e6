package dev.bourse.admin.users;

import static dev.bourse.platform.api.ApiDocument.unlessFalse;

import dev.bourse.admin.call.AdminContext;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.ExchangeView;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.FirmMembership;
import dev.bourse.admin.identity.Password;
import dev.bourse.admin.identity.Sessions;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Parameters;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/** Manages users for operators. Each change takes effect at once, also on open connections. */
final class UserCalls {
    private static final List<Role> ROLES = List.of(Role.TRADER, Role.OPERATOR, Role.AUDITOR);

    private final Users users;
    private final UserChanges changes;
    private final Sessions sessions;
    private final Passwords passwords;
    private final SecureRandom random;
    private final Clock clock;
    private final int maxUsers;
    private final boolean hasExchange;

    /** @param maxUsers maximum number of users, without registered ones that are not verified yet */
    UserCalls(
            AdminContext admin,
            UserChanges changes,
            Sessions sessions,
            Passwords passwords,
            SecureRandom random,
            int maxUsers) {
        users = admin.users();
        hasExchange = !admin.exchange().equals(ExchangeView.NONE);
        this.changes = changes;
        this.sessions = sessions;
        this.passwords = passwords;
        this.random = random;
        clock = admin.clock();
        this.maxUsers = maxUsers;
    }

    void addTo(Calls calls) {
        calls.putIndependent(Call.CREATE_USER, this::create)
                .putIndependent(Call.USERS, this::list)
                .putIndependent(Call.USER, request -> Future.succeededFuture(Reply.ok(details(requestedUser(request)))))
                .putIndependent(Call.CHANGE_USER, this::change)
                .putIndependent(Call.SET_PERMISSIONS, this::setPermissions)
                .putIndependent(Call.CHANGE_ROLE, this::changeRole)
                .putIndependent(Call.RESET_PASSWORD, this::resetPassword)
                .putIndependent(Call.RESET_SECOND_FACTOR, this::resetSecondFactor)
                .putIndependent(Call.END_SESSIONS, this::endSessions)
                .putIndependent(
                        Call.REVOKE_USER_KEY,
                        request -> KeyCalls.revoke(
                                requestedUser(request),
                                request.parameters().key().text(),
                                changes));
    }

    private Future<Reply> create(Request request) {
        var body = new Body.NewUser(request.body());
        Role role = body.role().choice(ROLES);
        return create(
                        body.user(),
                        body.password(),
                        (name, hash) -> User.created(name, role, clock.millis(), hash, false))
                .map(user -> Reply.created(new Api.User().user(user.name()).role(role.wireName())));
    }

    /** Creates a member of a firm with the name and the password in a body. */
    Future<User> createMember(Body.NewFirmMember body, FirmMembership membership) {
        return create(
                body.user(), body.password(), (name, hash) -> User.member(name, clock.millis(), hash, membership));
    }

    private Future<User> create(Field nameField, Field passwordField, BiFunction<String, String, User> ofNameAndHash) {
        String name = users.newName(nameField);
        String password = Password.read(passwordField);
        requireRoom();
        return passwords
                .hashNew("password", password, name)
                .map(hash -> ofNameAndHash.apply(name, hash))
                .compose(user -> changes.create(user).map(user));
    }

    void requireRoom() {
        if (users.all().size() - users.registered() >= maxUsers) {
            throw Problem.of(
                    ErrorCode.TOO_MANY_USERS, "The maximum number of users has been reached (gateway.max-users)");
        }
    }

    private Future<Reply> list(Request request) {
        Parameters parameters = request.parameters();
        String search = parameters.search().textOr("").toLowerCase(Locale.ROOT);
        List<User> matching =
                users.all().stream().filter(user -> matches(user, search)).toList();
        long after = parameters.after().wholeOr(0);
        long limit = Pages.limit(parameters);
        return Future.succeededFuture(
                Reply.ok(Pages.byPosition("users", matching.size(), after, limit, at -> document(matching.get(at)))));
    }

    private static boolean matches(User user, String search) {
        return user.name().contains(search)
                || user.credentials()
                        .signInName()
                        .filter(name -> name.contains(search))
                        .isPresent()
                || user.role().wireName().equals(search)
                || user.claim()
                        .filter(claim -> String.valueOf(claim.account()).equals(search))
                        .isPresent();
    }

    private Future<Reply> changeRole(Request request) {
        Role role = new Body.RoleChange(request.body()).role().choice(ROLES);
        User user = requestedUser(request);
        if (role == user.role()) {
            return Future.succeededFuture(Reply.ok(details(user)));
        }
        return changes.change(user.name(), newest -> withRole(newest, role))
                .map(changed -> Reply.ok(details(requestedUser(request))));
    }

    private Future<Reply> setPermissions(Request request) {
        Field export = new Body.Permissions(request.body()).export();
        User user = requestedUser(request);
        if (user.role() == Role.OPERATOR) {
            throw Problem.of(ErrorCode.CONFLICT, user.name() + " is an operator, and so has all permissions")
                    .field("user");
        }
        return changes.change(user.name(), latest -> latest.withExport(export.flag()))
                .map(changed -> Reply.ok(details(requestedUser(request))));
    }

    private User withRole(User user, Role role) {
        if (isLastOperator(user)) {
            throw Problem.of(
                    ErrorCode.LAST_OPERATOR,
                    "The last operator's role cannot be changed. Create another operator first");
        }
        if (user.affiliation().isPresent() || InternalUsers.isInternal(user.name())) {
            throw Problem.of(
                            ErrorCode.CONFLICT,
                            "The role of an account owner, firm member or program cannot be changed."
                                    + " Create another user")
                    .field("role");
        }
        return user.withRole(role);
    }

    private Future<Reply> change(Request request) {
        var body = new Body.UserChange(request.body());
        boolean enabled = body.enabled().flag();
        User user = requestedUser(request);
        if (!enabled && isLastOperator(user)) {
            throw Problem.of(
                    ErrorCode.LAST_OPERATOR, "The last operator cannot be disabled. Create another operator first");
        }
        return changes.change(user.name(), newest -> newest.withEnabled(enabled))
                // Without KYC, the operator's decision is what completes a registration.
                .compose(changed -> user.registered() && !hasExchange
                        ? changes.change(user.name(), User::permanent)
                        : Future.succeededFuture())
                .map(changed -> Reply.ok(details(requestedUser(request))));
    }

    /** If the request has no password, a random one is created and returned once. */
    private Future<Reply> resetPassword(Request request) {
        var body = new Body.PasswordReset(request.body());
        User user = requestedUser(request);
        boolean generated = !body.newPassword().isPresent();
        String password = generated ? RandomIds.next(random) : Password.read(body.newPassword());
        boolean keepKeys = body.keepKeys().flag();
        return passwords
                .hashNew("newPassword", password, user.name())
                .compose(hash -> changes.change(user.name(), newest -> newest.withPassword(hash, keepKeys)))
                .map(changed -> Reply.ok(new Api.NewPassword().password(generated ? password : null)));
    }

    private Future<Reply> resetSecondFactor(Request request) {
        User user = requestedUser(request);
        if (user.credentials().secondFactor().isEmpty()) {
            throw Problem.of(ErrorCode.NO_SECOND_FACTOR, user.name() + " has not set up two-factor authentication")
                    .field("user");
        }
        return changes.change(
                        user.name(),
                        newest -> newest.recovered(newest.credentials().passwordHash()))
                .map(changed -> Reply.ok(details(requestedUser(request))));
    }

    private Future<Reply> endSessions(Request request) {
        User user = requestedUser(request);
        int ended = sessions.of(user.name());
        return changes.change(user.name(), User::withoutSessions)
                .map(changed -> Reply.ok(new Api.SessionsEnded().endedSessions(ended)));
    }

    private User requestedUser(Request request) {
        String name = request.parameters().user().text();
        return users.user(name)
                .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_USER, "User " + name + " does not exist")
                        .field("user"));
    }

    /** Users of internal programs do not count, because they cannot manage users. */
    private boolean isLastOperator(User user) {
        return user.role() == Role.OPERATOR
                && users.all().stream()
                        .noneMatch(other -> other.role() == Role.OPERATOR
                                && other.enabled()
                                && !other.name().equals(user.name())
                                && !InternalUsers.isInternal(other.name()));
    }

    private Api.User details(User user) {
        return document(user).sessions(sessions.of(user.name())).keyList(KeyCalls.keys(user));
    }

    private static Api.User document(User user) {
        Api.User json = new Api.User()
                .user(user.name())
                .role(user.role().wireName())
                .creationTime(user.createdMillis() * 1_000)
                .enabled(user.enabled())
                .secondFactor(user.credentials().secondFactor().isPresent())
                .keys(user.credentials().keys().size());
        user.claim().ifPresent(claim -> json.account(claim.account()));
        user.claim().filter(claim -> claim.documents().isEmpty()).ifPresent(claim -> json.attached(true));
        user.membership().ifPresent(member -> json.firm(member.firm()));
        return json.export(unlessFalse(user.mayExport()))
                .invited(unlessFalse(user.isInvited()))
                .selfRegistered(unlessFalse(user.registered()))
                .demo(unlessFalse(user.isDemo()))
                .signInName(user.credentials().signInName().orElse(null));
    }
}
