package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.time.Polling;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The smoke tests, which run before each commit: the real {@code ./bourse run} script with PostgreSQL and Redis, a tick
 * that becomes a signal in Chromium, a filled order, and a restart. Anything beyond that belongs in another class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // start sets the fields before the first test
class SmokeIT {
    private static final List<String> STOCKS = List.of("AERO01", "AERO02");
    private static final int EXCHANGE_PORT = FreePorts.firstOf(NodePorts.OF_A_NODE);
    private static final String MARKET_BUY = "{'symbol':'AERO01','side':'buy','orderType':'market','quantity':'1'}";

    @TempDir
    static Path folder;

    private static StandaloneProcess market;
    private static MarketApi api;

    @BeforeAll
    static void start() throws IOException {
        market = StandaloneProcess.startByScript(
                folder,
                EXCHANGE_PORT,
                "--config="
                        + Command.ROOT
                                .resolve("webroot/test/browser/bourse.properties")
                                .toAbsolutePath(),
                "--participants.stocks=" + STOCKS.size(),
                "--gateway.access-lifetime=1h");
        api = new MarketApi(market.page());
        for (String stock : STOCKS) {
            await().pollInterval(Polling.SLOW)
                    .until(() -> !api.rows("marketdata/orderBook/L2?symbol=" + stock, "asks")
                            .isEmpty());
        }
    }

    @AfterAll
    static void stop() {
        market.stop();
    }

    @TestFactory
    @Order(1)
    Stream<DynamicTest> thePageWorksInChromium() throws Exception {
        BrowserSuite.compile();
        String password = folder.resolve(".bourse/gateway/operator-password").toString();
        Map<String, String> server = Map.of("BOURSE_SERVER", market.page(), "BOURSE_PASSWORD_FILE", password);
        return new BrowserSuite(SmokeIT.class, List.of("--with=@smoke"), server).run();
    }

    @Test
    @Order(2)
    void aFilledOrderAndTheSignalsSurviveARestartAndTradingContinues() throws IOException {
        MarketApi user = api.demoUser();
        buyOneShare(user, 1);
        List<JsonObject> trades = user.rows("reports/trades", "rows");
        LiveAnalysis analysis = new LiveAnalysis(api, STOCKS);
        analysis.awaitSignals();
        List<JsonObject> signals = analysis.signals();

        market.stop();
        start();

        MarketApi sameUser = new MarketApi(market.page(), user.token());
        await().pollInterval(Polling.SLOW).until(() -> sameUser.rows("reports/trades", "rows"), equalTo(trades));
        await().pollInterval(Polling.SLOW)
                .until(() -> new LiveAnalysis(api, STOCKS).signals().containsAll(signals));
        buyOneShare(sameUser, 2);
    }

    /** Returns when the position and the trade report in PostgreSQL both show that many shares. */
    private static void buyOneShare(MarketApi user, int sharesAfterwards) {
        JsonObject order = user.post("order", MARKET_BUY);

        assertThat(order.getString("status")).as(order.encode()).isEqualTo("filled");
        assertThat(user.rows("positions", "positions"))
                .extracting(position -> position.getString("quantity"))
                .containsExactly(String.valueOf(sharesAfterwards));
        await().pollInterval(Polling.SLOW)
                .until(() -> user.rows("reports/trades", "rows").size(), equalTo(sharesAfterwards));
    }
}
