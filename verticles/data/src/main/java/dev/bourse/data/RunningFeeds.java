package dev.bourse.data;

import dev.bourse.data.batch.OverflowPolicy;
import dev.bourse.data.batch.PartitionBatchers;
import dev.bourse.data.feed.Feed;
import dev.bourse.data.feed.FeedContext;
import dev.bourse.data.feed.RegistryInstruments;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The started feeds of this process with their intakes and metrics. Runs on the context of the data verticle. */
final class RunningFeeds {
    private static final Logger LOG = LoggerFactory.getLogger(RunningFeeds.class);

    private final Node node;
    private final PartitionBatchers batchers;
    private final SymbolClaims claims;
    private final OverflowPolicy whenFull;
    private final Duration lateness;
    /** Read by the health check and by reports on other threads. */
    private volatile List<Running> running = List.of();

    private volatile Optional<String> notStarted = Optional.empty();

    private record Running(Feed feed, FeedIntake intake, FeedMetrics metrics) {}

    /** @param whenFull what feeds do that cannot wait for room */
    RunningFeeds(
            Node node, PartitionBatchers batchers, SymbolClaims claims, OverflowPolicy whenFull, Duration lateness) {
        this.claims = claims;
        this.lateness = lateness;
        this.node = node;
        this.batchers = batchers;
        this.whenFull = whenFull;
    }

    List<Feed> all() {
        return running.stream().map(Running::feed).toList();
    }

    /** Starts feeds one after the other. Fails with the first that cannot start. */
    Future<Void> start(List<Feed> next, Context context, RegistryInstruments instruments, RejectionFile rejections) {
        Future<Void> started = Future.succeededFuture();
        for (Feed feed : next) {
            started = started.compose(before -> start(feed, context, instruments, rejections));
        }
        return started.onSuccess(all -> number());
    }

    /**
     * Stops some feeds and starts others. Those that cannot start are left out, and make the process not ready. Call
     * {@link #number} afterwards.
     */
    Future<Void> replace(
            List<Feed> ended,
            List<Feed> added,
            Context context,
            RegistryInstruments instruments,
            RejectionFile rejections) {
        Future<Void> done = stop(ended);
        notStarted = Optional.empty();
        for (Feed feed : added) {
            done = done.compose(before -> start(feed, context, instruments, rejections))
                    .recover(failure -> {
                        String reason = "feed " + feed.name() + " cannot start: " + failure.getMessage();
                        LOG.error("{}", reason);
                        notStarted = Optional.of(reason);
                        return Future.succeededFuture();
                    });
        }
        return done;
    }

    /** Gives each feed its number in {@link #all}. Returns the earlier numbers, {@link FeedIntake#NEW} if none. */
    int[] number() {
        List<Running> current = running;
        int[] earlier = new int[current.size()];
        for (int number = 0; number < earlier.length; number++) {
            earlier[number] = current.get(number).intake().move(number);
        }
        return earlier;
    }

    private Future<Void> start(Feed feed, Context context, RegistryInstruments instruments, RejectionFile rejections) {
        OverflowPolicy policy = feed.waits() ? OverflowPolicy.BLOCK : whenFull;
        FeedIntake intake = new FeedIntake(feed, claims, policy, batchers, node.clock(), lateness);
        return feed.start(new FeedContext(node, context, intake, instruments, rejections.of(feed.name())))
                .onSuccess(started -> {
                    List<Running> more = new ArrayList<>(running);
                    more.add(new Running(feed, intake, new FeedMetrics(feed.name(), node.telemetry())));
                    running = List.copyOf(more);
                });
    }

    /** Stops all feeds, even if one of them fails. */
    Future<Void> stop() {
        return stop(all());
    }

    private Future<Void> stop(List<Feed> ended) {
        updateMetrics();
        running = running.stream().filter(each -> !ended.contains(each.feed())).toList();
        return Future.join(ended.stream().map(Feed::stop).toList()).transform(stopped -> Future.succeededFuture());
    }

    /** Resumes the feeds whose ticks were refused. */
    void resume() {
        for (Running each : running) {
            each.intake().refreshClock();
            if (each.intake().takeRefused()) {
                each.feed().resume();
            }
        }
    }

    void refreshClock() {
        running.forEach(each -> each.intake().refreshClock());
    }

    void updateMetrics() {
        running.forEach(each -> each.metrics().update(each.feed().report()));
    }

    /** Why a feed sends no ticks. */
    Optional<String> problem() {
        return notStarted.or(
                () -> all().stream().flatMap(feed -> feed.failure().stream()).findFirst());
    }

    JsonObject report() {
        JsonObject reports = new JsonObject();
        all().forEach(feed -> reports.put(feed.name(), FeedReports.json(feed.report())));
        return reports;
    }
}
