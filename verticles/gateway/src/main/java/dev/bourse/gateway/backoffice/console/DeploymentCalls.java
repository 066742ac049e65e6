package dev.bourse.gateway.backoffice.console;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.order.Fields;
import dev.bourse.market.formula.Expression;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.survey.SurveyQuery.DeployScan;
import io.vertx.core.Future;

/** Lets operators deploy a scan as an engine. */
record DeploymentCalls(ProcessSurvey survey) {

    private static final int MAX_ID_LENGTH = 32;

    void addTo(Calls calls) {
        calls.putIndependent(Call.DEPLOY_SCAN, this::deploy);
    }

    private Future<Reply> deploy(Request request) {
        Fields body = request.body();
        DeployScan scan = new DeployScan(
                body.text("id", MAX_ID_LENGTH), body.text("scan", Expression.MAX_LENGTH), body.flag("replace"));
        return survey.ask(scan, DeployScan.Answer.class).map(answers -> {
            DeployScan.Answer answer = answers.stream()
                    .filter(each -> !each.equals(DeployScan.Answer.NONE))
                    .findFirst()
                    .orElseThrow(() -> Problem.of(
                            ErrorCode.UNAVAILABLE,
                            "No classification process with redis.url responded. Retrying is safe"));
            if (answer.version().isEmpty()) {
                ErrorCode code = answer.field().equals("replace") ? ErrorCode.CONFLICT : ErrorCode.INVALID_FIELD;
                throw Problem.of(code, answer.detail()).field(answer.field());
            }
            return Reply.ok(new Api.DeployedScan().id(scan.id()).version(answer.version()));
        });
    }
}
