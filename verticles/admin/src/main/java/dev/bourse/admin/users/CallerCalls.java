package dev.bourse.admin.users;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.Sessions;
import dev.bourse.admin.identity.Signatures;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;

/** Authenticates callers for the groups that have no users themselves. */
record CallerCalls(Sessions sessions, Signatures signatures, Clock clock) {
    void addTo(Calls calls) {
        calls.putIndependent(Call.CALLER, CallerCalls::caller).putIndependent(Call.CHECK_CALLERS, this::check);
    }

    private static Future<Reply> caller(Request request) {
        Principal caller = request.principal();
        return Future.succeededFuture(Reply.ok(new Api.Caller()
                .user(caller.user())
                .role(caller.role().wireName())
                .credential(caller.credential())));
    }

    private Future<Reply> check(Request request) {
        long now = clock.millis();
        List<String> revoked = new Api.Callers(new JsonObject(request.body().asMap()))
                .callers().stream()
                        .map(caller -> new Principal(caller.user(), Role.PUBLIC, caller.credential(), Set.of()))
                        .filter(caller -> !sessions.isLive(caller, now) || !signatures.isLive(caller, now))
                        .map(Principal::credential)
                        .distinct()
                        .toList();
        return Future.succeededFuture(Reply.ok(new Api.RevokedCredentials().revoked(revoked)));
    }
}
