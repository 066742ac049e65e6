package dev.bourse.admin.users;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.Invitations;
import dev.bourse.admin.identity.Password;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/** Lets an operator invite a user, who then chooses a password that the operator never sees. */
record InvitationCalls(
        Users users, UsersFeature feature, IdentityCalls identity, Invitations invitations, Clock clock) {
    void addTo(Calls calls) {
        calls.putIndependent(Call.INVITE_USER, this::invite).putIndependent(Call.ACCEPT_INVITATION, this::accept);
    }

    private Future<Reply> invite(Request request) {
        Field field = new Body.NewInvitation(request.body()).user();
        String name = field.text();
        boolean again = users.user(name)
                .filter(user -> user.isInvited() && user.enabled())
                .isPresent();
        return (again ? feature.changes().change(name, User::withoutSessions) : create(field)).map(stored -> {
            long expiry = clock.millis() + Invitations.LIFETIME.toMillis();
            String token = invitations.issue(users.user(name).orElseThrow(), expiry);
            return Reply.created(new Api.Invitation()
                    .user(name)
                    .token(token)
                    .link("/#invitation=" + token + "&user=" + name)
                    .expireTime(expiry * 1_000));
        });
    }

    private Future<Void> create(Field name) {
        feature.requireRoom();
        User user = User.created(
                users.newName(name),
                Role.TRADER,
                clock.millis(),
                feature.passwords().unmatchable(),
                false);
        if (user.isDemo()) {
            throw name.invalid("a name that does not start with " + User.DEMO_PREFIX);
        }
        return feature.changes().create(user);
    }

    private Future<Reply> accept(Request request) {
        identity.admit(request.address());
        var body = new Body.AcceptedInvitation(request.body());
        String name = body.user().text();
        String token = body.token().text();
        requireValid(token, users.find(name));
        return feature.passwords()
                .hashNew("password", Password.read(body.password()), name)
                // Checked again, because the same token may have been used during the hashing.
                .compose(hash -> feature.changes()
                        .change(name, latest -> requireValid(token, latest).withPassword(hash, false)))
                .map(stored -> Reply.ok(feature.beginSession(name)));
    }

    private User requireValid(String token, @Nullable User user) {
        if (user == null || !invitations.isValid(token, user, clock.millis())) {
            throw Problem.of(ErrorCode.INVALID_TOKEN, "The invitation is invalid, used or expired. Ask for a new one")
                    .field("token");
        }
        return user;
    }
}
