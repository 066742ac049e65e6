package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.client.BinaryClient;
import dev.bourse.client.protocol.Flag;
import dev.bourse.client.protocol.OrderType;
import dev.bourse.client.protocol.Side;
import dev.bourse.client.protocol.Sides;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What {@code docs/concepts/orders.md} describes, over the binary gateway. */
class BinaryOptionsIT extends BinaryVenue {

    @Test
    void contingentOrdersAndAmountsAreInTicksAndQuoteUnits() throws Exception {
        BinaryMember member = subscribed(BinaryClient.NEW_EVENTS);
        place(
                member,
                order -> buy(order, "a").price(1_000).takeProfitPrice(1_100).stopLossPrice(900));
        sellOneShareAt50();
        place(
                member,
                order -> buy(order, "b")
                        .orderType(OrderType.OCO)
                        .stopPrice(1_040)
                        .stopLimitPrice(1_050));
        place(
                member,
                order -> buy(order, "c")
                        .orderType(OrderType.STOP_LIMIT)
                        .price(1_030)
                        .trailingDistance(20));
        place(member, order -> buy(order, "d").quantity(0).amount(100_000));
        member.client.cancelAll(orders -> {});

        assertThat(member.events(10))
                .startsWith(
                        "a accepted 10 at 1000",
                        "a MAKER of 10, fee 50",
                        " accepted 10 at 1100, stop 900",
                        "b accepted 10 at 990, stop 1040",
                        "c accepted 10 at 1030, stop 1020",
                        "d accepted 20 at 990");
    }

    @Test
    void anExitSaysWhileItIsSuspended() throws Exception {
        BinaryMember member = subscribed(BinaryClient.NEW_EVENTS);
        place(member, order -> buy(order, "a").side(Side.SELL).price(1_050).reduceOnly(Flag.YES));
        place(member, order -> buy(order, "b").side(Side.SELL).price(1_040).quantity(10_000));
        place(member, order -> buy(order, "c").side(Side.SELL).price(1_060).reduceOnly(Flag.YES));
        member.client.cancel(order -> order.clientOrderId("b"));

        assertThat(member.events(7))
                .containsExactly(
                        "a accepted 10 at 1050",
                        "a replaced 10 at 1050, suspended",
                        "b accepted 10000 at 1040",
                        "c accepted 10 at 1060, suspended",
                        "b cancelled 10000, requested",
                        "a replaced 10 at 1050",
                        "c replaced 10 at 1060");
        expect(200, gateway.call("DELETE", "/v1/orders/all", token, null));
    }

    @Test
    void aReplaceChangesATrailAndAMassCancelObeysItsSide() throws Exception {
        BinaryMember member = subscribed(BinaryClient.NEW_EVENTS);
        place(member, order -> buy(order, "a").price(1_000));
        sellOneShareAt50();
        place(
                member,
                order -> buy(order, "c")
                        .orderType(OrderType.STOP_LIMIT)
                        .price(1_030)
                        .trailingDistance(20));
        member.events(3);

        member.client.cancelAll(orders -> orders.side(Sides.SELL));
        member.client.replace(order -> order.clientOrderId("c").trailingDistance(10));

        assertThat(member.events(1))
                .singleElement()
                .asString()
                .startsWith("c replaced")
                .contains("1020");
    }

    @Test
    void aMemberLearnsOfACorrectedAndACancelledTrade() throws Exception {
        BinaryMember member = subscribed(BinaryClient.NEW_EVENTS);
        sellOneShareAt50();
        place(member, order -> buy(order, "a").price(1_000));
        member.events(2);
        String trade = "/v1/trades/" + execution().getString("id");

        post(trade + "/correction", JsonObject.of("quantity", "0.4", "reason", "too many"));
        assertThat(execution().getMap()).containsEntry("quantity", "0.4").containsEntry("value", "20.000");
        assertThat(execution()
                        .getJsonObject("amendment")
                        .getJsonObject("matched")
                        .getString("quantity"))
                .isEqualTo("1.0");
        assertThat(gateway.call("POST", trade + "/cancellation", operator, JsonObject.of("reason", "none"))
                        .code())
                .isEqualTo("trade-revised");
        post(trade + "/cancellation", JsonObject.of("reason", "none", "revision", 1));

        assertThat(member.events(2))
                .containsExactly(
                        "a amended 10 at 1000 to 4 at 1000, fee 40, too many",
                        "a amended 4 at 1000 to 0 at 0, fee 0, none");
        assertThat(gateway.call("GET", "/v1/events", token, null).json().getJsonArray("events").stream()
                        .map(event -> ((JsonObject) event).getString("event")))
                .endsWith("trade-corrected", "trade-cancelled");
        assertThat(execution().getString("quantity")).isEqualTo("0.0");
    }

    private JsonObject execution() {
        return gateway.call("GET", "/v1/execution", token, null)
                .json()
                .getJsonArray("executions")
                .getJsonObject(0);
    }

    @Test
    void aDryRunHasTheCostOrTheReasonForARejection() throws Exception {
        BinaryMember member = loggedOn(logon -> {});
        sellOneShareAt50();

        assertThat(place(
                        member,
                        order -> buy(order, "a").price(1_000).quantity(30).dryRun(Flag.YES)))
                .isEqualTo("of 30, 10 for 50000 and 100, 20 open");
        assertThat(place(member, order -> buy(order, "a").quantity(1_000_000).dryRun(Flag.YES)))
                .contains("insufficient-funds");
        assertThat(place(member, order -> buy(order, "a").dryRun(Flag.NULL_VAL)))
                .isEqualTo("400 invalid-field dryRun");
        assertThat(place(member, order -> buy(order, "a").price(1_000))).isEqualTo("confirmed");
    }

    @Test
    void eachRequestOfABatchHasItsAnswer() throws Exception {
        BinaryMember member = subscribed(BinaryClient.NEW_EVENTS);
        place(member, order -> buy(order, "a"));

        member.client.batch(5);
        member.client.replace(change -> change.clientOrderId("a").price(980));
        member.client.place(order -> buy(order, "b").dryRun(Flag.YES));
        member.client.place(order -> buy(order, "c").quantity(1_000_000));
        member.client.place(order -> buy(order, "d"));
        member.client.cancel(order -> order.clientOrderId("d"));

        assertThat(member.answers(6))
                .containsExactly(
                        "confirmed",
                        "400 invalid-field dryRun",
                        "422 insufficient-funds",
                        "confirmed",
                        "confirmed",
                        "confirmed");
        assertThat(member.events(4))
                .endsWith("a replaced 10 at 980", "d accepted 10 at 990", "d cancelled 10, requested");
    }

    @Test
    void aWrongBatchExecutesNothing() throws Exception {
        BinaryMember member = loggedOn(logon -> {});
        BinaryMember tooMany = loggedOn(logon -> {});

        member.client.batch(2);
        member.client.place(order -> buy(order, "a"));
        member.client.place(order -> buy(order, "b").price(-1));
        assertThat(member.answers(3)).allMatch(answer -> answer.startsWith("400 invalid-field"));
        member.client.batch(2);
        member.client.place(order -> buy(order, "a"));
        member.client.cancelAll(orders -> {});
        tooMany.client.batch(21);

        assertThat(member.end()).startsWith("MALFORMED: templateId must be from 3 to 5 in a batch, but is 6");
        assertThat(tooMany.end()).startsWith("MALFORMED: requests must be from 1 to 20, but is 21");
        assertThat(place(loggedOn(logon -> {}), order -> buy(order, "a"))).isEqualTo("confirmed");
    }

    @Test
    void wrongRequestsOfABatchCountForTheRateLimit() throws Exception {
        BinaryMember member = loggedOn(logon -> {});
        List<String> answers = List.of();

        for (int batches = 0; batches <= BURST / 20; batches++) {
            member.client.batch(20);
            for (int request = 0; request < 20; request++) {
                member.client.place(order -> order.symbol("NONE"));
            }
            answers = member.answers(21);
        }

        assertThat(answers).containsOnly("429 too-many-requests");
    }

    @Test
    void theDeadMansSwitchCancelsTheOrders() throws Exception {
        BinaryMember member = subscribed(BinaryClient.NEW_EVENTS);
        place(member, order -> buy(order, "a"));
        member.client.cancelAfter(timer -> timer.seconds(1));
        assertThat(member.answer()).isEqualTo("confirmed");

        gateway.nowNanos.addAndGet(TimeUnit.SECONDS.toNanos(2));
        member.client.cancelAfter(timer -> {});

        assertThat(member.answer()).isEqualTo("confirmed");
        assertThat(member.events(2).getLast()).startsWith("a cancelled 10");
    }
}
