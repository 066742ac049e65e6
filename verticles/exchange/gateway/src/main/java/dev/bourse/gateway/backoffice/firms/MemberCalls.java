package dev.bourse.gateway.backoffice.firms;

import dev.bourse.admin.access.FirmRole;
import dev.bourse.admin.call.Audit;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.FirmMembership;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.UserDocuments;
import dev.bourse.admin.users.UsersFeature;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.model.Firm;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manages the members of firms. A firm creates its own users, so it can never take over an existing user. Each change
 * takes effect at once, also on open connections.
 */
final class MemberCalls {
    private static final int MAX_MEMBERS = 1_000;

    private final Users users;
    private final UsersFeature management;
    private final AccountAccess accounts;
    private final Audit audit;

    MemberCalls(Users users, UsersFeature management, AccountAccess accounts, Audit audit) {
        this.users = users;
        this.management = management;
        this.accounts = accounts;
        this.audit = audit;
    }

    void addTo(Calls calls) {
        calls.put(Call.MEMBERS, this::list)
                .put(Call.ADD_MEMBER, this::add)
                .put(Call.CHANGE_MEMBER, this::change)
                .put(Call.MEMBER_AUDIT, this::audit);
    }

    private Future<Reply> list(Request request) {
        List<Api.FirmMember> found = members(accounts.managedFirm(request))
                .map(MemberCalls::document)
                .toList();
        return Future.succeededFuture(Reply.ok(new Api.FirmMembers().members(found)));
    }

    private Future<Reply> add(Request request) {
        var body = new Body.NewFirmMember(request.body());
        Firm firm = accounts.managedFirm(request);
        if (members(firm).count() >= MAX_MEMBERS) {
            throw Problem.of(ErrorCode.TOO_MANY_USERS, "A firm can have at most " + MAX_MEMBERS + " members");
        }
        return management
                .createMember(body, membership(firm, body.role(), body.accounts()))
                .map(user -> Reply.created(document(user)));
    }

    private Future<Reply> change(Request request) {
        var body = new Body.FirmMemberChange(request.body());
        Firm firm = accounts.managedFirm(request);
        FirmMembership membership = membership(firm, body.role(), body.accounts());
        boolean keepsAccounts =
                !body.accounts().isPresent() && !body.allAccounts().flag() && membership.role() != FirmRole.ADMIN;
        return management
                .changes()
                .change(
                        member(firm, request).name(),
                        newest -> newest.withMembership(
                                keepsAccounts
                                        ? newest.membership().orElseThrow().withRole(membership.role())
                                        : membership))
                .map(changed -> Reply.ok(document(member(firm, request))));
    }

    /** Older entries belong to an earlier user with the same name. */
    private Future<Reply> audit(Request request) {
        return audit.readSince(
                request.parameters(),
                member(accounts.managedFirm(request), request).createdMillis());
    }

    private static FirmMembership membership(Firm firm, Field roleField, Field accountIds) {
        FirmRole role = roleField.choice(List.of(FirmRole.values()));
        Set<Integer> restricted = accountIds.wholes(1, Integer.MAX_VALUE).stream()
                .map(Long::intValue)
                .collect(Collectors.toSet());
        if (!firm.accounts().keySet().containsAll(restricted)) {
            throw accountIds.invalid("a list of accounts that belong to firm " + firm.id());
        }
        if (role == FirmRole.ADMIN && !restricted.isEmpty()) {
            throw accountIds.invalid("omitted for the admin role, which can access all accounts");
        }
        return new FirmMembership(firm.id(), role, restricted);
    }

    private User member(Firm firm, Request request) {
        String name = request.parameters().user().text();
        return users.user(name)
                .filter(user -> belongsTo(user, firm))
                .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_USER, "The firm has no member " + name)
                        .field("user"));
    }

    private Stream<User> members(Firm firm) {
        return users.all().stream().filter(user -> belongsTo(user, firm));
    }

    private static boolean belongsTo(User user, Firm firm) {
        return user.membership().filter(member -> member.firm() == firm.id()).isPresent();
    }

    private static Api.FirmMember document(User user) {
        return new Api.FirmMember()
                .user(user.name())
                .with(UserDocuments.membership(user.membership().orElseThrow()));
    }
}
