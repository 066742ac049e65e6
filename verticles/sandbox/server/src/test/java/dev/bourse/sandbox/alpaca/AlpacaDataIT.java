package dev.bourse.sandbox.alpaca;

import static dev.bourse.sandbox.alpaca.AlpacaCaller.drive;
import static dev.bourse.sandbox.alpaca.AlpacaCaller.each;
import static dev.bourse.sandbox.alpaca.AlpacaCaller.fields;
import static dev.bourse.sandbox.alpaca.AlpacaCaller.objects;
import static dev.bourse.sandbox.alpaca.AlpacaCaller.own;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.scenario.SandboxScenario;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Alpaca's Market Data API shows of a crowd that begins on Friday, 7 March 2025, shortly before the close. */
class AlpacaDataIT {
    private static final String SCENARIO = """
            calendar: us-equities
            start: 2025-03-07T20:50:00Z
            rateLimits: false
            instruments:
              - {symbol: ACME, price: 50, activity: 0.1}
              - {symbol: BOLT, price: 20, activity: 0.05}
              - {symbol: SOLEUR, base: SOL, quote: EUR, price: 140, activity: 0.01}
            """;
    private static final String DAYS = "/v2/stocks/ACME/bars?timeframe=1Day&start=2025-03-05";

    private static Sandbox sandbox;

    private final AlpacaCaller alice = AlpacaCaller.of(sandbox, 0);

    @BeforeAll
    static void start() {
        sandbox = Sandbox.start(SandboxOptions.DEFAULTS
                        .withScenario(SandboxScenario.parse("stocks", SCENARIO))
                        .withPaused(true)
                        .withSeed(1))
                .await();
    }

    @BeforeEach
    void reset() {
        sandbox.reset().await();
    }

    @AfterAll
    static void stop() {
        sandbox.stop().await();
    }

    @Test
    void longerBarsAreTheSumsOfShorterOnesAndBeginInTheMarketsZone() {
        step("3m");

        assertThat(each(rows(DAYS, "bars"), "t"))
                .containsExactly("2025-03-05T05:00:00Z", "2025-03-06T05:00:00Z", "2025-03-07T05:00:00Z");
        List<JsonObject> trades = rows("/v2/stocks/ACME/trades?start=2025-03-07T20:50:00Z", "trades");
        List<JsonObject> minutes = bars("1Min&start=2025-03-07T20:50:00Z");
        assertThat(sum(minutes, "v")).isPositive().isEqualTo(sum(trades, "s"));
        assertThat(each(bars("5T&start=2025-03-07T20:50:00Z"), "o c v n"))
                .containsExactly(fields(trades.getFirst(), "p") + " " + fields(trades.getLast(), "p") + " "
                        + sum(trades, "s") + " " + trades.size());
        assertThat(each(bars("1Week&start=2025-02-24&end=2025-02-24"), "t v"))
                .containsExactly("2025-02-24T05:00:00Z " + sum(bars("1D&start=2025-02-24&end=2025-02-28"), "v"));
        assertThat(each(bars("12Month&start=2024-01-01&end=2024-01-01T05:00:00Z"), "t v"))
                .containsExactly("2024-01-01T05:00:00Z " + sum(bars("1D&start=2024-01-01&end=2024-12-31"), "v"));
        assertThat(each(bars("3Month&start=2024-07-01"), "t"))
                .containsExactly("2024-07-01T04:00:00Z", "2024-10-01T04:00:00Z", "2025-01-01T05:00:00Z");
        assertThat(each(bars("4Hour&start=2025-03-06&end=2025-03-06"), "t"))
                .containsExactly("2025-03-06T12:00:00Z", "2025-03-06T16:00:00Z", "2025-03-06T20:00:00Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bars?timeframe=1Hour&sort=asc", "trades?sort=desc", "quotes?sort=asc"})
    void pagesHaveEachRowOnceAndOnlyStocksHaveRows(String query) {
        step("1m");
        String name = query.substring(0, query.indexOf('?'));
        String path = "/v2/stocks/" + query + "&symbols=SOLEUR,BOLT,NONE,ACME&start=2025-03-06";
        JsonObject whole = alice.get(path + "&limit=10000").json().getJsonObject(name);

        Map<String, JsonArray> paged = new TreeMap<>();
        for (String token = ""; token != null; ) {
            JsonObject page = alice.get(path + "&limit=7&page_token=" + token).json();
            page.getJsonObject(name)
                    .fieldNames()
                    .forEach(symbol -> paged.computeIfAbsent(symbol, _ -> new JsonArray())
                            .addAll(page.getJsonObject(name).getJsonArray(symbol)));
            token = page.getString("next_page_token");
        }

        assertThat(paged).containsKey("ACME").doesNotContainKeys("SOLEUR", "NONE");
        assertThat(Json.encode(paged)).isEqualTo(whole.encode());
    }

    @Test
    void barsStayAsTheyWereTradedUnlessTheyAreAdjusted() {
        operate(
                "/v1/corporateActions",
                "{'symbol':'ACME','type':'split','newShares':3,'oldShares':1,'exDate':'2025-03-10'}");
        operate("/v1/corporateActions", "{'symbol':'ACME','type':'dividend','amount':'0.5','exDate':'2025-03-10'}");
        drive(sandbox, "close", "{}");
        List<JsonObject> before = rows(DAYS, "bars");
        drive(sandbox, "open", "{}");
        step("1m");

        List<JsonObject> raw = rows(DAYS, "bars");
        assertThat(raw).hasSize(4).startsWith(before.toArray(JsonObject[]::new));
        assertThat(raw.getLast().getString("t")).isEqualTo("2025-03-10T04:00:00Z");
        List<JsonObject> split = rows(DAYS + "&adjustment=split", "bars");
        List<JsonObject> all = rows(DAYS + "&adjustment=all", "bars");
        assertThat(split.getFirst().getDouble("c")).isCloseTo(raw.getFirst().getDouble("c") / 3, within(0.0001));
        assertThat(split.getFirst().getLong("v")).isEqualTo(3 * raw.getFirst().getLong("v"));
        assertThat(all.get(2).getDouble("c")).isCloseTo(split.get(2).getDouble("c") - 0.5, within(0.0002));
        assertThat(all.getLast()).isEqualTo(raw.getLast());

        JsonObject actions =
                alice.get("/v1/corporate-actions?symbols=ACME").json().getJsonObject("corporate_actions");
        assertThat(each(objects(actions.getJsonArray("forward_splits")), "symbol ex_date new_rate old_rate"))
                .containsExactly("ACME 2025-03-10 3 1");
        assertThat(each(objects(actions.getJsonArray("cash_dividends")), "rate"))
                .containsExactly("0.5");
        JsonObject snapshot = alice.get("/v2/stocks/ACME/snapshot").json();
        assertThat(snapshot.getJsonObject("prevDailyBar")).isEqualTo(before.getLast());
        assertThat(snapshot.getJsonObject("dailyBar")).isEqualTo(raw.getLast());
    }

    @Test
    void aNewSymbolHasTheOldOnesPastUnlessAsofSaysOtherwise() {
        operate("/v1/corporateActions", "{'symbol':'ACME','type':'symbol-change','newSymbol':'APEX','now':true}");
        String past = "/bars?timeframe=1Day&start=2025-03-05&end=2025-03-06";

        assertThat(rows("/v2/stocks/APEX" + past, "bars")).hasSize(2).isEqualTo(rows("/v2/stocks/ACME" + past, "bars"));
        assertThat(rows("/v2/stocks/APEX" + past + "&asof=-", "bars")).isEmpty();
        assertThat(rows("/v2/stocks/APEX" + past + "&asof=2025-03-06", "bars")).isEmpty();
    }

    @Test
    void aSnapshotIsCompleteFromTheStart() {
        assertThat(alice.get("/v2/stocks/snapshots?symbols=ACME")
                        .json()
                        .getJsonObject("ACME")
                        .fieldNames())
                .contains("latestTrade", "latestQuote", "minuteBar", "dailyBar", "prevDailyBar");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /v2/stocks/bars?timeframe=1Day                                   | 400 | symbols is required
            /v2/stocks/ACME/bars?timeframe=60Min                             | 400 | invalid timeframe
            /v2/stocks/ACME/bars?timeframe=1Day&adjustment=some              | 400 | invalid adjustment
            /v2/stocks/trades?symbols=BTC/USD                                | 400 | invalid symbol: BTC/USD
            /v2/stocks/ACME/trades?page_token=%21                            | 400 | invalid page_token
            /v2/stocks/ACME/trades?start=2025-03-07&end=2025-03-06           | 400 | end should not be before start
            /v2/stocks/ACME/quotes?limit=10001                               | 400 | invalid limit
            /v2/stocks/ACME/quotes/latest?feed=delayed_sip                   | 400 | invalid feed
            /v2/stocks/ACME/snapshot?currency=EUR                            | 400 | invalid currency
            /v2/stocks/NONE/trades/latest                                    | 404 | no trade found for NONE
            /v1/corporate-actions?cusips=037833100                           | 400 | cusips
            /v1beta3/crypto/us/bars                                          | 404 | endpoint not found
            """)
    void aBadRequestIsToldWhy(String path, int status, String message) {
        assertThat(alice.get(path).error()).startsWith(status + " ").contains(message);
    }

    @Test
    void theStreamHasWhatRestHas() {
        AlpacaCaller.Socket socket = authenticated("/v2/iex");
        subscribe(socket, "'trades':['*','ACME'],'quotes':['ACME'],'bars':['ACME'],'dailyBars':['ACME']");
        long known = rows("/v2/stocks/ACME/trades", "trades").size();
        step("2m");

        List<JsonObject> trades =
                rows("/v2/stocks/ACME/trades", "trades").stream().skip(known).toList();
        List<JsonObject> minutes = bars("1Min&start=2025-03-07T20:50:00Z");
        JsonObject quote = alice.get("/v2/stocks/ACME/quotes/latest").json().getJsonObject("quote");
        JsonObject day = rows(DAYS, "bars").getLast();
        Map<String, List<JsonObject>> events = until(
                socket,
                seen -> seen.get("t").size() >= trades.size()
                        && seen.get("b").size() >= minutes.size()
                        && seen.get("q").contains(quote)
                        && seen.get("d").contains(day));

        assertThat(events.get("t")).isNotEmpty().isEqualTo(trades);
        assertThat(events.get("b")).hasSize(2).isEqualTo(minutes);
    }

    @Test
    void theStreamTellsOfAmendmentsAndHalts() {
        JsonObject first = buy(sandbox, 10);
        JsonObject second = buy(sandbox, 20);
        step("1m");
        AlpacaCaller.Socket socket = authenticated("/v2/sip");
        subscribe(socket, "'trades':['ACME'],'updatedBars':['ACME'],'statuses':['*']");

        operate("/v1/trades/" + first.getString("id") + "/correction", "{'quantity':'1','reason':'typo'}");
        operate("/v1/trades/" + second.getString("id") + "/cancellation", "{'reason':'erroneous'}");
        JsonObject minute = bars("1Min&start=2025-03-07T20:50:00Z").getFirst();
        drive(sandbox, "halt", "{'symbol':'ACME'}");

        Map<String, List<JsonObject>> events = until(
                socket,
                seen -> !seen.get("x").isEmpty()
                        && !seen.get("s").isEmpty()
                        && seen.get("u").contains(minute));
        assertThat(each(events.get("c"), "oi os cs")).containsExactly(fields(first, "match quantity") + " 1");
        assertThat(each(events.get("x"), "i s a")).containsExactly(fields(second, "match quantity") + " C");
        assertThat(each(events.get("s"), "sc")).containsExactly("H");
        assertThat(each(rows("/v2/stocks/ACME/trades", "trades"), "i u"))
                .contains(fields(second, "match") + " canceled");
    }

    @Test
    void newsComesByStreamAndByRest() {
        AlpacaCaller.Socket socket = authenticated("/v1beta1/news");
        assertThat(socket.send("{'action':'subscribe','trades':['ACME']}").next())
                .contains(":410");
        subscribe(socket, "'news':['ACME'],'trades':[]");

        drive(sandbox, "news", "{'symbol':'BOLT','headline':'Bolt tightens'}");
        drive(sandbox, "news", "{'symbol':'ACME','headline':'Acme wins'}");

        assertThat(each(objects(new JsonArray(socket.next())), "T headline symbols"))
                .containsExactly("n Acme wins [\"ACME\"]");
        assertThat(each(rows("/v1beta1/news", "news"), "headline")).startsWith("Acme wins", "Bolt tightens");
        assertThat(each(rows("/v1beta1/news?symbols=BOLT&limit=1", "news"), "headline"))
                .containsExactly("Bolt tightens");
    }

    @Test
    void theStreamHasAlpacasErrors() {
        AlpacaCaller.Socket anonymous = alice.socket("/v2/iex");
        anonymous.next();
        assertThat(anonymous.send("{'action':'subscribe','trades':['ACME']}").next())
                .contains(":401");
        assertThat(anonymous.send("{'action':'auth','key':'a','secret':'b'}").next())
                .contains(":402");
        assertThat(anonymous.next()).isEqualTo("closed");

        AlpacaCaller.Socket socket = authenticated("/v2/iex");
        assertThat(socket.send("[").next()).contains(":400");
        assertThat(socket.send("{'action':'subscribe','trades':['a b']}").next())
                .contains(":400");
        assertThat(socket.send("{'action':'subscribe','lulds':['ACME']}").next())
                .contains(":410");
        assertThat(logIn(socket).next()).contains(":403");
        String many = IntStream.range(0, 1_025)
                .mapToObj(number -> "'S" + number + "'")
                .collect(Collectors.joining(","));
        assertThat(socket.send("{'action':'subscribe','bars':[" + many + "]}").next())
                .contains(":405");
        for (String refusal : List.of("/v2/iex :406", "/v2/delayed_sip :409")) {
            AlpacaCaller.Socket other = alice.socket(refusal.split(" ", 2)[0]);
            other.next();
            assertThat(logIn(other).next()).contains(refusal.split(" ", 2)[1]);
        }
    }

    /** Buys ACME for Alice, and returns her last execution. */
    static JsonObject buy(Sandbox market, int shares) {
        String token = drive(market, "session", "{'trader':'alice'}").getString("accessToken");
        own(
                        market,
                        token,
                        "POST",
                        "/v1/order",
                        "{'symbol':'ACME','side':'buy','orderType':'market','quantity':'" + shares + "'}")
                .json();
        return objects(own(market, token, "GET", "/v1/execution", "").json().getJsonArray("executions")).stream()
                .max(Comparator.comparing(execution -> execution.getLong("sequence")))
                .orElseThrow();
    }

    static void operate(Sandbox market, String path, String body) {
        own(market, drive(market, "session", "{'trader':'operator'}").getString("accessToken"), "POST", path, body)
                .json();
    }

    private static void operate(String path, String body) {
        operate(sandbox, path, body);
    }

    /** The events of ACME by their type, in the form of REST. */
    private static Map<String, List<JsonObject>> until(
            AlpacaCaller.Socket socket, Predicate<Map<String, List<JsonObject>>> complete) {
        Map<String, List<JsonObject>> events = new HashMap<>();
        List.of("t", "q", "b", "u", "d", "s", "c", "x").forEach(type -> events.put(type, new ArrayList<>()));
        while (!complete.test(events)) {
            for (JsonObject event : objects(new JsonArray(socket.next()))) {
                if ("ACME".equals(event.remove("S"))) {
                    events.get(String.valueOf(event.remove("T"))).add(event);
                }
            }
        }
        return events;
    }

    private AlpacaCaller.Socket authenticated(String path) {
        AlpacaCaller.Socket socket = alice.socket(path);
        assertThat(socket.next()).isEqualTo("[{\"T\":\"success\",\"msg\":\"connected\"}]");
        assertThat(logIn(socket).next()).isEqualTo("[{\"T\":\"success\",\"msg\":\"authenticated\"}]");
        return socket;
    }

    private AlpacaCaller.Socket logIn(AlpacaCaller.Socket socket) {
        return socket.send("{'action':'auth','key':'" + alice.key() + "','secret':'" + alice.secret() + "'}");
    }

    private static void subscribe(AlpacaCaller.Socket socket, String channels) {
        assertThat(socket.send("{'action':'subscribe'," + channels + "}").next())
                .startsWith("[{\"T\":\"subscription\"");
    }

    private static void step(String duration) {
        drive(sandbox, "step", "{'duration':'" + duration + "'}");
    }

    private List<JsonObject> bars(String timeframeAndMore) {
        return rows("/v2/stocks/ACME/bars?timeframe=" + timeframeAndMore, "bars");
    }

    private List<JsonObject> rows(String path, String name) {
        return objects(alice.get(path).json().getJsonArray(name));
    }

    private static long sum(List<JsonObject> rows, String field) {
        return rows.stream().mapToLong(row -> row.getLong(field)).sum();
    }
}
