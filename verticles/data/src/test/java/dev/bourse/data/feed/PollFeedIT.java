package dev.bourse.data.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.TestNode;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The poll feed with vendors that respond incorrectly. */
final class PollFeedIT {
    private static final String TICK = "{\"timestamp\":1000,\"symbol\":\"ABC\",\"price\":1.5,\"size\":10}\n";
    private static final TestNode test = TestNode.alone();

    private final FeedRun run = new FeedRun(test);
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();

    @BeforeAll
    static void start() {
        test.node().instruments().add(new InstrumentDraft("ABC", 2, 0, 1, 1, 0)).await();
    }

    @AfterAll
    static void end() {
        test.close();
    }

    @AfterEach
    void stop() {
        run.stop();
    }

    /**
     * Polls a vendor that misbehaves in the first two calls. Later responses have a tick, until the feed shows by its
     * ETag that one of them has arrived in time.
     */
    private void poll(Handler<HttpServerRequest> misbehaviour) {
        AtomicInteger unchanged = new AtomicInteger();
        HttpServer vendor = test.node()
                .vertx()
                .createHttpServer()
                .requestHandler(request -> {
                    int call = calls.incrementAndGet();
                    if (call <= 2) {
                        request.connection().closeHandler(closed -> ended.incrementAndGet());
                        misbehaviour.handle(request);
                    } else if (request.getHeader("if-none-match") == null) {
                        request.response().putHeader("etag", "\"v1\"").end(TICK);
                    } else {
                        unchanged.incrementAndGet();
                        request.response().setStatusCode(304).end();
                    }
                })
                .listen(0, "127.0.0.1")
                .await();
        run.start(
                new PollFeed(new PollFeed.Limits(1_024, Duration.ofSeconds(1), Duration.ofMillis(20))),
                Map.of(
                        "data.poll.url",
                        "http://127.0.0.1:" + vendor.actualPort() + "/ticks",
                        "data.poll.interval",
                        "10ms"),
                false);
        await().until(() -> unchanged.get() > 0);
        await().until(ended::get, equalTo(2));
        assertThat(run.ticks()).containsExactly("ABC 1000000 150 10");
        vendor.close().await();
    }

    /** The first request is still open when the partition comes back. */
    @Test
    void aPartitionThatIsReleasedAndAcquiredAgainIsPolledByOneRequestAtATime() {
        AtomicInteger open = new AtomicInteger();
        AtomicInteger maxOpen = new AtomicInteger();
        Promise<HttpServerRequest> first = Promise.promise();
        HttpServer vendor = test.node()
                .vertx()
                .createHttpServer()
                .requestHandler(request -> {
                    if (calls.incrementAndGet() == 1) {
                        first.complete(request);
                        return;
                    }
                    maxOpen.accumulateAndGet(open.incrementAndGet(), Math::max);
                    test.node().vertx().setTimer(50, late -> {
                        open.decrementAndGet();
                        request.response().setStatusCode(304).end();
                    });
                })
                .listen(0, "127.0.0.1")
                .await();
        run.start(
                new PollFeed(),
                Map.of(
                        "data.poll.url",
                        "http://127.0.0.1:" + vendor.actualPort() + "/ticks",
                        "data.poll.interval",
                        "10ms"),
                false);
        HttpServerRequest unanswered = first.future().await();
        run.onContext(() -> run.feed().release(0).compose(position -> run.feed().acquire(0, Optional.of(position))))
                .await();
        await().until(() -> calls.get() >= 2);
        unanswered.response().setStatusCode(304).end();
        await().until(() -> calls.get() >= 12);

        assertThat(maxOpen).hasValue(1);
        vendor.close().await();
    }

    @Test
    void aRequestWithoutAResponseEndsAfterTheTimeout() {
        poll(request -> {});
    }

    @Test
    void aResponseThatIsTooSlowIsDroppedAfterTheTimeout() {
        poll(request -> {
            request.response().setChunked(true);
            long trickle = test.node()
                    .vertx()
                    .setPeriodic(10, beat -> request.response().write(" "));
            request.connection().closeHandler(closed -> {
                test.node().vertx().cancelTimer(trickle);
                ended.incrementAndGet();
            });
        });
    }

    @Test
    void aResponseAboveTheLimitIsNotReadToItsEnd() {
        poll(request -> request.response().setChunked(true).write(TICK.repeat(100)));
    }

    @Test
    void anIncompleteResponseIsDroppedAndRequestedAgain() {
        poll(request -> request.response()
                .putHeader("content-length", "1000")
                .write(TICK)
                .onComplete(sent -> request.connection().close()));
    }
}
