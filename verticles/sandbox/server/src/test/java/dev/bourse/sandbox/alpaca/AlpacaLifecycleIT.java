package dev.bourse.sandbox.alpaca;

import static dev.bourse.sandbox.alpaca.AlpacaCaller.each;
import static dev.bourse.sandbox.alpaca.AlpacaCaller.fields;
import static dev.bourse.sandbox.alpaca.AlpacaMarket.next;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.sandbox.fault.FaultScript;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that stay pending at the broker. Each fault lasts until the test delivers them. */
class AlpacaLifecycleIT {
    @RegisterExtension
    static final AlpacaMarket MARKET = new AlpacaMarket();

    private static final String BID = "'side':'buy','qty':10,'type':'limit','limit_price':99";
    private static final String BRACKET =
            BID + ",'order_class':'bracket','take_profit':{'limit_price':110},'stop_loss':{'stop_price':90}";

    private final AlpacaCaller alice = MARKET.alice();

    @Test
    void aRunningMarketAnswersBeforeAReplaceOrACancelTakesEffect() {
        JsonObject bid = MARKET.order(BID).json();
        AlpacaCaller.Socket updates = MARKET.updates();
        MARKET.drive("resume", "{}");

        JsonObject replacement = reprice(bid).json();
        assertThat(next(updates, 3, "limit_price")).containsExactly("pending_replace 99", "replaced 99", "new 99.5");
        assertThat(fields(MARKET.present(bid), "replaced_by")).isEqualTo(replacement.getString("id"));
        cancel(replacement);
        assertThat(next(updates, 2, "limit_price")).containsExactly("pending_cancel 99.5", "canceled 99.5");
        saveAndRestore();
        assertThat(fields(MARKET.present(replacement), "status")).isEqualTo("canceled");
        MARKET.drive("pause", "{}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopHoldsItsSharesWhileItsCancelIsPending(boolean all) {
        MARKET.fill("buy", "10", "100");
        JsonObject stop = MARKET.order("'side':'sell','qty':10,'type':'stop','stop_price':90")
                .json();
        inject("'fault':'slow-cancel'");

        assertThat((all ? alice.send("DELETE", "/v2/orders", "") : cancel(stop)).status())
                .isEqualTo(all ? 207 : 204);

        assertThat(statuses()).containsExactly("filled", "pending_cancel");
        assertThat(MARKET.order("'side':'sell','qty':10").error()).contains("insufficient qty available");
        assertThat(alice.send("DELETE", "/v2/positions/ACME", "").status()).isEqualTo(403);
        assertThat(cancel(stop).error()).isEqualTo("422 42210000 order pending cancel");
        deliver();
        MARKET.fill("sell", "10", "100");
        assertThat(statuses()).containsExactly("filled", "canceled", "filled");
    }

    @Test
    void aFillBeatsThePendingCancelOfABracketWhoseLegsStay() {
        JsonObject entry = MARKET.order(BRACKET).json();
        inject("'fault':'slow-cancel','percent':100");
        cancel(entry);
        AlpacaCaller.Socket updates = MARKET.updates();

        deliver();

        assertThat(next(updates, 3, "side")).containsExactly("fill buy", "new sell", "order_cancel_rejected buy");
        assertThat(statuses()).containsExactly("filled", "new", "held");
    }

    @Test
    void aFillBeatsAPendingReplaceWhichHoldsTheLargerAmount() {
        JsonObject bid = MARKET.order(BID).json();
        BigDecimal before = buyingPower();
        inject("'fault':'slow-replace'");
        JsonObject replacement = reprice(bid).json();
        assertThat(statuses()).containsExactly("pending_replace", "pending_new");
        assertThat(before.subtract(buyingPower())).isEqualByComparingTo("5");
        assertThat(cancel(bid).error()).endsWith("order pending replacement");
        assertThat(reprice(replacement).error()).endsWith("cannot replace order in pending_new status");
        AlpacaCaller.Socket updates = MARKET.updates();

        MARKET.bob("sell", "10", "99");
        deliver();

        assertThat(next(updates, 3, "limit_price"))
                .containsExactly("fill 99", "rejected 99.5", "order_replace_rejected 99");
    }

    @Test
    void aPendingOrderHoldsBuyingPowerAndKeepsItsIds() {
        MARKET.bob("sell", "10", "99");
        BigDecimal before = buyingPower();
        inject("'fault':'slow-acceptance'");
        assertThat(MARKET.order(BID.replace("10", "1000")).error()).endsWith("insufficient buying power");
        JsonObject entry = MARKET.order(BRACKET + ",'client_order_id':'mine'").json();
        assertThat(statuses()).containsExactly("pending_new", "held", "held");
        assertThat(before.subtract(buyingPower())).isEqualByComparingTo("990");
        assertThat(MARKET.order(BID + ",'client_order_id':'mine'").error()).endsWith("must be unique");

        deliver();

        assertThat(statuses()).containsExactly("filled", "new", "held");
        assertThat(fields(MARKET.present(entry), "client_order_id")).isEqualTo("mine");
        saveAndRestore();
        assertThat(cancel(entry.getJsonArray("legs").getJsonObject(0)).status()).isEqualTo(204);
    }

    @Test
    void anOrderThatIsCancelledInTransitNeverTrades() {
        MARKET.bob("sell", "10", "99");
        inject("'fault':'slow-acceptance'");

        cancel(MARKET.order(BID).json());
        deliver();

        assertThat(statuses()).containsExactly("canceled");
        assertThat(alice.get("/v2/positions").list()).isEmpty();
    }

    @Test
    void aLateRejectionEndsANewOrderButLeavesTheOriginalOfAReplace() {
        inject("'fault':'late-rejection'");
        JsonObject entry = MARKET.order(BRACKET).json();
        inject("'fault':'late-rejection','on':'replace'");
        reprice(MARKET.order(BID).json()).json();

        deliver();

        assertThat(statuses()).containsExactly("rejected", "canceled", "canceled", "new", "rejected");
        assertThat(MARKET.present(entry).getString("failed_at")).isNotNull();
    }

    private static void inject(String fields) {
        JsonArray script = new JsonArray(("[{'duration':'1h'," + fields + "}]").replace('\'', '"'));
        MARKET.sandbox()
                .front()
                .inject("alice", FaultScript.read(script.getList()))
                .await();
    }

    private static void deliver() {
        assertThat(MARKET.sandbox().front().finalTranscript("alice").await().fired())
                .isNotEmpty();
    }

    private static void saveAndRestore() {
        MARKET.drive("save", "{'name':'pending'}");
        MARKET.drive("restore", "{'name':'pending'}");
    }

    private List<String> statuses() {
        return each(alice.get("/v2/orders?status=all&direction=asc").list(), "status");
    }

    private BigDecimal buyingPower() {
        return new BigDecimal(alice.get("/v2/account").json().getString("buying_power"));
    }

    private AlpacaCaller.Answer reprice(JsonObject order) {
        return alice.send("PATCH", "/v2/orders/" + order.getString("id"), "{'limit_price':99.5}");
    }

    private AlpacaCaller.Answer cancel(JsonObject order) {
        return alice.send("DELETE", "/v2/orders/" + order.getString("id"), "");
    }
}
