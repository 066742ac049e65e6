package dev.bourse.gateway.backoffice.console;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.survey.FixSessionReport;
import dev.bourse.platform.survey.SurveyQuery;
import io.vertx.core.Future;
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
        int limit = Pages.limit(request.parameters());
        long after = request.parameters().after().wholeOr(0);
        return survey.fixSessions(new SurveyQuery.FixSessions(after, limit, /* logOut= */ false))
                .map(sessions -> {
                    List<Api.FixSession> page = sessions.stream()
                            .sorted(Comparator.comparingInt(FixSessionReport::id))
                            .limit(limit)
                            .map(FixSessionCalls::document)
                            .toList();
                    return Reply.ok(
                            new Api.FixSessions().sessions(page).next(Pages.next(page, limit, Api.FixSession::id)));
                });
    }

    private Future<Reply> logOut(Request request) {
        long id = request.parameters().id().positive();
        return survey.fixSessions(new SurveyQuery.FixSessions(id - 1, 1, /* logOut= */ true))
                .map(ended -> ended.stream()
                        .findFirst()
                        .map(session -> Reply.ok(document(session)))
                        .orElseThrow(() -> Problem.of(
                                        ErrorCode.UNKNOWN_FIX_SESSION, "The FIX session " + id + " is not logged on")
                                .field("id")));
    }

    private static Api.FixSession document(FixSessionReport session) {
        return new Api.FixSession()
                .id(String.valueOf(session.id()))
                .user(session.user())
                .key(session.key())
                .beginString(session.beginString())
                .senderCompId(session.senderCompId())
                .targetCompId(session.targetCompId())
                .dropCopy(session.dropCopy())
                .address(session.address())
                .logonTime(session.logonTime())
                .state(session.state())
                .nextSent(session.nextSent())
                .nextReceived(session.nextReceived())
                .unreadBytes(session.unreadBytes());
    }
}
