package dev.bourse.sandbox.binance;

import static dev.bourse.sandbox.binance.BinanceCaller.brief;
import static dev.bourse.sandbox.binance.BinanceCaller.fields;
import static dev.bourse.sandbox.binance.BinanceCaller.objects;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.binance.BinanceDialect;
import dev.bourse.binance.protocol.BinanceOperation;
import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.DialectServer;
import dev.bourse.dialect.VenueFacts;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.binance.BinanceCaller.Messages;
import dev.bourse.sandbox.binance.BinanceCaller.Response;
import dev.bourse.sandbox.scenario.SandboxScenario;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Alice and Bob trade with each other in an empty, paused market. */
class BinanceOrdersIT {
    private static final String ETH = "symbol=ETHUSDT&";
    private static final String OCO =
            ETH + "side=SELL&quantity=3&aboveType=LIMIT_MAKER&abovePrice=110&belowType=STOP_LOSS_LIMIT"
                    + "&belowStopPrice=90&belowPrice=80&belowTimeInForce=GTC";
    private static final String SCENARIO = """
        rateLimits: false
        instruments:
          - {symbol: BTCUSDT, price: 60000}
          - {symbol: ETHUSDT, price: 3000, filters: {}}
          - {symbol: AERO01, price: 100}
          - {symbol: BANK01, price: 40}
          - {symbol: TECH01, price: 250}
        traders:
          - {name: alice, balances: &rich {USDT: 1000000, USD: 1000000, ETH: 100, BTC: 10}}
          - {name: bob, balances: *rich}
        """;

    private static Sandbox sandbox;

    private final BinanceCaller alice = BinanceCaller.of(sandbox, 0);
    private final BinanceCaller bob = BinanceCaller.of(sandbox, 1);
    private final List<DialectServer> servers = new ArrayList<>();
    private final AtomicLong wallMillis = new AtomicLong(1_800_000_000_000L);

    @BeforeAll
    static void start() {
        sandbox = Sandbox.start(SandboxOptions.DEFAULTS
                        .withScenario(SandboxScenario.parse("fast", SCENARIO))
                        .withEmptyMarket()
                        .withPaused(true))
                .await();
    }

    @AfterAll
    static void stop() {
        sandbox.stop().await();
    }

    @AfterEach
    void reset() {
        servers.forEach(server -> server.stop().await());
        sandbox.reset().await();
    }

    @Test
    void anAccountWithCreditBorrowsThroughItsOwnApiButNeverThroughThisOne() {
        String terms = "{'trader':'alice','asset':'USDT','amount':'5000000'}";
        alice.own("POST", "/v1/sandbox/credit", sandbox.token(), terms).json();
        String token = alice.own("POST", "/v1/sandbox/session", sandbox.token(), "{'trader':'alice'}")
                .json()
                .getString("accessToken");

        assertThat(alice.signed("POST", "order", ETH + limit("BUY", 400, 3000)).text())
                .contains("insufficient balance");
        place(alice, limit("BUY", 1, 3000));

        for (String order : List.of("'side':'buy','price':3000", "'side':'sell','price':3100,'sellShort':true")) {
            String body = "{'symbol':'ETHUSDT','orderType':'limit','quantity':400," + order + "}";
            assertThat(alice.own("POST", "/v1/order", token, body).status()).isEqualTo(201);
        }
    }

    @Test
    void eachReportHasTheTotalsOfItsMoment() {
        place(bob, limit("SELL", 1, 100));
        place(bob, limit("SELL", 2, 101));
        Messages stream = alice.userData();

        JsonObject order = place(alice, "side=BUY&type=MARKET&quantity=4");

        assertThat(fields(order, "status executedQty cummulativeQuoteQty")).isEqualTo("EXPIRED 3 302");
        assertThat(each(objects(order.getJsonArray("fills")), "qty price commission commissionAsset"))
                .containsExactly("1 100 0.001 ETH", "2 101 0.002 ETH");
        assertThat(reports(stream, "x X l z Z"))
                .containsExactly(
                        "NEW NEW 0 0 0",
                        "TRADE PARTIALLY_FILLED 1 1 100",
                        "TRADE PARTIALLY_FILLED 2 3 302",
                        "EXPIRED EXPIRED 0 3 302");
    }

    @Test
    void theLegsOfAnOcoEachHaveTheirOwnFills() {
        Messages stream = alice.userData();
        alice.signed("POST", "orderList/oco", OCO + "&aboveClientOrderId=up&belowClientOrderId=down")
                .json();
        place(bob, limit("BUY", 1, 110));
        place(bob, limit("BUY", 5, 90));
        place(alice, limit("SELL", 1, 90) + "&newClientOrderId=push");

        assertThat(reports(stream, "c X q p z Z"))
                .filteredOn(report -> !report.startsWith("push"))
                .containsExactly(
                        "up NEW 3 110 0 0",
                        "down NEW 3 80 0 0",
                        "up PARTIALLY_FILLED 3 110 1 110",
                        "up EXPIRED 3 110 1 110",
                        "down NEW 2 80 0 0",
                        "down FILLED 2 80 2 180");
        long stop = alice.signed("GET", "order", ETH + "origClientOrderId=down")
                .json()
                .getLong("orderId");
        BinanceCaller elsewhere = atAnotherServer(Map.of());
        assertThat(each(
                        elsewhere
                                .signed("GET", "myTrades", ETH + "orderId=" + stop)
                                .list(),
                        "qty price"))
                .containsExactly("2 90");
        assertThat(each(elsewhere.signed("GET", "allOrders", ETH).list(), "type status executedQty"))
                .containsExactly("LIMIT_MAKER EXPIRED 1", "STOP_LOSS_LIMIT FILLED 2", "LIMIT FILLED 1");
        assertThat(each(elsewhere.signed("GET", "allOrderList", "").list(), "listClientOrderId listOrderStatus"))
                .containsExactly("up ALL_DONE");
    }

    @Test
    void aListThatIsSentAgainKeepsItsLegsAndEndsWithEither() {
        alice.signed("POST", "orderList/oco", OCO + "&listClientOrderId=exit&belowClientOrderId=first")
                .json();

        assertThat(alice.signed("POST", "orderList/oco", OCO + "&listClientOrderId=exit&belowClientOrderId=second")
                        .error())
                .isEqualTo("400 -2010 Duplicate order sent.");
        JsonObject list =
                alice.signed("DELETE", "order", ETH + "origClientOrderId=first").json();
        assertThat(each(objects(list.getJsonArray("orderReports")), "type status"))
                .containsExactly("STOP_LOSS_LIMIT CANCELED", "LIMIT_MAKER CANCELED");
        assertThat(alice.signed("DELETE", "orderList", ETH + "listClientOrderId=exit")
                        .error())
                .isEqualTo("400 -2011 Unknown order sent.");
    }

    @Test
    void stopsWaitForTheirPriceAndATrailingOneFollowsTheMarket() {
        trade(100);
        place(alice, "side=BUY&type=STOP_LOSS&quantity=1&stopPrice=110");
        place(alice, "side=SELL&type=STOP_LOSS&quantity=1&trailingDelta=1000");
        place(alice, "side=BUY&type=STOP_LOSS&quantity=1&trailingDelta=2000");
        place(bob, limit("SELL", 1, 115));
        trade(110);

        assertThat(each(alice.signed("GET", "allOrders", ETH + "limit=4").list(), "status price stopPrice isWorking"))
                .startsWith("FILLED 0 110 true", "NEW 0 103.5 false", "NEW 0 120 false");
    }

    @Test
    void aTakeProfitWaitsForABetterPriceAndCanTrailFromThere() {
        trade(100);
        String takeProfit = "side=SELL&type=TAKE_PROFIT_LIMIT&timeInForce=GTC&quantity=1&price=104&stopPrice=";
        assertThat(alice.signed("POST", "order", ETH + takeProfit + 100).error())
                .isEqualTo("400 -2010 Order would trigger immediately.");
        assertThat(alice.signed("POST", "order", ETH + takeProfit + 99).text()).contains("expected above 100");
        place(alice, takeProfit + 105);
        place(alice, takeProfit + "105&trailingDelta=100");
        place(alice, "side=BUY&type=TAKE_PROFIT&quantity=1&stopPrice=95");
        place(alice, "side=SELL&type=TAKE_PROFIT&quantity=1&trailingDelta=1500");
        place(alice, "side=SELL&type=STOP_LOSS&quantity=1&stopPrice=96&trailingDelta=500");
        assertThat(fields(alice.get("depth?" + ETH).json(), "asks")).isEqualTo("[]");

        place(bob, limit("BUY", 2, 104));
        trade(110);
        assertThat(openOrders("type price stopPrice isWorking"))
                .containsExactly(
                        "TAKE_PROFIT_LIMIT 104 105 false",
                        "TAKE_PROFIT 0 95 false",
                        "TAKE_PROFIT 0 93.5 false",
                        "STOP_LOSS 0 96 false");
        place(alice, limit("SELL", 1, 104));
        place(bob, limit("SELL", 2, 95));
        place(alice, limit("BUY", 1, 95));
        assertThat(openOrders("type price isWorking"))
                .containsExactly("TAKE_PROFIT_LIMIT 104 true", "TAKE_PROFIT 0 false", "STOP_LOSS 0 false");
    }

    @ParameterizedTest
    @CsvSource({
        "110, TAKE_PROFIT NEW 110 0; STOP_LOSS_LIMIT EXPIRED 90 0; TAKE_PROFIT FILLED 110 3",
        "90, TAKE_PROFIT EXPIRED 110 0; STOP_LOSS_LIMIT NEW 90 0; STOP_LOSS_LIMIT FILLED 90 3"
    })
    void eitherTriggerOfAnOcoEndsTheOtherLeg(int price, String expected) {
        trade(100);
        String oco = OCO.replace("LIMIT_MAKER&abovePrice", "TAKE_PROFIT&aboveStopPrice");
        assertThat(alice.signed("POST", "orderList/oco", oco.replace("=110", "=99"))
                        .error())
                .startsWith("400 -2010 The relationship of the prices");
        alice.signed("POST", "orderList/oco", oco).json();
        assertThat(openOrders("type isWorking")).containsExactly("TAKE_PROFIT false", "STOP_LOSS_LIMIT false");
        place(bob, limit("BUY", 4, price));
        Messages stream = alice.userData();

        place(alice, limit("SELL", 1, price));

        assertThat(reports(stream, "o X P z")).endsWith(expected.split("; ", -1));
    }

    @Test
    void anIdIsTakenOnlyWhileItsOrderIsOpenUnlessTheMarketIsReal() {
        String order = limit("SELL", 1, 100) + "&newClientOrderId=same";
        String named = ETH + "origClientOrderId=same";
        place(alice, order);
        assertThat(alice.signed("POST", "order", ETH + order).error()).isEqualTo("400 -2010 Duplicate order sent.");
        place(bob, limit("BUY", 1, 100));
        assertThat(atAnotherServer(Map.of())
                        .signed("POST", "order", ETH + order)
                        .error())
                .isEqualTo("400 -2010 Duplicate order sent.");

        long second = place(alice, order).getLong("orderId");
        sandbox.save("open").await();
        sandbox.restore("open").await();

        assertThat(alice.signed("POST", "order", ETH + order).error()).isEqualTo("400 -2010 Duplicate order sent.");
        assertThat(alice.signed("DELETE", "order", named).json().getLong("orderId"))
                .isEqualTo(second);
        alice.signed("POST", "order", "symbol=BTCUSDT&" + order).json();
        assertThat(fields(alice.signed("GET", "order", named).json(), "orderId status"))
                .isEqualTo(second + " CANCELED");
    }

    @Test
    void theIdsOfLegsAreTakenWhileTheyAreOpenAndStayWithTheirList() {
        String list = OCO + "&listClientOrderId=exit";
        assertThat(alice.signed("POST", "orderList/oco", list + "&aboveClientOrderId=one&belowClientOrderId=one")
                        .error())
                .isEqualTo("400 -2010 Duplicate order sent.");
        alice.signed("POST", "orderList/oco", list + "&belowClientOrderId=down").json();
        assertThat(alice.signed("POST", "order", ETH + limit("SELL", 1, 100) + "&newClientOrderId=down")
                        .error())
                .isEqualTo("400 -2010 Duplicate order sent.");
        alice.signed("DELETE", "openOrders", ETH).list();

        alice.signed("POST", "orderList/oco", list).json();

        assertThat(openOrders("clientOrderId")).hasSize(2).doesNotContain("down");
        assertThat(fields(
                        alice.signed("GET", "order", ETH + "origClientOrderId=down")
                                .json(),
                        "status"))
                .isEqualTo("CANCELED");
    }

    @Test
    void aFillOrKillThatCannotFillExpiresAsOftenAsItsRequestIsSent() {
        place(bob, limit("SELL", 1, 100));
        Messages stream = alice.userData();
        String form = alice.sign(ETH + limit("BUY", 2, 100).replace("GTC", "FOK") + "&newClientOrderId=all");

        alice.send("POST", "/api/v3/order", form).json();
        JsonObject again = alice.send("POST", "/api/v3/order", form).json();

        assertThat(fields(again, "status executedQty expiryReason")).isEqualTo("EXPIRED 0 UNFILLED_FOK_ORDER_EXPIRED");
        assertThat(reports(stream, "x f")).containsExactly("NEW FOK", "EXPIRED FOK", "NEW FOK", "EXPIRED FOK");
        assertThat(each(alice.signed("GET", "allOrders", ETH).list(), "status")).containsExactly("EXPIRED", "EXPIRED");
        assertThat(fields(alice.get("depth?" + ETH).json(), "asks")).isEqualTo("[[100,1]]");
    }

    @Test
    void aReplaceTellsWhichHalfHasFailed() {
        place(alice, limit("SELL", 1, 100) + "&newClientOrderId=old");

        assertThat(replace("STOP_ON_FAILURE", 0)).isEqualTo("400 -1013 null null");
        assertThat(replace("STOP_ON_FAILURE", 5_000)).isEqualTo("409 -2021 SUCCESS FAILURE");
        assertThat(replace("STOP_ON_FAILURE", 1)).isEqualTo("400 -2022 FAILURE NOT_ATTEMPTED");
        assertThat(replace("ALLOW_FAILURE", 5_000)).isEqualTo("400 -2022 FAILURE FAILURE");
        assertThat(replace("ALLOW_FAILURE", 2)).isEqualTo("409 -2021 FAILURE SUCCESS");
        assertThat(each(alice.signed("GET", "openOrders", "").list(), "origQty"))
                .containsExactly("2");
    }

    @Test
    void anIcebergShowsItsPeakCanShrinkAndGivesWayToItsOwner() {
        Messages stream = alice.userData();
        String id = ETH + "origClientOrderId="
                + place(alice, limit("SELL", 9, 100) + "&icebergQty=2").getString("clientOrderId");

        assertThat(fields(alice.get("depth?" + ETH).json(), "asks")).isEqualTo("[[100,2]]");
        assertThat(bob.signed("DELETE", "order", id).error()).startsWith("400 -2011");
        assertThat(alice.signed("PUT", "order/amend/keepPriority", id + "&newQty=10")
                        .error())
                .startsWith("400 -2038");
        alice.signed("PUT", "order/amend/keepPriority", id + "&newQty=5").json();
        place(alice, limit("BUY", 1, 100));
        assertThat(reports(stream, "x X q F"))
                .containsExactly(
                        "NEW NEW 9 2", "REPLACED NEW 5 2", "NEW NEW 1 0", "TRADE_PREVENTION EXPIRED_IN_MATCH 5 2");
    }

    @Test
    void aSuspendedExitIsOpenButNeitherWorkingNorInTheDepth() {
        Messages stream = alice.userData();
        String all = objects(alice.signed("GET", "account", "").json().getJsonArray("balances")).stream()
                .filter(balance -> balance.getString("asset").equals("ETH"))
                .findFirst()
                .orElseThrow()
                .getString("free");
        JsonObject exit = JsonObject.of("symbol", "ETHUSDT", "side", "sell", "price", "110", "quantity", "1");
        String token = alice.own("POST", "/v1/sandbox/session", sandbox.token(), "{'trader':'alice'}")
                .json()
                .getString("accessToken");
        assertThat(alice.own(
                                "POST",
                                "/v1/order",
                                token,
                                exit.put("orderType", "limit")
                                        .put("reduceOnly", true)
                                        .encode())
                        .status())
                .isEqualTo(201);

        place(alice, "side=SELL&type=LIMIT&timeInForce=GTC&price=105&newClientOrderId=all&quantity=" + all);
        assertThat(each(alice.signed("GET", "openOrders", ETH).list(), "price status isWorking"))
                .containsExactly("110 NEW false", "105 NEW true");
        assertThat(fields(alice.get("depth?" + ETH).json(), "asks")).doesNotContain("[110,");
        alice.signed("DELETE", "order", ETH + "origClientOrderId=all").json();

        assertThat(reports(stream, "x p w"))
                .containsExactly(
                        "NEW 110 true",
                        "REPLACED 110 false",
                        "NEW 105 true",
                        "CANCELED 105 false",
                        "REPLACED 110 true");
    }

    @Test
    void aHaltRefusesOrdersAndTakesCancels() {
        place(alice, limit("SELL", 1, 100));
        sandbox.market().halt("ETHUSDT", Optional.empty()).await();

        assertThat(each(alice.get("ticker/price?symbolStatus=HALT").list(), "symbol"))
                .containsExactly("ETHUSDT");
        assertThat(alice.signed("POST", "order", ETH + limit("SELL", 1, 100)).error())
                .isEqualTo("400 -2010 Market is closed.");
        assertThat(each(alice.signed("DELETE", "openOrders", ETH).list(), "status"))
                .containsExactly("CANCELED");
    }

    @Test
    void aDepositIsABalanceUpdate() {
        Messages stream = alice.userData();
        sandbox.market().setBalance(1, "ETH", new BigDecimal("102.5")).await();

        assertThat(each(stream.events(), "e d B"))
                .containsExactly("balanceUpdate 2.5 null", "outboundAccountPosition null [{a:ETH,f:102.5,l:0}]");
    }

    @Test
    void klinesHaveNoHolesAndCloseByTheMarketsClock() {
        Messages stream = alice.connect("/ws/ethusdt@kline_1m");
        trade(100);
        place(bob, limit("BUY", 2, 98));
        place(alice, limit("SELL", 2, 98));
        stream.next();
        sandbox.market().step(Duration.ofMinutes(2)).await();

        JsonObject closed =
                stream.until(event -> event.getJsonObject("k").getBoolean("x")).getLast();
        assertThat(fields(closed.getJsonObject("k"), "f L o c v V")).isEqualTo("1 2 100 98 3 1");
        trade(110);
        assertThat(brief(alice.get("klines?" + ETH + "interval=1m&startTime=0&limit=2")
                        .text()))
                .isEqualTo("[[1736175600000,100,100,98,98,3,1736175659999,296,2,1,100,0],"
                        + "[1736175660000,98,98,98,98,0,1736175719999,0,0,0,0,0]]");
        for (String interval : "3m 5m 15m 30m 1h 2h 4h 6h 8h 12h 1d 3d 1w 1M 1d&timeZone=05:45".split(" ", -1)) {
            assertThat(brief(alice.get("klines?" + ETH + "interval=" + interval).text()))
                    .matches("\\[\\[\\d+,100,110,98,110,4,\\d+,406,3,2,210,0]]");
        }
        assertThat(fields(alice.get("ticker/24hr?" + ETH).json(), "priceChangePercent weightedAvgPrice firstId lastId"))
                .isEqualTo("10 101.5 1 3");
    }

    @Test
    void aLevelThatCameAndWentIsInTheDifferencesForASnapshotInBetween() {
        Messages stream = alice.connect("/ws");
        stream.call("SUBSCRIBE", List.of("ethusdt@depth"));
        alice.get("depth?" + ETH);
        place(alice, limit("SELL", 1, 100));
        alice.signed("DELETE", "openOrders", ETH);

        long last = alice.get("depth?" + ETH).json().getLong("lastUpdateId");
        assertThat(fields(stream.until(event -> event.getLong("u") == last).getLast(), "a"))
                .isEqualTo("[[100,0]]");
    }

    @Test
    void wrongOrdersGetBinancesErrorsAndChangeNothing() {
        """
type=LIMIT&quantity=1&price=1 | -1102 Mandatory parameter 'timeInForce'
type=LIMIT&quantity=1&price=1&timeInForce=DAY | -1115
type=LIMIT_MAKER&quantity=1&price=1.001 | -1013 Filter failure: PRICE_FILTER
type=LIMIT_MAKER&quantity=9&price=1&icebergQty=0.01 | -1013 Filter failure: ICEBERG_PARTS
type=LIMIT_MAKER&quantity=1&price=1&strategyId=1 | -1104
type=MARKET&quantity=0.0000001 | -1013 Filter failure: LOT_SIZE
type=MARKET&quantity=0.30000000000000004 | -1111
type=MARKET&quantity=1e-7 | -1100 Illegal characters found in parameter 'quantity'
type=MARKET&quantity=1&price=1 | -1106
type=MARKET&quantity=1&quantity=1 | -1101
type=MARKET&quoteOrderQty=10 | -2010 Order book liquidity
type=MARKET&quantity=1&newClientOrderId=bourse-2 | -1130
type=TAKE_PROFIT&quantity=1 | -1102 Param 'stopPrice' or 'trailingDelta'
type=market&quantity=1 | -1116
""".lines().map(line -> line.split(" \\| ", 2)).forEach(row -> assertThat(
                        alice.signed("POST", "order", ETH + "side=SELL&" + row[0])
                                .error())
                .startsWith("400 " + row[1]));
        String iceberg = ETH + limit("SELL", 2, 100).replace("GTC", "IOC") + "&icebergQty=1";
        assertThat(alice.signed("POST", "order/test", iceberg).error()).endsWith("Unsupported order combination");
        assertThat(alice.signed("POST", "orderList/oto", ETH).error()).startsWith("404 -1020");
        assertThat(alice.signed("POST", "order/test", ETH + limit("SELL", 1, 100))
                        .text())
                .isEqualTo("{}");
        assertThat(alice.signed("GET", "allOrders", ETH).list()).isEmpty();
    }

    @Test
    void aSignedOrderCountsOnceAndOnlyInItsWindow() {
        BinanceCaller caller = atAnotherServer(Map.of());
        String form = caller.sign(ETH + limit("SELL", 1, 100));
        Function<String, Response> send = body -> caller.send("POST", "/api/v3/order", body);

        wallMillis.addAndGet(-1_000);
        assertThat(send.apply(form).error()).startsWith("400 -1021");
        wallMillis.addAndGet(1_000);
        assertThat(send.apply(form.replace("SELL", "BUY")).error()).startsWith("400 -1022");
        send.apply(form).json();
        wallMillis.addAndGet(60_000);
        int signature = form.length() - 64;
        assertThat(send.apply(form.substring(0, signature)
                                + form.substring(signature).toUpperCase(Locale.ROOT))
                        .text())
                .contains("-1022", "Duplicate request");
        wallMillis.incrementAndGet();
        assertThat(send.apply(form).error()).startsWith("400 -1021");
    }

    @Test
    void theSignatureOfATestPlacesNoOrder() {
        BinanceCaller caller = atAnotherServer(Map.of());
        String form = caller.sign(ETH + limit("SELL", 1, 100));
        caller.send("POST", "/api/v3/order/test", form).json();

        assertThat(caller.send("POST", "/api/v3/order", form).error()).startsWith("400 -1022");
    }

    @Test
    void nobodyReadsOrCancelsTheOrderOfAnother() {
        String order = ETH + "orderId=" + place(alice, limit("SELL", 1, 100)).getLong("orderId");

        assertThat(bob.signed("GET", "order", order).error()).startsWith("400 -2013");
        assertThat(bob.signed("DELETE", "order", order).error()).startsWith("400 -2011");
    }

    @Test
    void allConnectionsOfAnAddressHaveOneShareOfTheStreams() {
        BinanceCaller caller = atAnotherServer(Map.of());
        List<String> names = Stream.of("btcusdt", "ethusdt", "aero01", "bank01")
                .flatMap(symbol -> Stream.of("1m", "3m", "5m", "15m", "30m", "1h", "2h", "4h")
                        .map(interval -> symbol + "@kline_" + interval))
                .flatMap(name -> Stream.of(name, name + "@+08:00"))
                .toList();
        List<Messages> full = Stream.generate(() -> caller.connect("/ws"))
                .limit(2_048 / names.size())
                .toList();
        full.forEach(each ->
                assertThat(each.call("SUBSCRIBE", names).getString("msg")).isNull());
        Messages further = caller.connect("/ws");

        assertThat(further.call("SUBSCRIBE", names).getString("msg"))
                .contains("an IP address can have at most 2048 streams");
        assertThat(caller.connect("/ws/ethusdt@trade").next().getInteger("closed"))
                .isEqualTo(1008);
        full.getFirst().call("UNSUBSCRIBE", names);
        assertThat(further.call("SUBSCRIBE", names).getString("msg")).isNull();
    }

    @Test
    void limitsEndWithTheirWindowAndNeverStopACancel() {
        BinanceCaller caller = atAnotherServer(Map.of("binance.order-limit", "2", "binance.weight-limit", "250"));
        place(caller, limit("SELL", 1, 100));
        place(caller, limit("SELL", 1, 100));

        Response third = caller.signed("POST", "order", ETH + limit("SELL", 1, 100));
        assertThat(third.error()).startsWith("429 -1015");
        assertThat(Stream.of("Retry-After", "X-MBX-ORDER-COUNT-10S", "X-MBX-USED-WEIGHT-1M")
                        .flatMap(name -> third.headers().firstValue(name).stream()))
                .containsExactly("10", "2", "3");
        IntStream.range(0, 3)
                .forEach(each -> caller.signed("GET", "openOrders", "").list());
        assertThat(caller.signed("GET", "account", "").error()).startsWith("429 -1003");
        IntStream.range(0, 7).forEach(each -> caller.signed("POST", "order/test", ""));
        assertThat(caller.signed("DELETE", "openOrders", ETH).list()).hasSize(2);
        wallMillis.addAndGet(60_000);
        place(caller, limit("SELL", 1, 100));
    }

    @Test
    void onlyFiveLevelsArePublicUnlessTheOperatorSaysOtherwise() {
        IntStream.range(100, 107).forEach(price -> place(alice, limit("SELL", 1, price)));
        BinanceCaller caller = atAnotherServer(Map.of());

        assertThat(caller.get("depth?" + ETH).json().getJsonArray("asks")).hasSize(5);
        assertThat(caller.connect("/ws")
                        .call("SUBSCRIBE", List.of("ethusdt@depth"))
                        .getString("msg"))
                .contains("binance.whole-book");
    }

    @Test
    void aKeyHasOnlyItsScopesAndItsUserDataEndsWithIt() {
        String token = alice.own("POST", "/v1/sandbox/session", sandbox.token(), "{'trader':'alice'}")
                .json()
                .getString("accessToken");
        JsonObject key = alice.own("POST", "/v1/keys", token, "{'label':'watch','scopes':['read']}")
                .json();
        BinanceCaller reader =
                new BinanceCaller(sandbox.url(), key.getString("key"), key.getString("secret"), Clock.SYSTEM);
        Messages stream = reader.userData();

        assertThat(reader.signed("GET", "account", "").json().getBoolean("canTrade"))
                .isFalse();
        assertThat(reader.signed("POST", "order", ETH + limit("SELL", 1, 100)).error())
                .startsWith("401 -2015");
        alice.own("DELETE", "/v1/keys/" + key.getString("key"), token, "");
        place(alice, limit("SELL", 1, 100));
        assertThat(stream.next().getJsonObject("event").getString("e")).isEqualTo("eventStreamTerminated");
    }

    @Test
    void noMalformedRequestGetsStatus500() {
        trade(100);
        MalformedRequests requests = new MalformedRequests(Long.getLong("bourse.seed", 1));
        Messages api = alice.connect("/ws-api/v3");
        Messages streams = alice.connect("/stream");
        Set<Integer> statuses = new TreeSet<>();
        for (int round = 0; round < Integer.getInteger("bourse.binance.rounds", 300); round++) {
            BinanceOperation operation = requests.operation();
            JsonObject parameters = requests.parameters(operation);
            String form = requests.form(parameters);
            String[] route = operation.route().split(" ", 2);
            Response rest =
                    alice.send(route[0], route[1], requests.damaged(operation.isSigned() ? alice.sign(form) : form));
            JsonObject message = JsonObject.of(
                    "id",
                    round,
                    "method",
                    operation.method(),
                    "params",
                    operation.isSigned() ? alice.sign(parameters) : parameters);
            JsonObject answer = api.ask(requests.damaged(message.encode()));

            assertThat(rest.status() == 200 ? "200" : rest.error())
                    .as("%s %s", operation, form)
                    .matches("200|4\\d\\d -\\d{4} .+");
            assertThat(answer.getInteger("status")).as("%s", message).isLessThan(500);
            assertThat(streams.ask(requests.streamMessage()).fieldNames()).containsAnyOf("result", "code");
            statuses.add(rest.status());
        }
        assertThat(statuses).contains(200, 400);
    }

    /** Alice at a server with the defaults of a real market, a clock of the test, and no memory of earlier requests. */
    private BinanceCaller atAnotherServer(Map<String, String> values) {
        Settings settings = Settings.of(values);
        settings.provide("binance.port", "0");
        Clock clock = () -> wallMillis.get() * 1_000_000;
        Dialect.Api api = new BinanceDialect().api(settings);
        servers.add(DialectServer.start(
                Map.of("binance", api),
                sandbox.gateway(),
                clock,
                VenueFacts.of(Settings.of(Map.of())),
                new PrometheusTelemetry()));
        return alice.at(servers.getLast().port("binance").await(), clock);
    }

    private String replace(String mode, int quantity) {
        Response response = alice.signed(
                "POST",
                "order/cancelReplace",
                ETH + limit("SELL", quantity, 101) + "&cancelOrigClientOrderId=old&cancelReplaceMode=" + mode);
        JsonObject error = new JsonObject(response.text());
        return response.status() + " "
                + fields(
                        error.mergeIn(error.getJsonObject("data", new JsonObject())),
                        "code cancelResult newOrderResult");
    }

    private List<String> openOrders(String names) {
        return each(alice.signed("GET", "openOrders", ETH).list(), names);
    }

    private void trade(int price) {
        place(bob, limit("SELL", 1, price));
        place(alice, limit("BUY", 1, price));
    }

    private static JsonObject place(BinanceCaller trader, String order) {
        return trader.signed("POST", "order", ETH + order).json();
    }

    private static String limit(String side, int quantity, int price) {
        return "side=" + side + "&type=LIMIT&timeInForce=GTC&quantity=" + quantity + "&price=" + price;
    }

    private static List<String> reports(Messages stream, String names) {
        return each(
                stream.events().stream()
                        .filter(event -> event.getString("e").equals("executionReport"))
                        .toList(),
                names);
    }

    private static List<String> each(List<JsonObject> objects, String names) {
        return objects.stream().map(json -> fields(json, names)).toList();
    }
}
