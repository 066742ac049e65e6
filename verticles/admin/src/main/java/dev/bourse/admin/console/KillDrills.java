package dev.bourse.admin.console;

import dev.bourse.admin.console.system.KillDrill;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.survey.ProcessReport;
import dev.bourse.platform.survey.SurveyQuery;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Kills processes and follows their recovery. The drills are in Redis, so that a gateway can be killed too. Runs on the
 * gateway's context.
 */
final class KillDrills {
    private static final String KEY = "survey:kills";
    private static final int KEPT = 10;
    private static final long INTERVAL_MILLIS = 1_000;

    private final Vertx vertx;
    private final RedisLink redis;
    private final ProcessSurvey survey;
    private final Supplier<Future<List<ProcessReport>>> reports;
    private final Clock clock;
    private boolean following;

    KillDrills(
            Vertx vertx,
            RedisLink redis,
            ProcessSurvey survey,
            Supplier<Future<List<ProcessReport>>> reports,
            Clock clock) {
        this.vertx = vertx;
        this.redis = redis;
        this.survey = survey;
        this.reports = reports;
        this.clock = clock;
    }

    /** All drills, newest first. If one is unfinished, this gateway starts to follow it, whichever gateway began it. */
    Future<List<KillDrill>> all() {
        return send(Request.cmd(Command.HVALS).arg(KEY))
                .compose(values -> vertx.executeBlocking(
                        () -> values.stream()
                                .map(value -> Json.decodeValue(value.toBuffer(), KillDrill.class))
                                .sorted(Comparator.comparingLong(KillDrill::number)
                                        .reversed())
                                .toList(),
                        false))
                .onSuccess(drills -> {
                    if (drills.stream().anyMatch(KillDrill::recovering)) {
                        follow();
                    }
                });
    }

    /** Kills a process, one at a time. */
    Future<KillDrill> kill(String process, String user) {
        return all().compose(earlier -> {
                    if (earlier.stream().anyMatch(KillDrill::recovering)) {
                        throw underWay();
                    }
                    long number = earlier.isEmpty() ? 1 : earlier.getFirst().number() + 1;
                    return reports.get()
                            .map(before -> KillDrill.begin(number, victim(process, before), user, now(), before));
                })
                .compose(drill -> store(Command.HSETNX, drill)
                        .compose(added -> added.toBoolean() ? execute(drill) : Future.failedFuture(underWay())));
    }

    private Future<KillDrill> execute(KillDrill drill) {
        return survey.ask(new SurveyQuery.Kill(drill.victim().run()), SurveyQuery.Kill.Answer.class)
                .compose(answers -> {
                    if (answers.stream().noneMatch(SurveyQuery.Kill.Answer::ends)) {
                        return delete(drill.number())
                                .compose(deleted -> Future.failedFuture(Problem.of(
                                        ErrorCode.CONFLICT,
                                        drill.victim().name()
                                                + " has not confirmed the kill. Check whether it is still running")));
                    }
                    follow();
                    return delete(drill.number() - KEPT).map(drill);
                });
    }

    private static ProcessReport.Self victim(String process, List<ProcessReport> reports) {
        ProcessReport.Self victim = reports.stream()
                .map(ProcessReport::self)
                .filter(self -> self.name().equals(process))
                .findFirst()
                .orElseThrow(() -> Problem.of(
                                ErrorCode.INVALID_FIELD,
                                "process '" + process + "' is not responding, expected one of "
                                        + names(reports.stream()))
                        .field("process"));
        if (!victim.killable()) {
            throw Problem.of(ErrorCode.NOT_KILLABLE, process + " was started without node.killable");
        }
        List<String> waiting = names(reports.stream().filter(report -> !report.ready()));
        if (!waiting.isEmpty()) {
            throw Problem.of(ErrorCode.CONFLICT, "Wait until these processes are ready: " + String.join(", ", waiting));
        }
        return victim;
    }

    private static List<String> names(Stream<ProcessReport> reports) {
        return reports.map(report -> report.self().name()).sorted().toList();
    }

    /** Repeats itself until the drill has ended. After a failure of Redis, the next call starts it again. */
    private void follow() {
        if (!following) {
            following = true;
            vertx.timer(INTERVAL_MILLIS).compose(due -> advance()).onComplete(recovering -> {
                following = false;
                if (recovering.succeeded() && recovering.result()) {
                    follow();
                }
            });
        }
    }

    private Future<Boolean> advance() {
        return reports.get()
                .compose(current -> all().compose(drills -> drills.stream()
                        .filter(KillDrill::recovering)
                        .findFirst()
                        .map(drill -> drill.next(now(), current))
                        .map(next -> store(Command.HSET, next).map(next.recovering()))
                        .orElse(Future.succeededFuture(false))));
    }

    private Future<Response> store(Command command, KillDrill drill) {
        return vertx.executeBlocking(() -> Json.encode(drill), false)
                .compose(json ->
                        send(Request.cmd(command).arg(KEY).arg(drill.number()).arg(json)));
    }

    private Future<Response> delete(long number) {
        return send(Request.cmd(Command.HDEL).arg(KEY).arg(number));
    }

    private Future<Response> send(Request command) {
        return redis.batch(List.of(command))
                .map(List::getFirst)
                .recover(failure -> Future.failedFuture(
                        Problem.of(ErrorCode.UNAVAILABLE, "Redis is not responding: " + failure.getMessage())));
    }

    private long now() {
        return clock.micros();
    }

    private static Problem underWay() {
        return Problem.of(
                ErrorCode.CONFLICT, "The system is still recovering from the last kill. Wait for it to finish");
    }
}
