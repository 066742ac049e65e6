package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Paging, times and rate limits as a client sees them. The clock stands still, so that no limit refills. */
class ConventionsIT {
    private static TestGateway gateway;
    private static String operator;
    private static String ann;

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.inMemory(Map.of("gateway.address-rate", "1000", "gateway.caller-rate", "50"));
        operator = gateway.operator();
        gateway.openMarket(operator);
        ann = trader("ann");
        for (int i = 0; i < 3; i++) {
            expect(201, gateway.call("POST", "/v1/order", ann, order("buy", "10", "1")));
            String applicant = gateway.user(operator, "applicant" + i, "trader");
            expect(201, gateway.call("POST", "/v1/account", applicant, TestGateway.documents()));
        }
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource({"users, operator", "verifications, operator", "transfers, operator", "orders, ann", "events, ann"})
    void oneLoopReadsEveryList(String list, String caller) {
        String token = caller.equals("ann") ? ann : operator;
        List<Object> paged = new ArrayList<>();
        for (String after = ""; after != null; ) {
            JsonObject page = get("/v1/" + list + "?limit=1" + after, token);
            page.getJsonArray(list).forEach(paged::add);
            after = page.containsKey("next") ? "&after=" + page.getString("next") : null;
        }

        assertThat(paged)
                .hasSizeGreaterThan(1)
                .containsExactlyElementsOf(get("/v1/" + list, token).getJsonArray(list));
    }

    @Test
    void aTimeInIso8601ReachesTheExchangeAlsoFromInsideABatch() {
        String bob = trader("bob");
        JsonObject order = order("buy", "9", "1").put("timeInForce", "gtd").put("expireTime", "2023-11-15T01:00+01:00");

        expect(200, gateway.call("POST", "/v1/orders/batch", bob, batch(order, 1)));

        assertThat(get("/v1/orders", bob)
                        .getJsonArray("orders")
                        .getJsonObject(0)
                        .getLong("expireTime"))
                .isEqualTo(1_700_006_400_000_000L);
        assertThat(get("/v1/transfers?endTime=2023-11-14", bob).getJsonArray("transfers"))
                .isEmpty();
        assertThat(get("/v1/transfers?startTime=2023-11-14", bob).getJsonArray("transfers"))
                .hasSize(2);
    }

    @Test
    void anAnswerShowsTheLimitWithTheFewestCallsLeft() {
        String eve = trader("eve");
        assertThat(quota(gateway.call("GET", "/v1/time", Map.of(), ""))).startsWith("200 2000 ");

        assertThat(quota(gateway.call("GET", "/v1/orders/999", eve, null))).isEqualTo("404 100 98 1");
        assertThat(quota(gateway.call("POST", "/v1/orders/batch", eve, batch(order("buy", "9", "1"), 8))))
                .isEqualTo("200 100 90 1");
        for (int call = 0; call < 90; call++) {
            get("/v1/time", eve);
        }
        assertThat(quota(gateway.call("GET", "/v1/time", eve, null))).isEqualTo("429 100 0 2");
    }

    private static String trader(String name) {
        String token = gateway.user(operator, name, "trader");
        gateway.openAccount(operator, token);
        return token;
    }

    private static JsonObject batch(JsonObject order, int times) {
        return JsonObject.of("commands", Collections.nCopies(times, JsonObject.of("place", order)));
    }

    private static JsonObject get(String path, String token) {
        return expect(200, gateway.call("GET", path, token, null)).json();
    }

    private static String quota(Answer answer) {
        Map<String, String> headers = answer.headers();
        return "%s %s %s %s"
                .formatted(
                        answer.status(),
                        headers.get("ratelimit-limit"),
                        headers.get("ratelimit-remaining"),
                        headers.get("ratelimit-reset"));
    }
}
