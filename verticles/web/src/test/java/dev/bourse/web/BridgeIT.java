package dev.bourse.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.web.WebOptions.Timeouts;
import dev.bourse.web.proxy.Upstreams;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The bridge with real sockets: what each browser receives, which messages are rejected, and how slow browsers are
 * handled.
 */
@ExtendWith(VertxExtension.class)
class BridgeIT {
    private FakeCluster cluster;
    private final WebGroup web = new WebGroup(Upstreams.NONE, Timeouts.DEFAULT.withQuery(Duration.ofSeconds(20)));
    private Vertx vertx;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        this.vertx = vertx;
        cluster = new FakeCluster(vertx, 5_000);
        web.deploy(cluster.node(), Settings.of(Map.of("web.port", "0"))).await(20, TimeUnit.SECONDS);
        // Otherwise states that the owners send at the start could arrive between those of a test.
        await().until(() -> cluster.health().readiness().values().stream().allMatch(Health.Status::up));
    }

    @AfterEach
    void stop() throws Exception {
        web.stop().await(20, TimeUnit.SECONDS);
    }

    @Test
    void aBrowserReceivesItsRowsAndThenTheirChanges() throws Exception {
        Browser browser = Browser.raw(vertx, web.port()).showing(10, 2);
        assertThat(browser.reply("view").getJsonObject("body")).isEqualTo(new JsonObject().put("ok", true));
        JsonArray window = nextWindow(browser).getJsonArray("instruments");
        assertThat(window.encode()).isEqualTo("[[10,\"S00010\",2,0],[11,\"S00011\",2,0]]");
        cluster.publish(11, 7, 12_345);
        JsonObject frame = browser.frame(body -> body.encode().contains("12345"));
        assertThat(frame.getJsonArray("rows").encode())
                .as("the tick begins a new day, so row 10 loses its previous close")
                .matches("\\[\\[10,.*,null],\\[11,.*");
        // A frame is counted after it was sent, so the first one is counted before the second one arrives.
        cluster.publish(11, 8, 12_346);
        frame = browser.frame(body -> body.encode().contains("12346"));
        assertThat(frame.getJsonArray("rows").getJsonArray(0).getInteger(0)).isEqualTo(11);
        assertThat(cluster.count("hop web.frame")).isPositive();
    }

    @Test
    void framesAlsoArriveInTheFramingOfSockJs() throws Exception {
        Browser browser = Browser.sockJs(vertx, web.port()).showing(0, 1);
        assertThat(browser.frame(frame -> frame.containsKey("rows")).getJsonArray("rows"))
                .hasSize(1);
    }

    @Test
    void trafficDependsOnTheVisibleRowsOnly() throws Exception {
        Browser ten = Browser.raw(vertx, web.port()).showing(0, 10);
        Browser hundred = Browser.raw(vertx, web.port()).showing(0, 100);
        ten.frame(frame -> frame.containsKey("rows"));
        hundred.frame(frame -> frame.containsKey("rows"));
        long tenBefore = ten.bytes.get();
        long hundredBefore = hundred.bytes.get();
        for (int round = 2; round <= 6; round++) {
            for (int id = 0; id < 5_000; id++) {
                cluster.publish(id, round, 10_000 + round);
            }
            long last = 10_000L + round;
            ten.frame(frame -> frame.encode().contains("," + last + ","));
            hundred.frame(
                    frame -> frame.encode().contains("[99,") && frame.encode().contains("," + last + ","));
        }
        long tenBytes = ten.bytes.get() - tenBefore;
        long hundredBytes = hundred.bytes.get() - hundredBefore;
        assertThat(tenBytes).as("10 of 5,000 changing rows, 5 times").isLessThan(5 * 10 * 150 + 20 * 200);
        assertThat(hundredBytes).as("100 rows").isBetween(4 * tenBytes, 12 * tenBytes);
        Browser none = Browser.raw(vertx, web.port()).showing(0, 0);
        none.frame(frame -> true);
        long noneBefore = none.bytes.get();
        for (int id = 0; id < 5_000; id++) {
            cluster.publish(id, 7, 10_007);
        }
        ten.frame(frame -> frame.encode().contains(",10007,"));
        assertThat(none.bytes.get() - noneBefore)
                .as("no row visible: heartbeats only")
                .isLessThan(1_000);
    }

    @Test
    void aSignalReachesTheBrowserWithItsRow() throws Exception {
        Browser browser = Browser.raw(vertx, web.port()).showing(0, 3);
        browser.frame(frame -> frame.containsKey("rows"));
        cluster.publish(StateBatches.signal(2, 9, "NEW_HIGH"));
        JsonObject frame = browser.frame(body -> body.containsKey("signals"));
        assertThat(frame.getJsonArray("signals").getJsonArray(0).getString(5)).isEqualTo("NEW_HIGH");
        assertThat(frame.getJsonArray("rows").getJsonArray(0).getString(4)).isEqualTo("NEW_HIGH");
    }

    @Test
    void aChartIsRequestedOnceForAllBrowsers() throws Exception {
        JsonObject view =
                JsonObject.of("charts", JsonArray.of(JsonObject.of("id", 1, "symbol", "S00001", "period", "5m")));
        for (int i = 0; i < 5; i++) {
            Browser browser = Browser.raw(vertx, web.port());
            browser.register();
            browser.request("view", view, null);
            assertThat(browser.frame(frame -> frame.containsKey("charts"))
                            .getJsonArray("charts")
                            .getJsonObject(0)
                            .getJsonArray("bars"))
                    .hasSize(300);
        }
        assertThat(cluster.queryCount("bars")).isEqualTo(1);
    }

    @Test
    void messagesThatThePageDoesNotNeedAreDenied() throws Exception {
        Browser browser = Browser.raw(vertx, web.port());
        List<String> attempts = List.of(
                "{\"type\":\"register\",\"address\":\"states.0\"}",
                "{\"type\":\"register\",\"address\":\"frames.x\"}",
                "{\"type\":\"send\",\"address\":\"states.0.query\",\"body\":{\"op\":\"latest\"}}",
                "{\"type\":\"publish\",\"address\":\"bourse.view\",\"body\":{}}",
                "{\"type\":\"unregister\",\"address\":\"frames.x\"}");
        for (String attempt : attempts) {
            browser.send(attempt);
            assertThat(browser.error().getString("body")).as(attempt).isEqualTo("access_denied");
        }
        browser.send("{\"type\":\"dance\",\"address\":\"bourse.view\"}");
        assertThat(browser.error().getString("body")).isEqualTo("invalid_type");
        browser.send("{\"type\":\"send\"}");
        assertThat(browser.error().getString("body")).isEqualTo("missing_address");
        browser.send("no json");
        assertThat(browser.error().getString("body")).isEqualTo("invalid_json");
        assertThat(cluster.count("web.denied")).isEqualTo(attempts.size() + 3);
    }

    @Test
    void aClientIdBelongsToTheSocketThatRegisteredIt() throws Exception {
        Browser owner = Browser.raw(vertx, web.port()).showing(0, 1);
        owner.frame(frame -> true);
        Browser other = Browser.raw(vertx, web.port());
        other.send("{\"type\":\"register\",\"address\":\"frames." + owner.id + "\"}");
        assertThat(other.error().getString("body")).isEqualTo("access_denied");
        other.register();
        other.request(owner.id, "acknowledge", new JsonObject().put("sequence", 1), "stolen");
        JsonObject refusal = other.reply("stolen");
        assertThat(refusal.getString("type")).isEqualTo("err");
        assertThat(refusal.getInteger("failureCode")).isEqualTo(403);
    }

    @Test
    void anInvalidViewIsRejectedWithTheFieldAndItsAllowedValues() throws Exception {
        Browser browser = Browser.raw(vertx, web.port());
        browser.register();
        JsonObject rows = JsonObject.of("id", 1, "sort", "symbol", "offset", 0, "limit", 201);
        browser.request("view", new JsonObject().put("windows", JsonArray.of(rows)), "a");
        assertThat(browser.reply("a").getString("message"))
                .isEqualTo("limit must be an integer from 0 to 200, but is '201'");
        browser.request(
                "view",
                new JsonObject()
                        .put("windows", JsonArray.of(rows.put("limit", 1).put("sort", "luck"))),
                "b");
        assertThat(browser.reply("b").getString("message"))
                .isEqualTo("sort must be one of symbol, last, change, volume, turnover, time, but is 'luck'");
        browser.request("jump", new JsonObject(), "c");
        JsonObject refusal = browser.reply("c");
        assertThat(refusal.getString("message")).isEqualTo("op must be one of view, acknowledge, but is 'jump'");
        assertThat(refusal.getInteger("failureCode")).isEqualTo(400);
        JsonObject chart = JsonObject.of("id", 1, "symbol", "S00001", "period", "often");
        browser.request("view", JsonObject.of("charts", JsonArray.of(chart, chart)), "d");
        assertThat(browser.reply("d").getString("message")).startsWith("charts.id must be unique, but '1'");
        browser.request("view", JsonObject.of("charts", JsonArray.of(chart)), null);
        assertThat(browser.frame(frame -> true).getJsonArray("charts").encode())
                .startsWith("[{\"id\":1,\"error\":\"period: ");
    }

    @Test
    void aBrowserThatNeitherReadsNorAcknowledgesGetsFifteenFramesAndDoesNotDelayOthers() throws Exception {
        Browser unresponsive = Browser.raw(vertx, web.port());
        unresponsive.neverAcknowledge();
        unresponsive.showing(0, 50);
        Browser good = Browser.raw(vertx, web.port()).showing(0, 50);
        unresponsive.frame(frame -> frame.containsKey("rows"));
        unresponsive.stopReading();
        good.frame(frame -> frame.containsKey("rows"));
        int round = 1;
        while (cluster.count("web.frames.held") < 3 && round < 200) {
            round++;
            for (int id = 0; id < 50; id++) {
                cluster.publish(id, round, 20_000 + round);
            }
            long last = 20_000L + round;
            assertThat(good.frame(frame -> frame.encode().contains("," + last + ","))
                            .getLong("skipped"))
                    .isZero();
        }
        assertThat(cluster.count("web.frames.held")).isPositive();
        unresponsive.resumeReading();
        unresponsive.frame(frame -> frame.getLong("sequence") == 15);
        unresponsive.request("acknowledge", new JsonObject().put("sequence", 15), null);
        JsonObject next = unresponsive.frame(frame -> true);
        assertThat(next.getLong("sequence")).isEqualTo(16);
        assertThat(next.getLong("skipped")).isPositive();
        assertThat(next.encode()).as("the newest values at once").contains("," + (20_000 + round) + ",");
    }

    @Test
    void aBrowserThatSendsTooMuchIsDisconnected() throws Exception {
        Browser noisy = Browser.raw(vertx, web.port());
        for (int i = 0; i < 200; i++) {
            noisy.send("{\"type\":\"ping\"}");
        }
        noisy.closed();
        Browser large = Browser.raw(vertx, web.port());
        large.send("x".repeat(40_000));
        large.closed();
    }

    @Test
    void aHundredBrowsersAreServedAtOnce() throws Exception {
        List<Browser> many = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            many.add(Browser.raw(vertx, web.port()).showing(i * 40, 40));
        }
        for (Browser browser : many) {
            browser.frame(frame -> frame.containsKey("rows"));
        }
        for (int id = 0; id < 5_000; id++) {
            cluster.publish(id, 2, 30_000);
        }
        for (Browser browser : many) {
            assertThat(browser.frame(frame -> frame.encode().contains(",30000,")))
                    .isNotNull();
        }
        many.forEach(Browser::close);
    }

    @Test
    void aRemovedInstrumentLeavesTheWindow() throws Exception {
        Browser browser = Browser.raw(vertx, web.port()).showing(0, 2);
        browser.frame(frame -> frame.containsKey("rows"));
        cluster.remove("S00000");
        JsonObject window = nextWindow(browser);
        assertThat(window.getInteger("total")).isEqualTo(4_999);
        assertThat(window.getJsonArray("instruments").encode()).isEqualTo("[[1,\"S00001\",2,0],[2,\"S00002\",2,0]]");
    }

    private static JsonObject nextWindow(Browser browser) throws InterruptedException {
        return browser.frame(frame -> frame.containsKey("windows"))
                .getJsonArray("windows")
                .getJsonObject(0);
    }
}
