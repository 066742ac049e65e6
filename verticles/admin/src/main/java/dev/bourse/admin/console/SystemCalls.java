package dev.bourse.admin.console;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.console.system.HopBursts;
import dev.bourse.admin.console.system.KillDrill;
import dev.bourse.admin.console.system.KillOutcome;
import dev.bourse.admin.console.system.SystemLatency;
import dev.bourse.admin.console.system.SystemMap;
import dev.bourse.admin.console.system.SystemQueues;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.latency.Breach;
import dev.bourse.platform.latency.FlowHop;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Parameters;
import dev.bourse.platform.survey.LatencyReport;
import dev.bourse.platform.survey.ProcessReport;
import dev.bourse.platform.survey.SurveyQuery;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** The calls below {@code /v1/system}, which show all running processes. Runs on the gateway's context. */
final class SystemCalls {
    /** Callers share an answer for this time, so that the load on the processes does not grow with their number. */
    private static final long SHARED_MILLIS = 250;

    private static final int MAX_BREACHES = 100;
    private static final Set<Integer> PERIODS = Set.of(1, 10, 60);

    private final Vertx vertx;
    private final ProcessSurvey survey;
    private final Optional<RedisLink> redis;
    private final Optional<KillDrills> drills;
    private final Clock clock;
    private final SystemMap map = new SystemMap();
    private final Map<SurveyQuery, Future<List<ProcessReport>>> recentReports = new HashMap<>();
    private final Map<SurveyQuery, Future<Reply>> recentLatencies = new HashMap<>();

    private record ListedBreach(
            String process, Breach.Passage late, long thresholdNanos, List<Breach.Passage> traffic) {}

    private record ListedKill(long number, long time, String process, String user, KillOutcome outcome) {
        ListedKill(KillDrill drill) {
            this(drill.number(), drill.before().time(), drill.victim().name(), drill.user(), drill.outcome());
        }
    }

    /** @param redis empty if the gateway has no Redis */
    SystemCalls(Vertx vertx, ProcessSurvey survey, Optional<RedisLink> redis, Clock clock) {
        this.vertx = vertx;
        this.survey = survey;
        this.redis = redis;
        this.clock = clock;
        drills = redis.map(link -> new KillDrills(vertx, link, survey, this::reports, clock));
    }

    void addTo(Calls calls) {
        calls.putIndependent(Call.SYSTEM, request -> system())
                .putIndependent(
                        Call.QUEUES,
                        request -> reports().compose(reports -> reply(() -> SystemQueues.of(now(), reports))))
                .putIndependent(Call.LATENCY, request -> latency(request.parameters()))
                .putIndependent(Call.BURSTS, request -> bursts(request.parameters()))
                .putIndependent(
                        Call.BREACHES,
                        request -> breaches(new SurveyQuery.Breaches())
                                .compose(all -> reply(() -> Map.of("breaches", all))))
                .putIndependent(Call.BREACH, request -> breach(request.parameters()))
                .putIndependent(Call.KILLS, request -> kills())
                .putIndependent(Call.KILL_PROCESS, this::kill);
    }

    private Future<Reply> system() {
        Future<ProcessReport.Check> server = redisCheck();
        return reports()
                .compose(reports -> server.map(check -> map.draw(now(), reports, check)))
                .compose(drawn -> reply(() -> drawn));
    }

    private Future<ProcessReport.Check> redisCheck() {
        Future<Map<String, String>> answer =
                redis.isPresent() ? redis.get().info() : Future.failedFuture("redis.url is not set");
        return answer.map(info -> new ProcessReport.Check(
                        "Redis",
                        true,
                        "version %s, %s in use, %s replicas"
                                .formatted(
                                        info.get("redis_version"),
                                        info.get("used_memory_human"),
                                        info.get("connected_slaves"))))
                .otherwise(failure -> new ProcessReport.Check(
                        "Redis", false, "cannot query the other processes: " + failure.getMessage()));
    }

    private Future<List<ProcessReport>> reports() {
        return shared(
                recentReports,
                new SurveyQuery.Status(SystemMap.METERS),
                query -> survey.ask(query, ProcessReport.class));
    }

    private Future<Reply> latency(Parameters parameters) {
        int seconds = parameters.seconds().intOr(10);
        if (!PERIODS.contains(seconds)) {
            throw Problem.of(ErrorCode.INVALID_PARAMETER, "seconds must be 1, 10 or 60, but is " + seconds)
                    .field("seconds");
        }
        return shared(
                recentLatencies,
                new SurveyQuery.Latency(seconds, SystemMap.METERS),
                query -> survey.ask(query, LatencyReport.class)
                        .compose(reports -> reply(() -> SystemLatency.of(now(), seconds, reports))));
    }

    private Future<Reply> bursts(Parameters parameters) {
        String name = parameters.hop().textOr(FlowHop.MATCH.wireName());
        FlowHop hop = FlowHop.of(name)
                .orElseThrow(() -> Problem.of(
                                ErrorCode.INVALID_PARAMETER,
                                "hop must be one of " + FlowHop.words() + ", but is '" + name + "'")
                        .field("hop"));
        SurveyQuery.Bursts query =
                HopBursts.query(hop, now(), parameters.seconds().intOr(10));
        return survey.ask(query, SurveyQuery.Bursts.Answer.class)
                .compose(answers -> reply(() -> HopBursts.of(query, answers)));
    }

    private Future<List<ListedBreach>> breaches(SurveyQuery query) {
        return survey.ask(query, SurveyQuery.Breaches.Answer.class)
                .map(answers -> answers.stream()
                        .flatMap(answer -> answer.breaches().stream()
                                .map(breach -> new ListedBreach(
                                        answer.process(), breach.late(), breach.thresholdNanos(), breach.traffic())))
                        .sorted(Comparator.comparingLong(
                                breach -> -breach.late().time()))
                        .limit(MAX_BREACHES)
                        .toList());
    }

    private Future<Reply> breach(Parameters parameters) {
        String process = parameters.process().text();
        long time = parameters.time().whole(0, Long.MAX_VALUE);
        return breaches(new SurveyQuery.Traffic(process, time))
                .compose(found -> found.isEmpty()
                        ? Future.failedFuture(Problem.of(
                                ErrorCode.UNKNOWN_BREACH,
                                process + " has no breach recorded at " + time
                                        + ". A process keeps only its latest breaches, and loses them on exit"))
                        : reply(found::getFirst));
    }

    private Future<Reply> kills() {
        return drills.map(KillDrills::all)
                .orElse(Future.succeededFuture(List.of()))
                .compose(all -> reply(
                        () -> Map.of("kills", all.stream().map(ListedKill::new).toList())));
    }

    private Future<Reply> kill(Request request) {
        return drills.orElseThrow(() ->
                        Problem.of(ErrorCode.NOT_CONFIGURED, "Redis is not configured for this gateway. Set redis.url"))
                .kill(
                        new Body.NewKill(request.body()).process().text(),
                        request.principal().user())
                .compose(drill -> reply(() -> new ListedKill(drill)));
    }

    private <T> Future<T> shared(
            Map<SurveyQuery, Future<T>> recent, SurveyQuery query, Function<SurveyQuery, Future<T>> ask) {
        return recent.computeIfAbsent(
                query,
                first -> ask.apply(query)
                        .onComplete(answered -> vertx.setTimer(SHARED_MILLIS, due -> recent.remove(query))));
    }

    /** A worker makes the document, because this event loop also serves the orders. */
    private Future<Reply> reply(Supplier<Object> document) {
        return vertx.executeBlocking(() -> Reply.ok(JsonObject.mapFrom(document.get())), false);
    }

    private long now() {
        return clock.micros();
    }
}
