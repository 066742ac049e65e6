package dev.bourse.sandbox.alpaca;

import static dev.bourse.sandbox.alpaca.AlpacaCaller.each;
import static dev.bourse.sandbox.alpaca.AlpacaCaller.fields;
import static dev.bourse.sandbox.alpaca.AlpacaMarket.next;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.sandbox.alpaca.AlpacaCaller.Answer;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The account through the days of a stock market. */
class AlpacaAccountIT {
    @RegisterExtension
    static final AlpacaMarket MARKET = new AlpacaMarket();

    private final AlpacaCaller alice = MARKET.alice();

    @Test
    void theClockAndTheCalendarKnowHolidaysAndEarlyCloses() {
        assertThat(fields(alice.get("/v2/clock").json(), "timestamp is_open next_close next_open"))
                .isEqualTo("2025-03-03T10:00:00-05:00 true 2025-03-03T16:00:00-05:00 2025-03-04T09:30:00-05:00");
        assertThat(each(
                        alice.get("/v2/calendar?start=2025-07-02&end=2025-07-07")
                                .list(),
                        "date open close settlement_date"))
                .containsExactly(
                        "2025-07-02 09:30 16:00 2025-07-03",
                        "2025-07-03 09:30 13:00 2025-07-07",
                        "2025-07-07 09:30 16:00 2025-07-08");
    }

    @Test
    void theClockFollowsAnOperatorWhoChangesTheDay() {
        override("'action':'extend','seconds':1800");
        assertThat(fields(alice.get("/v2/clock").json(), "next_close")).isEqualTo("2025-03-03T16:30:00-05:00");
        override("'action':'holiday','date':'2025-03-04'");
        override("'action':'close'");

        assertThat(fields(alice.get("/v2/clock").json(), "is_open next_open"))
                .isEqualTo("false 2025-03-05T09:30:00-05:00");
    }

    @Test
    void onlyInstrumentsInDollarsAreAssets() {
        List<JsonObject> assets =
                alice.get("/v2/assets?status=active&asset_class=us_equity").list();

        assertThat(each(assets, "symbol fractionable shortable")).containsExactly("ACME true true", "ROUND false true");
        assertThat(alice.get("/v2/assets/" + assets.getFirst().getString("id")).json())
                .isEqualTo(assets.getFirst());
        assertThat(alice.get("/v2/assets/BTC%2FUSD").error()).isEqualTo("404 40410000 asset not found for BTC/USD");
        assertThat(alice.get("/v2/options/contracts").error()).startsWith("404 40410000 endpoint not found");
        assertThat(MARKET.sandbox().unsupportedCalls()).anyMatch(line -> line.contains("GET /v2/options/contracts"));
    }

    @Test
    void theBuyingPowerIsExactlyWhatCanBeBought() {
        int shares = new BigDecimal(alice.get("/v2/account").json().getString("buying_power")).intValue() / 100;
        String bid = "'side':'buy','type':'limit','limit_price':100,'qty':";

        assertThat(MARKET.order(bid + (shares + 1)).error()).endsWith("insufficient buying power");
        MARKET.order(bid + shares).json();
        assertThat(fields(alice.get("/v2/account").json(), "buying_power cash")).isEqualTo("0 10000");
    }

    @Test
    void aDayOrderExpiresAndASplitReplacesTheOthers() {
        MARKET.fill("buy", "10", "100");
        MARKET.order("'side':'sell','qty':4,'type':'limit','limit_price':120").json();
        MARKET.order("'side':'sell','qty':6,'type':'stop','stop_price':90,'time_in_force':'gtc'")
                .json();
        action("'type':'split','newShares':2,'oldShares':1");
        AlpacaCaller.Socket updates = MARKET.updates();

        nextDay();

        assertThat(next(updates, 2, "type")).containsExactly("expired limit", "replaced stop");
        assertThat(each(alice.get("/v2/orders").list(), "qty stop_price")).containsExactly("12 45");
        assertThat(fields(alice.get("/v2/positions/ACME").json(), "qty avg_entry_price lastday_price"))
                .isEqualTo("20 50 50");
        assertThat(each(alice.get("/v2/account/activities/SPLIT?direction=asc").list(), "symbol qty"))
                .containsExactly("ACME -10", "ACME 20");
    }

    @Test
    void anOrderAfterTheCloseIsAcceptedAndBecomesNewAtTheNextOpen() {
        MARKET.drive("close", "{}");
        AlpacaCaller.Socket updates = MARKET.updates();

        JsonObject order = MARKET.order("'side':'buy','notional':1000").json();

        assertThat(fields(order, "status notional expires_at")).isEqualTo("accepted 1000 2025-03-04T21:00:00Z");
        assertThat(alice.send("PATCH", "/v2/orders/" + order.getString("id"), "{'qty':5}")
                        .error())
                .endsWith("in accepted status");
        assertThat(MARKET.order("'side':'buy','qty':1,'time_in_force':'ioc'").error())
                .endsWith("only accepted during market hours");
        assertThat(MARKET.order("'side':'buy','qty':1,'time_in_force':'cls'").status())
                .isEqualTo(403);
        MARKET.bob("sell", "10", "101");
        MARKET.drive("open", "{}");
        assertThat(next(updates, 3, "filled_qty")).containsExactly("accepted 0", "new 0", "fill 10");
    }

    @Test
    void aHaltTakesLimitOrdersButNoMarketOrders() {
        MARKET.order("'side':'buy','qty':1,'type':'limit','limit_price':90").json();
        MARKET.drive("halt", "{'symbol':'ACME'}");

        assertThat(MARKET.order("'side':'buy','qty':1").error()).contains("market order rejected due to trading halt");
        assertThat(MARKET.order("'side':'buy','qty':1,'type':'limit','limit_price':99")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aShortPositionPaysTheDividend() {
        MARKET.fill("sell", "10", "100");
        action("'type':'dividend','amount':'0.25'");

        nextDay();

        assertThat(each(alice.get("/v2/account/activities/DIV").list(), "symbol qty per_share_amount net_amount"))
                .containsExactly("ACME -10 0.25 -2.5");
    }

    @Test
    void theActivitiesAddUpToTheCashInPagesOfAnySize() {
        MARKET.fill("sell", "3", "100");
        MARKET.bob("ROUND", "sell", "100", "20");
        MARKET.order("'symbol':'ROUND','side':'buy','qty':100").json();

        List<JsonObject> all = alice.get("/v2/account/activities").list();

        assertThat(each(all, "activity_type side qty price net_amount"))
                .containsExactly(
                        "FEE null null null -2",
                        "FILL buy 100 20 null",
                        "FILL sell_short 3 100 null",
                        "CSD null null null 10000");
        assertThat(fields(alice.get("/v2/account").json(), "cash")).isEqualTo("8298");
        for (int at = 0; at < all.size(); at++) {
            assertThat(alice.get("/v2/account/activities?page_size=1&page_token="
                                    + all.get(at).getString("id"))
                            .list())
                    .isEqualTo(all.subList(at + 1, Math.min(at + 2, all.size())));
        }
    }

    @Test
    void theHistoryValuesEachDayAtItsCloseAlsoBeforeASplit() {
        MARKET.fill("buy", "10", "100");
        MARKET.drive("step", "{'duration':'1h'}");
        MARKET.trade("110");
        action("'type':'split','newShares':2,'oldShares':1");
        nextDay();
        MARKET.trade("66");
        MARKET.drive("balance", "{'trader':'alice','asset':'USD','amount':'14000'}");
        MARKET.drive("close", "{}");

        JsonObject days = alice.get("/v2/account/portfolio/history?period=2D&timeframe=1D")
                .json();
        JsonObject hours = alice.get("/v2/account/portfolio/history?period=1D&timeframe=1H")
                .json();

        assertThat(fields(days, "timestamp equity profit_loss"))
                .isEqualTo("[1741046400,1741132800] [10100.0,15320.0] [100.0,320.0]");
        assertThat(hours.getJsonArray("profit_loss").stream()).hasSize(7).containsOnly(220.0);
        assertThat(fields(alice.get("/v2/account").json(), "equity")).isEqualTo("15320");
    }

    @Test
    void sharesThatWereDepositedAreNoProfit() {
        MARKET.fill("buy", "1", "100");
        nextDay();
        MARKET.drive("balance", "{'trader':'alice','asset':'ACME','amount':'11'}");
        MARKET.drive("close", "{}");

        assertThat(fields(
                        alice.get("/v2/account/portfolio/history?period=2D&timeframe=1D")
                                .json(),
                        "equity profit_loss"))
                .isEqualTo("[10000.0,11000.0] [0.0,0.0]");
    }

    @Test
    void noMalformedRequestGetsStatus500() {
        String values = """
                null true -1 0 1 99 0.0000001 1e18 1e999 '1e-19' '99999999999999999999' '' 'x' [] {} 'gtc' 'cls'
                'oco' 'oto' 'stop' 'trailing_stop' {'stop_price':1e17} {'limit_price':0.0001}""";
        String names = """
                symbol qty notional type time_in_force limit_price stop_price trail_price trail_percent trail
                order_class take_profit stop_loss client_order_id extended_hours""";
        String queries = """
                orders?after= orders?limit= orders?before_order_id= calendar?start= calendar?end= assets/ orders/
                account/activities?date= account/activities?page_token= account/portfolio/history?period=
                account/portfolio/history?start= account/portfolio/history?end= positions/""";
        String texts = "0 x 9999A 9999D 0001-01-01 2261-12-31 9999-12-31 %00 -2000-01-01 " + new UUID(1, 1);
        Random random = new Random(Long.getLong("bourse.seed", 1));
        String id = MARKET.order("'side':'buy','qty':1,'type':'limit','limit_price':50")
                .json()
                .getString("id");
        Set<Integer> statuses = new TreeSet<>();

        for (int round = 0; round < 60; round++) {
            String field = "'" + pick(random, names) + "':" + pick(random, values);
            String order =
                    "{'symbol':'ACME','side':'buy','qty':1,'type':'limit','limit_price':50,'time_in_force':'day',"
                            + field + "}";
            String name = field.substring(0, field.indexOf(':') + 1);
            String query = "/v2/" + pick(random, queries) + pick(random, texts);
            for (Answer answer : List.of(
                    alice.send("POST", "/v2/orders", order.replaceFirst(name + "[^,}]*,", "")),
                    alice.send("PATCH", "/v2/orders/" + id, "{" + field + "}"),
                    alice.get(query))) {
                assertThat(answer.status())
                        .as("%s or %s: %s", field, query, answer.text())
                        .isLessThan(500);
                assertThat(answer.status() < 400 || answer.error().matches("(?s)\\d{3} \\d{8} .+"))
                        .as(answer.text())
                        .isTrue();
                statuses.add(answer.status());
            }
        }
        assertThat(statuses).contains(422);
    }

    private static String pick(Random random, String words) {
        String[] choices = words.split("\\s", -1);
        return choices[random.nextInt(choices.length)];
    }

    private static void override(String fields) {
        MARKET.own("operator", "POST", "/v1/calendar/override", "{" + fields + ",'reason':'a test'}")
                .json();
    }

    private static void action(String fields) {
        MARKET.own("operator", "POST", "/v1/corporateActions", "{'symbol':'ACME','exDate':'2025-03-04'," + fields + "}")
                .json();
    }

    private static void nextDay() {
        MARKET.drive("close", "{}");
        MARKET.drive("open", "{}");
    }
}
