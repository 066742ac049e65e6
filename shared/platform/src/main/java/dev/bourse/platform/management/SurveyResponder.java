package dev.bourse.platform.management;

import dev.bourse.platform.latency.Breach;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.survey.LatencyReport;
import dev.bourse.platform.survey.ProcessReport;
import dev.bourse.platform.survey.SurveyQuery;
import dev.bourse.platform.telemetry.LatencyMonitor;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the queries of gateways about this process. It does nothing while nobody asks. */
public final class SurveyResponder {
    /** The address at which a gateway in this process asks while it has no Redis. */
    static final String LOCAL = "survey.local";

    private static final Logger LOG = LoggerFactory.getLogger(SurveyResponder.class);

    /** Time for the answer and the log to leave a process that is killed. */
    private static final long KILL_DELAY_MILLIS = 500;

    private final Vertx vertx;
    private final ProcessReport.Self self;
    private final PrometheusTelemetry telemetry;
    private final Supplier<Future<Optional<ProcessReport.Analysis>>> analysis;
    private final Runnable kill;
    private volatile List<RedisLink> links = List.of();

    /** @param kill ends the process at once */
    public SurveyResponder(
            Vertx vertx,
            ProcessReport.Self self,
            PrometheusTelemetry telemetry,
            Supplier<Future<Optional<ProcessReport.Analysis>>> analysis,
            Runnable kill) {
        this.vertx = vertx;
        this.self = self;
        this.telemetry = telemetry;
        this.analysis = analysis;
        this.kill = kill;
    }

    /** Starts to answer. It connects to Redis in the background. */
    public void start(Optional<RedisAddress> redis) {
        vertx.eventBus().localConsumer(LOCAL, this::answerLocally);
        redis.ifPresent(address -> {
            RedisLink answers =
                    RedisLink.open(vertx, address, SurveyMessage.REDIS_TIMEOUT, opened -> Future.succeededFuture());
            RedisLink queries = SurveyMessage.subscribe(
                    vertx,
                    address,
                    SurveyMessage.QUERIES,
                    query -> answer(query)
                            .compose(answer -> answer.publish(answers, SurveyMessage.ANSWERS + answer.client()))
                            .onFailure(
                                    failure -> LOG.warn("cannot respond to a console query: {}", failure.toString())));
            links = List.of(queries, answers);
        });
    }

    /** Closes the connections to Redis. */
    public void close() {
        links.forEach(RedisLink::close);
    }

    private void answerLocally(Message<JsonObject> query) {
        answer(SurveyMessage.of(query.body()))
                .onComplete(answer -> query.reply(answer.body()), failure -> query.fail(500, failure.toString()));
    }

    private Future<SurveyMessage> answer(SurveyMessage message) {
        return vertx.executeBlocking(message::query, false).compose(query -> switch (query) {
            case SurveyQuery.FixSessions sessions ->
                FixSurvey.ask(vertx, sessions)
                        .compose(found -> vertx.executeBlocking(() -> message.answer(found), false));
            case SurveyQuery.DeployScan scan ->
                ScanDeployer.ask(vertx, scan)
                        .compose(result -> vertx.executeBlocking(() -> message.answer(result), false));
            default ->
                analysisFor(query)
                        .compose(cluster -> vertx.executeBlocking(() -> message.answer(answer(query, cluster)), false));
        });
    }

    private Future<Optional<ProcessReport.Analysis>> analysisFor(SurveyQuery query) {
        return query instanceof SurveyQuery.Status ? analysis.get() : Future.succeededFuture(Optional.empty());
    }

    private Record answer(SurveyQuery query, Optional<ProcessReport.Analysis> cluster) {
        LatencyMonitor latency = telemetry.latency();
        return switch (query) {
            case SurveyQuery.Status(Set<String> meters) ->
                new ProcessReport(self, checks(), telemetry.read(meters), cluster.orElse(null));
            case SurveyQuery.Latency(int seconds, Set<String> meters) ->
                new LatencyReport(latency.latencies(Duration.ofSeconds(seconds)), telemetry.read(meters));
            case SurveyQuery.Bursts(String hop, long first, int windows) ->
                new SurveyQuery.Bursts.Answer(latency.bursts(hop, first, windows));
            case SurveyQuery.Breaches() ->
                new SurveyQuery.Breaches.Answer(
                        self.name(),
                        latency.breaches().stream().map(Breach::withoutTraffic).toList());
            case SurveyQuery.Traffic(String process, long time) ->
                new SurveyQuery.Breaches.Answer(
                        self.name(),
                        latency.breaches().stream()
                                .filter(breach -> process.equals(self.name())
                                        && breach.late().time() == time)
                                .toList());
            case SurveyQuery.FixSessions sessions -> throw new IllegalStateException("FIX handles " + sessions);
            case SurveyQuery.DeployScan scan -> throw new IllegalStateException("classification handles " + scan);
            case SurveyQuery.Kill(String run) -> new SurveyQuery.Kill.Answer(kill(run));
        };
    }

    private List<ProcessReport.Check> checks() {
        return telemetry.health().readiness().entrySet().stream()
                .map(check -> new ProcessReport.Check(
                        check.getKey(), check.getValue().up(), check.getValue().reason()))
                .toList();
    }

    private boolean kill(String run) {
        boolean ends = self.killable() && self.run().equals(run);
        if (ends) {
            LOG.warn("an operator is killing this process, as allowed by node.killable");
            vertx.setTimer(KILL_DELAY_MILLIS, due -> kill.run());
        }
        return ends;
    }
}
