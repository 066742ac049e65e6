package dev.bourse.admin.console;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.survey.SurveyQuery.DeployScan;
import io.vertx.core.Future;

/** Lets operators deploy a scan as an engine. */
record DeploymentCalls(ProcessSurvey survey) {

    void addTo(Calls calls) {
        calls.putIndependent(Call.DEPLOY_SCAN, this::deploy);
    }

    private Future<Reply> deploy(Request request) {
        var body = new Body.ScanDeployment(request.body());
        DeployScan scan = new DeployScan(
                body.id().text(), body.scan().text(), body.replace().flag());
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
