package dev.bourse.gateway.backoffice.console;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.Request;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.survey.FixSessionReport;
import dev.bourse.platform.survey.SurveyQuery;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;

/**
 * Lists the FIX sessions that are logged on, and logs one out. It asks the processes, because the exchange has only
 * hashes of their names.
 */
final class FixSessionCalls {
    private final ProcessSurvey survey;

    FixSessionCalls(ProcessSurvey survey) {
        this.survey = survey;
    }

    void addTo(Calls calls) {
        calls.putIndependent(Call.FIX_SESSIONS, this::list).putIndependent(Call.LOG_OUT_FIX_SESSION, this::logOut);
    }

    private Future<Reply> list(Request request) {
        int limit = request.parameters().pageLimit();
        long after = request.parameters().whole("after", 0, Long.MAX_VALUE, 0);
        return survey.fixSessions(new SurveyQuery.FixSessions(after, limit, /* logOut= */ false))
                .map(sessions -> {
                    List<JsonObject> page = sessions.stream()
                            .sorted(Comparator.comparingInt(FixSessionReport::id))
                            .limit(limit)
                            .map(FixSessionCalls::document)
                            .toList();
                    return Reply.ok(
                            Pages.byKey(JsonObject.of("sessions", new JsonArray(page)), "sessions", "id", limit));
                });
    }

    private Future<Reply> logOut(Request request) {
        long id = request.parameters().whole("id", 1, Long.MAX_VALUE);
        return survey.fixSessions(new SurveyQuery.FixSessions(id - 1, 1, /* logOut= */ true))
                .map(ended -> ended.stream()
                        .findFirst()
                        .map(session -> Reply.ok(document(session)))
                        .orElseThrow(() -> Problem.of(
                                        ErrorCode.UNKNOWN_FIX_SESSION, "The FIX session " + id + " is not logged on")
                                .field("id")));
    }

    private static JsonObject document(FixSessionReport session) {
        return new JsonObject()
                .put("id", String.valueOf(session.id()))
                .put("user", session.user())
                .put("key", session.key())
                .put("beginString", session.beginString())
                .put("senderCompId", session.senderCompId())
                .put("targetCompId", session.targetCompId())
                .put("dropCopy", session.dropCopy())
                .put("address", session.address())
                .put("logonTime", session.logonTime())
                .put("state", session.state())
                .put("nextSent", session.nextSent())
                .put("nextReceived", session.nextReceived())
                .put("unreadBytes", session.unreadBytes());
    }
}
