package dev.bourse.sandbox.alpaca;

import static dev.bourse.sandbox.alpaca.AlpacaCaller.each;
import static dev.bourse.sandbox.alpaca.AlpacaCaller.fields;
import static dev.bourse.sandbox.alpaca.AlpacaCaller.objects;
import static dev.bourse.sandbox.alpaca.AlpacaMarket.next;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.alpaca.AlpacaDialect;
import dev.bourse.dialect.DialectServer;
import dev.bourse.dialect.VenueFacts;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.alpaca.AlpacaCaller.Answer;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AlpacaOrdersIT {
    @RegisterExtension
    static final AlpacaMarket MARKET = new AlpacaMarket();

    private static final String BID = "'side':'buy','qty':10,'type':'limit','limit_price':99";
    private static final String LEGS = ",'take_profit':{'limit_price':110},'stop_loss':{'stop_price':90}";
    private static final String BRACKET = BID + ",'order_class':'bracket'" + LEGS;
    private static final String SHORT_LEGS = ",'take_profit':{'limit_price':90},'stop_loss':{'stop_price':110}";

    private final AlpacaCaller alice = MARKET.alice();

    @Test
    void theAnswerToAMarketOrderIsFromBeforeItsFills() {
        MARKET.bob("sell", "4", "100");
        MARKET.bob("sell", "6", "101");
        AlpacaCaller.Socket updates = MARKET.updates();

        JsonObject answer =
                MARKET.order("'side':'buy','qty':10,'time_in_force':'gtc'").json();

        assertThat(fields(answer, "status filled_qty time_in_force position_intent"))
                .isEqualTo("pending_new 0 gtc buy_to_open");
        assertThat(fields(MARKET.present(answer), "status filled_qty filled_avg_price"))
                .isEqualTo("filled 10 100.6");
        assertThat(next(updates, 3, "status filled_qty"))
                .containsExactly("pending_new pending_new 0", "new new 0", "partial_fill partially_filled 4");
        assertThat(fields(new JsonObject(updates.next()).getJsonObject("data"), "event price qty position_qty"))
                .isEqualTo("fill 101 6 10");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'qty':null                                          | 422 40010001 qty or notional is required
            'qty':0                                             | 422 40010001 qty must be > 0
            'side':'up','qty':1                                 | 422 40010001 invalid side: it must be one of buy, sell
            'quantity':1                                        | 422 40010001 unknown or not supported here: quantity
            'limit_price':99                                    | 422 40010001 market orders require no stop or limit
            'type':'limit'                                      | 422 40010001 limit orders require a limit price
            'type':'limit','limit_price':99.123                 | 422 42210000 invalid limit_price 99.123. sub-penny
            'symbol':'SOLEUR'                                   | 422 42210000 asset "SOLEUR" not found
            'qty':0.5,'symbol':'ROUND'                          | 403 40310000 asset "ROUND" is not fractionable
            'qty':0.5,'time_in_force':'gtc'                     | 422 42210000 fractional orders must be DAY orders
            'side':'sell','qty':0.5                             | 422 42210000 fractional orders cannot be sold short
            'qty':0.009                                         | 403 40310000 cost basis must be >= minimal amount
            'notional':0.5                                      | 422 42210000 notional amount must be >= 1.00
            'extended_hours':true                               | 422 42210000 extended hours order must be DAY
            'time_in_force':'opg'                               | 403 40310000 opg orders must be submitted after 7:00pm
            'side':'sell','type':'stop','stop_price':100        | 422 42210000 stop price must be less than current
            'side':'sell','position_intent':'sell_to_close'     | 422 42210000 position intent mismatch
            'qty':5000,'type':'limit','limit_price':99          | 403 40310000 insufficient buying power
            'qty':2000000000                                    | 403 40310000 insufficient buying power
            'order_class':'bracket'                             | 422 40010001 bracket orders require take_profit
            'order_class':'oto','stop_loss':{'stop_price':100}  | 422 42210000 stop_loss.stop_price must be <=
            """)
    void anOrderThatAlpacaRefusesChangesNothing(String fields, String error) {
        String order = (fields.contains("side") ? "" : "'side':'buy',")
                + (fields.matches(".*(qty|notional).*") ? "" : "'qty':1,");

        assertThat(MARKET.order(order + fields).error()).startsWith(error);
        assertThat(alice.get("/v2/orders?status=all").list()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'side':'buy','type':'stop','stop_price':105                         | stop null 105 null
            'side':'buy','type':'stop_limit','stop_price':105,'limit_price':106 | stop_limit 106 105 null
            'side':'sell','type':'stop','stop_price':95,'time_in_force':'gtc'   | stop null 95 null
            'side':'buy','type':'trailing_stop','trail_price':2                 | trailing_stop null 102 100
            'side':'sell','type':'trailing_stop','trail_percent':10             | trailing_stop null 90 100
            'side':'buy','time_in_force':'cls'                                  | market null null null
            """)
    void eachTypeWaits(String fields, String expected) {
        JsonObject order = MARKET.present(MARKET.order("'qty':1," + fields).json());

        assertThat(fields(order, "status type limit_price stop_price hwm")).isEqualTo("new " + expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ioc", "fok"})
    void anImmediateOrderThatFindsNobodyIsAcceptedAndCanceled(String time) {
        JsonObject order = MARKET.order(BID + ",'time_in_force':'" + time + "'").json();

        assertThat(fields(MARKET.present(order), "status time_in_force")).isEqualTo("canceled " + time);
    }

    @Test
    void anAmountBuysAFraction() {
        MARKET.bob("sell", "10", "100");

        JsonObject order = MARKET.order("'side':'buy','notional':'250'").json();

        assertThat(fields(MARKET.present(order), "notional qty filled_qty")).isEqualTo("250 null 2.5");
    }

    @Test
    void noOrderTakesHeldSharesOrCrossesZero() {
        MARKET.fill("buy", "10", "100");
        assertThat(MARKET.order("'side':'sell','qty':11").error()).endsWith("(requested: 11, available: 10)");
        JsonObject offer = MARKET.order("'side':'sell','qty':7,'type':'limit','limit_price':120")
                .json();

        Answer refusal = alice.send("DELETE", "/v2/positions/ACME", "");

        assertThat(fields(new JsonObject(refusal.text()), "code available existing_qty held_for_orders related_orders"))
                .isEqualTo("40310000 3 10 7 [\"" + offer.getString("id") + "\"]");
        assertThat(fields(alice.get("/v2/positions/ACME").json(), "qty qty_available"))
                .isEqualTo("10 3");
    }

    @Test
    void aSaleWithoutSharesIsShortAndItsCoverDoesNotCrossZero() {
        MARKET.fill("sell", "10", "100");

        assertThat(fields(
                        alice.get("/v2/positions/ACME").json(),
                        "side qty qty_available avg_entry_price cost_basis market_value"))
                .isEqualTo("short -10 -10 100 -1000 -1000");
        assertThat(MARKET.order("'side':'buy','qty':11").error()).endsWith("(requested: 11, available: 10)");
        MARKET.bob("sell", "10", "99");
        assertThat(fields(
                        alice.send("DELETE", "/v2/positions/ACME?percentage=55", "")
                                .json(),
                        "qty position_intent"))
                .isEqualTo("5 buy_to_close");
        assertThat(each(alice.send("DELETE", "/v2/positions", "").list(), "symbol status"))
                .containsExactly("ACME 200");
        assertThat(alice.get("/v2/positions/ACME").error()).isEqualTo("404 40410000 position does not exist");
        assertThat(fields(alice.get("/v2/account").json(), "cash equity last_equity"))
                .isEqualTo("10010 10010 10000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'type':'market'                                  | 403
            'type':'stop','stop_price':50                    | 403
            'type':'limit','limit_price':99                  | 403
            'type':'limit','limit_price':99.01               | 200
            'type':'trailing_stop','trail_price':5           | 200
            'type':'limit','order_class':'oco','take_profit':{'limit_price':110},'stop_loss':{'stop_price':90} | 200
            """)
    void aSaleThatCouldMeetAnOwnBidIsAWashTrade(String fields, int status) {
        MARKET.fill("buy", "10", "100");
        MARKET.order(BID).json();

        Answer answer = MARKET.order("'side':'sell','qty':1," + fields);

        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        assertThat(answer.text().contains("potential wash trade detected")).isEqualTo(status == 403);
    }

    @Test
    void aMarketOrderForAnAuctionDoesNotCancelTheLegsOfABracket() {
        MARKET.order(BRACKET).json();
        MARKET.bob("sell", "10", "99");

        assertThat(MARKET.order("'side':'buy','qty':1,'time_in_force':'cls'").text())
                .contains("potential wash trade detected", "in the same auction");
        assertThat(MARKET.order(BID + ",'time_in_force':'cls'").status()).isEqualTo(200);
    }

    @Test
    void aShortSaleIsRefusedWhileABuyWouldOpenAPosition() {
        MARKET.order(BID).json();

        assertThat(MARKET.order("'side':'sell','qty':1,'type':'limit','limit_price':101")
                        .error())
                .isEqualTo("403 40310000 cannot open a short sell while a long buy order is open");
    }

    @Test
    void aClientOrderIdIsUsedOnceHoweverLongItIs() {
        for (String id : List.of("short", "l\u00f6ng-" + "x".repeat(100))) {
            MARKET.bob("sell", "1", "100");
            String order = "'side':'buy','qty':1,'client_order_id':'" + id + "'";
            JsonObject first = MARKET.order(order).json();

            assertThat(MARKET.order(order).error()).isEqualTo("422 40010001 client_order_id must be unique");
            String path =
                    "/v2/orders:by_client_order_id?client_order_id=" + URLEncoder.encode(id, StandardCharsets.UTF_8);
            assertThat(fields(alice.get(path).json(), "id client_order_id"))
                    .isEqualTo(first.getString("id") + " " + id);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "all"})
    void aBracketIsOnOnlyOnePageOfANestedList(String status) {
        String bracket = MARKET.order(BRACKET).json().getString("id");
        String bid = MARKET.order(BID).json().getString("id");
        MARKET.bob("sell", "10", "99");
        String list = "/v2/orders?nested=true&status=" + status;
        patch(
                        objects(alice.get("/v2/orders/" + bracket).json().getJsonArray("legs"))
                                .getFirst(),
                        "'limit_price':111")
                .json();

        assertThat(each(alice.get(list).list(), "id")).containsExactly(bid, bracket);
        assertThat(each(alice.get(list + "&after_order_id=" + bracket).list(), "id"))
                .containsExactly(bid);
        assertThat(each(alice.get(list + "&before_order_id=" + bid).list(), "id"))
                .containsExactly(bracket);
    }

    @Test
    void aReplaceGivesANewOrderAndEndsTheOldOne() {
        JsonObject old = MARKET.order(BID).json();
        MARKET.bob("sell", "4", "99");
        AlpacaCaller.Socket updates = MARKET.updates();

        JsonObject next = patch(old, "'limit_price':98,'qty':12,'client_order_id':'second'")
                .json();

        assertThat(fields(next, "replaces qty filled_qty limit_price client_order_id"))
                .isEqualTo(old.getString("id") + " 12 4 98 second");
        assertThat(next(updates, 1, "id replaced_by"))
                .containsExactly("replaced " + fields(old, "id") + " " + fields(next, "id"));
        assertThat(patch(old, "'qty':20").error()).endsWith("order already replaced");
        assertThat(cancel(old).error()).isEqualTo("422 42210000 order is already in \"replaced\" state");
        assertThat(patch(next, "'limit_price':'98.00'").error()).endsWith("order parameters are not changed");
        assertThat(patch(next, "'qty':4").error()).endsWith("qty must be > filled_qty");
        assertThat(List.of(cancel(next).status(), cancel(next).status())).containsExactly(204, 204);
        assertThat(each(alice.get("/v2/orders?status=closed&direction=asc").list(), "status"))
                .containsExactly("replaced", "canceled");
    }

    @Test
    void stopsAndTrailsCanBeReplaced() {
        JsonObject stop = MARKET.order("'side':'buy','qty':1,'type':'stop','stop_price':101")
                .json();
        JsonObject trail = MARKET.order("'side':'buy','qty':1,'type':'trailing_stop','trail_percent':5")
                .json();

        assertThat(fields(patch(stop, "'stop_price':120").json(), "type stop_price"))
                .isEqualTo("stop 120");
        assertThat(fields(patch(trail, "'trail':10").json(), "trail_percent stop_price"))
                .isEqualTo("10 110");
    }

    @Test
    void theLegsOfABracketKeepTheirIdsFromTheAnswerToTheStop() {
        JsonObject entry = MARKET.order(BRACKET).json();
        List<JsonObject> legs = objects(entry.getJsonArray("legs"));
        assertThat(each(legs, "type side qty status")).containsExactly("limit sell 10 held", "stop sell 10 held");
        assertThat(each(alice.get("/v2/orders").list(), "id")).containsExactly(entry.getString("id"));
        AlpacaCaller.Socket updates = MARKET.updates();

        MARKET.bob("sell", "10", "99");
        assertThat(each(alice.get("/v2/orders").list(), "id"))
                .containsExactly(legs.getFirst().getString("id"));
        assertThat(each(alice.get("/v2/orders?nested=true").list(), "id")).containsExactly(entry.getString("id"));
        assertThat(MARKET.order("'side':'sell','qty':1").error()).endsWith("(requested: 1, available: 0)");
        MARKET.bob("buy", "10", "88");
        MARKET.trade("89");

        assertThat(next(updates, 5, "side type"))
                .containsExactly(
                        "fill buy limit", "new sell limit", "canceled sell limit", "new sell stop", "fill sell stop");
        assertThat(fields(MARKET.present(legs.getLast()), "status filled_avg_price"))
                .isEqualTo("filled 88");
    }

    @Test
    void theLegsOfAMarketOrderThatFindsTooFewSharesProtectThoseThatItHas() {
        MARKET.bob("sell", "4", "100");
        JsonObject entry = MARKET.order("'side':'buy','qty':10,'order_class':'bracket'" + LEGS)
                .json();

        assertThat(objects(entry.getJsonArray("legs")))
                .extracting(leg -> fields(MARKET.present(leg), "status qty"))
                .containsExactly("new 4", "held 4");
        assertThat(fields(MARKET.present(entry), "status filled_qty")).isEqualTo("canceled 4");
    }

    @Test
    void theTakeProfitOfAShortSaleCancelsItsStop() {
        MARKET.bob("buy", "10", "100");
        JsonObject entry = MARKET.order("'side':'sell','qty':10,'order_class':'bracket'" + SHORT_LEGS)
                .json();

        MARKET.bob("sell", "10", "90");

        assertThat(each(objects(MARKET.present(entry).getJsonArray("legs")), "position_intent status"))
                .containsExactly("buy_to_close filled", "buy_to_close canceled");
    }

    @Test
    void aLegCanBeReplacedBeforeAndAfterTheEntryHasTraded() {
        JsonObject entry = MARKET.order(BRACKET).json();
        List<JsonObject> legs = objects(entry.getJsonArray("legs"));

        JsonObject stop = patch(legs.getLast(), "'stop_price':92").json();
        MARKET.bob("sell", "10", "99");
        patch(legs.getFirst(), "'limit_price':111").json();
        patch(stop, "'stop_price':95").json();

        assertThat(each(objects(MARKET.present(entry).getJsonArray("legs")), "status limit_price stop_price"))
                .containsExactly("new 111 null", "held null 95");
        assertThat(each(
                        objects(MARKET.own("alice", "GET", "/v1/orders", "")
                                .json()
                                .getJsonArray("orders")),
                        "price stopPrice"))
                .contains("111.00 95.00");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void cancelingAnyOrderOfAPartlyFilledBracketCancelsAll(int member) {
        JsonObject entry = MARKET.order(BRACKET).json();
        MARKET.bob("sell", "4", "99");

        assertThat(cancel(
                                member == 0
                                        ? entry
                                        : objects(entry.getJsonArray("legs")).get(member - 1))
                        .status())
                .isEqualTo(204);

        assertThat(each(alice.get("/v2/orders?status=all").list(), "status"))
                .containsExactly("canceled", "canceled", "canceled");
    }

    @Test
    void aBracketMustEnterAndAnOcoMustExit() {
        String oco = "'side':'sell','qty':10,'type':'limit','order_class':'oco'" + LEGS;
        assertThat(MARKET.order(oco).error()).endsWith("oco orders must be exit orders");
        MARKET.fill("buy", "10", "100");
        assertThat(MARKET.order("'side':'sell','qty':10,'order_class':'bracket'" + SHORT_LEGS)
                        .error())
                .endsWith("bracket orders must be entry orders");

        JsonObject order = MARKET.order(oco).json();
        MARKET.bob("buy", "4", "110");

        assertThat(each(objects(MARKET.present(order).getJsonArray("legs")), "status qty"))
                .containsExactly("held 6");
        assertThat(each(alice.send("DELETE", "/v2/orders", "").list(), "status"))
                .containsExactly("200", "200");
    }

    @Test
    void aFilledOrderCannotBeCanceledAndAnotherAccountsIsUnknown() {
        JsonObject order = MARKET.order(BID).json();
        assertThat(AlpacaCaller.of(MARKET.sandbox(), 1)
                        .send("DELETE", "/v2/orders/" + order.getString("id"), "")
                        .status())
                .isEqualTo(404);
        MARKET.bob("sell", "10", "99");

        assertThat(cancel(order).error()).isEqualTo("422 42210000 order is already in \"filled\" state");
    }

    @Test
    void aGatewayThatHasNotSeenTheRequestsShowsTheSameOrders() {
        JsonObject entry =
                patch(MARKET.order(BRACKET).json(), "'limit_price':98").json();
        MARKET.bob("sell", "10", "98");
        patch(objects(entry.getJsonArray("legs")).getLast(), "'stop_price':91").json();
        List<String> paths = List.of("/v2/orders?status=all", "/v2/account/activities");
        List<String> before = paths.stream().map(path -> alice.get(path).text()).toList();

        MARKET.drive("save", "{'name':'traded'}");
        MARKET.drive("restore", "{'name':'traded'}");

        assertThat(paths.stream().map(path -> alice.get(path).text())).containsExactlyElementsOf(before);
    }

    @Test
    void aWrongKeyGetsNothing() {
        AlpacaCaller stranger = new AlpacaCaller(alice.url(), alice.key(), "wrong");

        assertThat(stranger.get("/v2/clock").error()).isEqualTo("401 40110000 unauthorized.");
        AlpacaCaller.Socket socket = stranger.socket("/stream");
        assertThat(socket.send("{'action':'listen','data':{'streams':['trade_updates']}}")
                        .next())
                .contains("unauthorized");
        assertThat(socket.send("{'action':'auth','key':'" + alice.key() + "','secret':'wrong'}")
                        .next())
                .contains("unauthorized");
        assertThat(socket.next()).isEqualTo("closed");
    }

    @Test
    void aKeyHasOnlyItsScopesAndItsStreamEndsWithIt() {
        JsonObject key = MARKET.own("alice", "POST", "/v1/keys", "{'label':'watch','scopes':['read']}")
                .json();
        AlpacaCaller reader = new AlpacaCaller(alice.url(), key.getString("key"), key.getString("secret"));
        AlpacaCaller.Socket updates = AlpacaMarket.updates(reader);

        assertThat(fields(reader.get("/v2/account").json(), "trading_blocked")).isEqualTo("true");
        assertThat(reader.send("DELETE", "/v2/orders", "").status()).isEqualTo(403);
        MARKET.own("alice", "DELETE", "/v1/keys/" + key.getString("key"), "");
        MARKET.order(BID).json();
        assertThat(updates.next()).isEqualTo("closed");
    }

    /** The gateway forgets the events of balances after 25,000 orders, and those of orders after 100,000. */
    @ParameterizedTest
    @CsvSource({"1300, 200", "5100, 404"})
    @Tag("long")
    void openOrdersOutliveTheirEventsAlsoAtANewServerOfARealMarket(int batches, int statusOfEntry) {
        JsonObject entry = MARKET.order(BRACKET).json();
        MARKET.bob("sell", "10", "99");
        String stop = patch(objects(entry.getJsonArray("legs")).getLast(), "'stop_price':95")
                .json()
                .getString("id");
        JsonObject bid = patch(MARKET.order(BID).json(), "'limit_price':98").json();
        MARKET.bob("sell", "4", "98");
        flood(batches);
        Settings settings = Settings.of(Map.of("alpaca.port", "0"));
        DialectServer server = DialectServer.start(
                Map.of("alpaca", new AlpacaDialect().api(settings)),
                MARKET.sandbox().gateway(),
                Clock.SYSTEM,
                VenueFacts.of(settings),
                new PrometheusTelemetry());
        try {
            AlpacaCaller again =
                    new AlpacaCaller("http://127.0.0.1:" + server.port("alpaca").await(), alice.key(), alice.secret());
            for (AlpacaCaller caller : List.of(alice, again)) {
                assertThat(caller.get("/v2/orders/" + entry.getString("id")).status())
                        .isEqualTo(statusOfEntry);
                assertThat(fields(
                                caller.get("/v2/orders/" + bid.getString("id")).json(),
                                "status filled_qty limit_price"))
                        .isEqualTo("partially_filled 4 98");
                assertThat(fields(caller.get("/v2/positions/ACME").json(), "qty qty_available"))
                        .isEqualTo("14 4");
            }
            assertThat(alice.get("/v2/orders?status=all&nested=true&direction=asc")
                            .text())
                    .contains(stop);
            assertThat(fields(again.get("/v2/orders/" + stop).json(), "status stop_price"))
                    .isEqualTo("held 95");
            assertThat(again.send("DELETE", "/v2/orders/" + stop, "").status()).isEqualTo(204);
        } finally {
            server.stop().await();
        }
    }

    @Test
    void anAccountCanSend200RequestsInAMinuteOfEitherClock() {
        Answer refusal = Stream.generate(() -> alice.get("/v2/clock"))
                .limit(2_000)
                .filter(answer -> answer.status() != 200)
                .findFirst()
                .orElseThrow();

        assertThat(refusal.error()).isEqualTo("429 42910000 rate limit exceeded");
        assertThat(refusal.headers().firstValue("X-RateLimit-Limit")).contains("200");
        assertThat(AlpacaCaller.of(MARKET.sandbox(), 1).get("/v2/clock").status())
                .isEqualTo(200);

        AlpacaCaller.drive(MARKET.sandbox(), "step", "{'duration':'1m'}");

        assertThat(alice.get("/v2/clock").status()).isEqualTo(200);
    }

    private static void flood(int batches) {
        NewOrder flood = NewOrder.of(1)
                .side(Side.BUY)
                .price(1)
                .quantity(1)
                .timeInForce(TimeInForce.IOC)
                .build();
        int account = MARKET.sandbox().traders().getFirst().account();
        for (int round = 0; round < batches; round++) {
            MARKET.sandbox()
                    .market()
                    .submitTogether(Collections.nCopies(20, flood.command(0, account)))
                    .await();
        }
    }

    private Answer patch(JsonObject order, String fields) {
        return alice.send("PATCH", "/v2/orders/" + order.getString("id"), "{" + fields + "}");
    }

    private Answer cancel(JsonObject order) {
        return alice.send("DELETE", "/v2/orders/" + order.getString("id"), "");
    }
}
