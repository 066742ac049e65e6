package dev.bourse.sandbox.alpaca;

import static dev.bourse.sandbox.alpaca.AlpacaCaller.each;
import static dev.bourse.sandbox.alpaca.AlpacaCaller.fields;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.TranscriptEntry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The stock market's own days as faults, in the usual market, which has no nights otherwise. */
class StockDaysIT {

    private static final String BUY = "{'symbol':'AAPL','side':'buy','qty':'10','type':'market',";

    private static Sandbox sandbox;
    private static AlpacaCaller alice;

    @BeforeAll
    static void start() {
        sandbox = Sandbox.start(SandboxOptions.DEFAULTS.withPaused(true)).await();
        alice = AlpacaCaller.of(sandbox, 0);
    }

    @AfterAll
    static void stop() {
        sandbox.stop().await();
    }

    @Test
    void anOrderAfterAnEarlyCloseWaitsForTheNextOpen() {
        closeAfter("early-close", BUY + "'time_in_force':'day'}");

        assertThat(clock().getString("timestamp")).startsWith("2025-07-03T13:10");
        String queued = alice.send("POST", "/v2/orders", BUY + "'time_in_force':'day'}")
                .json()
                .getString("id");
        assertThat(alice.get("/v2/orders/" + queued).json().getString("status")).isEqualTo("accepted");

        open();
        assertThat(fields(alice.get("/v2/orders/" + queued).json(), "status filled_qty"))
                .isEqualTo("filled 10");
    }

    @Test
    void aStopLossIsFilledFarBelowItsPriceAfterAGap() {
        closeAfter("opening-gap", bracket());

        open();

        assertThat(alice.get("/v2/positions").list()).isEmpty();
        JsonObject sale = alice.get("/v2/account/activities/FILL").list().getFirst();
        assertThat(new BigDecimal(sale.getString("price"))).isLessThan(BigDecimal.valueOf(215));
    }

    @Test
    void aSplitOvernightRestatesThePositionAndItsOrders() {
        closeAfter("overnight-split", bracket());

        open();

        assertThat(each(alice.get("/v2/positions").list(), "qty")).containsExactly("20");
        assertThat(each(alice.get("/v2/orders").list(), "qty limit_price")).containsExactly("20 150");
    }

    @Test
    void aShortPositionPaysADividend() {
        closeAfter("dividend", BUY.replace("buy", "sell") + "'time_in_force':'day'}");

        open();

        JsonObject paid = alice.get("/v2/account/activities/DIV").list().getFirst();
        assertThat(new BigDecimal(paid.getString("net_amount")))
                .isBetween(BigDecimal.valueOf(-47), BigDecimal.valueOf(-45));
    }

    @Test
    void aFillCrossesTheCancelOfALegAndAPersonCoversAShortPosition() {
        sandbox.reset(1).await();
        script("{'fault':'fill-crosses-cancel'},{'fault':'manual-trade','nth':2}");
        alice.send("POST", "/v2/orders", bracket().replace("300", "231")).json();
        String leg = alice.get("/v2/orders").list().getFirst().getString("id");

        assertThat(alice.send("DELETE", "/v2/orders/" + leg, "").error()).contains("422", "filled");
        alice.send("POST", "/v2/orders", BUY.replace("buy", "sell") + "'time_in_force':'day'}")
                .json();

        assertThat(alice.get("/v2/positions").list()).isEmpty();
    }

    /** It waits until the gateway has given the first request up. */
    @Tag("long")
    @Test
    void anOrderThatIsRepeatedWhileTheExchangeStandsStillIsPlacedOnce() {
        sandbox.reset(1).await();
        alice.get("/v2/assets/AAPL").json();
        CompletableFuture<Boolean> goOn = new CompletableFuture<>();
        var _ = sandbox.market().call(_ -> goOn.join());
        String order = BUY + "'time_in_force':'day','client_order_id':'once'}";
        assertThat(alice.send("POST", "/v2/orders", order).status()).isEqualTo(504);

        CompletableFuture<?> again = CompletableFuture.supplyAsync(() -> alice.send("POST", "/v2/orders", order));
        await().until(() -> sandbox.front().transcript("alice").await().entries().stream()
                        .filter(TranscriptEntry.Requested.class::isInstance)
                        .count()
                == 3);
        goOn.complete(true);
        again.join();

        assertThat(each(alice.get("/v2/positions").list(), "qty")).containsExactly("10");
    }

    private static String bracket() {
        return BUY + "'time_in_force':'gtc','order_class':'bracket',"
                + "'take_profit':{'limit_price':'300'},'stop_loss':{'stop_price':'220'}}";
    }

    /** The market stays closed until {@link #open}. */
    private static void closeAfter(String fault, String order) {
        String item = "{'fault':'" + fault + "','duration':'1h'}";
        sandbox.resetWithSharedClock(1, 1, read(item).faults(), /* ofBroker= */ true)
                .await();
        script(item);
        alice.send("POST", "/v2/orders", order).json();
        await().until(() -> !sandbox.front().transcript("alice").await().fired().isEmpty());
        assertThat(clock().getBoolean("is_open")).isFalse();
    }

    private static void open() {
        script("");
        // The market takes its calls in turn, so this one ends after the jump.
        sandbox.market().call(_ -> true).await();
        assertThat(clock().getBoolean("is_open")).isTrue();
    }

    private static JsonObject clock() {
        return alice.get("/v2/clock").json();
    }

    private static void script(String items) {
        sandbox.front().inject("alice", read(items)).await();
    }

    private static FaultScript read(String items) {
        return FaultScript.read(new JsonArray("[" + items.replace('\'', '"') + "]").getList());
    }
}
