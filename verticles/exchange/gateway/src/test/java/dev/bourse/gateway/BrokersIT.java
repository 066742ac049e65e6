package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code docs/guides/brokers.md} describes, by REST and WebSocket with the real core. */
class BrokersIT {
    private static final Pattern COMMAND =
            Pattern.compile("(?m)^(?:(?<variable>\\w+)=\\$\\()?(?:login (?<user>\\w+) '(?<password>.*)'"
                    + "|api \\$(?<token>\\w+) (?<method>\\w+) '?(?<path>[^'\\s]+)'?(?: '(?<body>[^']*)')?"
                    + "(?:\\n# (?<shown>.*))?)");

    @TempDir
    static Path folder;

    private static TestGateway gateway;
    private static String operator;

    /** The examples need a new exchange, and list the instrument for the other tests. */
    @BeforeAll
    static void theExamplesGiveTheResponsesThatTheDocumentShows() throws Exception {
        gateway = TestGateway.start(folder, TestGateway.UNLIMITED);
        operator = gateway.operator();
        expect(201, gateway.call("POST", "/v1/assets", operator, JsonObject.of("symbol", "USD", "decimals", 2)));
        Map<String, String> variables = new HashMap<>(Map.of("OPERATOR", operator));
        Matcher command = COMMAND.matcher(
                Files.readString(Path.of(System.getProperty("bourse.root", "../../.."), "docs", "guides/brokers.md")));
        while (command.find()) {
            if (command.group("user") != null) {
                variables.put(
                        command.group("variable"), gateway.logIn(command.group("user"), command.group("password")));
                continue;
            }
            Answer answer = gateway.call(
                    command.group("method"),
                    command.group("path").replace("$ID", variables.getOrDefault("ID", "")),
                    variables.get(command.group("token")),
                    command.group("body") == null ? null : new JsonObject(command.group("body")));
            if (command.group("variable") != null) {
                variables.put(
                        "ID",
                        answer.json()
                                .getJsonArray("allocations")
                                .getJsonObject(0)
                                .getString("id"));
            } else if (command.group("shown") == null) {
                assertThat(answer.body().toString()).as(command.group()).doesNotContain("\"code\"");
            } else {
                assertThat(has(answer.json(), new JsonObject(command.group("shown"))))
                        .as("%s gave %s", command.group(), answer.body())
                        .isTrue();
            }
        }
        assertThat(variables).containsKeys("NORA", "ID", "ADA");
    }

    private static boolean has(@Nullable Object actual, Object shown) {
        return switch (shown) {
            case JsonObject fields ->
                actual instanceof JsonObject all
                        && fields.fieldNames().stream()
                                .allMatch(name -> has(all.getValue(name), fields.getValue(name)));
            case JsonArray items ->
                actual instanceof JsonArray all
                        && all.size() == items.size()
                        && IntStream.range(0, all.size()).allMatch(i -> has(all.getValue(i), items.getValue(i)));
            default -> shown.equals(actual);
        };
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @Test
    void eachRoleHasItsRightsAndOnlyInItsOwnFirm() {
        int firm = firm("Roles", 1);
        Map<String, String> rights = new HashMap<>();
        for (String role : List.of("admin", "trader", "risk", "back-office", "viewer", "none")) {
            rights.put(role, rights(member(firm, role), firm));
        }
        rights.put("other admin", rights(member(firm("Other", 1), "admin"), firm));

        assertThat(rights)
                .isEqualTo(Map.of(
                        "admin",
                        "read trade cancel limit allocate withdraw manage kill",
                        "trader",
                        "read trade cancel allocate",
                        "risk",
                        "read cancel limit kill",
                        "back-office",
                        "read allocate withdraw",
                        "viewer",
                        "read",
                        "none",
                        "",
                        "other admin",
                        ""));
        assertThat(gateway.call("GET", "/v1/audit?call=setAccountLimits&user=risk" + firm, operator, null)
                        .json()
                        .getJsonArray("entries"))
                .hasSize(2);
    }

    private static String rights(String token, int firm) {
        int account = firm + 1;
        JsonObject limit = JsonObject.of("maxOrderLots", 5);
        JsonObject part = JsonObject.of("receiver", account, "quantity", "1", "reference", "a");
        Map<String, Answer> tried = new LinkedHashMap<>();
        tried.put("read", gateway.call("GET", "/v1/events?account=" + account, token, null));
        tried.put("trade", gateway.call("POST", "/v1/order", token, buy(account)));
        tried.put("cancel", gateway.call("DELETE", "/v1/orders/all?account=" + firm, token, null));
        tried.put("limit", gateway.call("PUT", "/v1/accounts/" + account + "/limits", token, limit));
        tried.put("limit the firm", gateway.call("PUT", "/v1/accounts/" + firm + "/limits", token, limit));
        tried.put(
                "allocate",
                gateway.call(
                        "POST",
                        "/v1/allocations",
                        token,
                        JsonObject.of(
                                "account",
                                account,
                                "symbol",
                                "ACME",
                                "side",
                                "buy",
                                "allocations",
                                JsonArray.of(part))));
        tried.put(
                "withdraw",
                gateway.call(
                        "POST",
                        "/v1/withdrawals?account=" + account,
                        token,
                        JsonObject.of("asset", "USD", "amount", "1", "reference", "a")));
        tried.put("manage", gateway.call("GET", "/v1/firms/" + firm + "/members", token, null));
        String killSwitch = "/v1/accounts/" + firm + "/killSwitch";
        tried.put("kill", gateway.call("PUT", killSwitch, token, JsonObject.of("engaged", true)));
        tried.put("release", gateway.call("PUT", killSwitch, token, JsonObject.of("engaged", false)));
        tried.values().removeIf(answer -> answer.status() == 403);
        return String.join(" ", tried.keySet());
    }

    @Test
    void aRefusedAllocationNamesTheOneRuleThatItBreaks() {
        int firm = firm("Blocks", 1);
        expect(200, gateway.call("PUT", "/v1/firms", operator, JsonObject.of("name", "Blocks", "maxAccounts", 3)));
        String admin = member(firm, "admin");
        JsonObject block = JsonObject.of("accounts", JsonArray.of(JsonObject.of("name", "Block", "block", true)));
        gateway.call("POST", "/v1/firms/" + firm + "/accounts", operator, block);
        JsonObject part = JsonObject.of("receiver", firm + 1, "quantity", "1", "reference", "a");
        JsonObject body = JsonObject.of("symbol", "ACME", "side", "sell", "allocations", JsonArray.of(part));

        assertThat(gateway.call("POST", "/v1/allocations", admin, body.put("account", firm + 1))
                        .json()
                        .encode())
                .contains("Account " + (firm + 1) + " is not a block account");
        assertThat(gateway.call("POST", "/v1/allocations", admin, body.put("account", firm + 2))
                        .json()
                        .encode())
                .contains("Account " + (firm + 2) + " has no sales of ACME left to allocate");
        block.getJsonArray("accounts").getJsonObject(0).put("block", false);
        assertThat(gateway.call("POST", "/v1/firms/" + firm + "/accounts", operator, block)
                        .json()
                        .encode())
                .contains("The firm's account 'Block' already exists and is a block account");
    }

    @Test
    void aFirmCannotLiftTheLimitThatAnOperatorHasSetForOneOfItsAccounts() {
        int firm = firm("Limited", 1);
        String admin = member(firm, "admin");
        String path = "/v1/accounts/" + (firm + 1) + "/limits";
        expect(200, gateway.call("PUT", path, operator, JsonObject.of("maxOrderLots", 2)));

        expect(200, gateway.call("PUT", path, admin, JsonObject.of("maxOrderLots", 100, "maxDayLots", 50)));

        assertThat(gateway.call("POST", "/v1/order", admin, buy(firm + 1).put("quantity", "3"))
                        .code())
                .isEqualTo("max-order-quantity");
        JsonObject read = gateway.call("GET", path, admin, null).json();
        assertThat(Stream.of("limits", "operatorLimits", "firmLimits")
                        .map(read::getJsonObject)
                        .map(limits -> limits.getString("maxOrderLots") + " " + limits.getString("maxDayLots")))
                .containsExactly("2 50", "2 null", "100 50");
    }

    @Test
    void aStreamHasTheEventsOfTheAccountsThatItsMemberMayReadNow() throws Exception {
        int firm = firm("Streams", 2);
        fund(firm + 1);
        fund(firm + 2);
        try (SocketClient viewer = new SocketClient(gateway).logIn(member(firm, "viewer"))) {
            viewer.send("{\"type\":\"subscribe\"}");
            viewer.next();
            viewer.send("{\"type\":\"cancel-on-disconnect\"}");
            assertThat(viewer.next().getJsonObject("problem").getString("code")).isEqualTo("firm-right-missing");
            try (SocketClient trader = new SocketClient(gateway).logIn(member(firm, "trader"))) {
                trader.placeUntilDisconnect(300, buy(firm + 1));
                assertThat(viewer.next().getInteger("account")).isEqualTo(firm + 1);
                expect(
                        200,
                        gateway.call(
                                "PUT",
                                "/v1/firms/" + firm + "/members/viewer" + firm,
                                operator,
                                JsonObject.of("role", "viewer", "accounts", JsonArray.of(firm + 2))));

                trader.placeUntilDisconnect(300, buy(firm + 1));
                String visible = trader.placeUntilDisconnect(300, buy(firm + 2));
                trader.socket.close();

                assertThat(viewer.events(2)).containsExactly("accepted " + visible, "cancelled " + visible);
            }
        }
    }

    /** With {@code -Dbourse.trading.customers=10000}, all customers trade. */
    @Test
    void concurrentOrdersOfABrokerWithTenThousandCustomersStopExactlyAtTheLimits() throws Exception {
        int trading = Integer.getInteger("bourse.trading.customers", 40);
        int firm = firm("Large", 10_000);
        List<Integer> customers = IntStream.range(0, trading)
                .mapToObj(i -> firm + 1 + i * (10_000 / trading))
                .toList();
        for (int customer : customers) {
            fund(customer);
            limitPosition(customer, 2);
        }
        limitPosition(firm, trading * 3 / 2);
        String trader = member(firm, "trader");

        List<String> outcomes = new ArrayList<>();
        try (ExecutorService connections = Executors.newFixedThreadPool(4)) {
            Callable<List<String>> buying = () -> buyForEach(trader, customers);
            for (var done : connections.invokeAll(Collections.nCopies(4, buying))) {
                outcomes.addAll(done.get());
            }
        }

        Map<String, Long> counts = outcomes.stream()
                .collect(Collectors.groupingBy(outcome -> outcome, HashMap::new, Collectors.counting()));
        assertThat(counts.remove("max-position")).isPositive();
        assertThat(counts.remove("firm-max-position")).isPositive();
        assertThat(counts)
                .allSatisfy(
                        (customer, bought) -> assertThat(bought).as(customer).isBetween(1L, 2L));
        assertThat(counts.values().stream().reduce(0L, Long::sum)).isEqualTo(trading * 3 / 2);
    }

    /** Returns the customer of each accepted order, and the code of each rejection. */
    private static List<String> buyForEach(String trader, List<Integer> customers) throws Exception {
        List<String> outcomes = new ArrayList<>();
        try (SocketClient client = new SocketClient(gateway).logIn(trader)) {
            for (int customer : customers) {
                client.send(JsonObject.of("type", "call", "call", "placeOrder", "body", buy(customer))
                        .encode());
                JsonObject problem = client.next().getJsonObject("problem");
                outcomes.add(problem == null ? String.valueOf(customer) : problem.getString("code"));
            }
        }
        return outcomes;
    }

    /** Creates a firm, whose accounts have the numbers after its own. */
    private static int firm(String name, int accounts) {
        int firm = expect(
                        200,
                        gateway.call(
                                "PUT", "/v1/firms", operator, JsonObject.of("name", name, "maxAccounts", accounts)))
                .json()
                .getInteger("firm");
        for (int first = 0; first < accounts; first += 100) {
            List<JsonObject> names = IntStream.range(first, Math.min(accounts, first + 100))
                    .mapToObj(i -> JsonObject.of("name", "customer " + i))
                    .toList();
            expect(
                    200,
                    gateway.call(
                            "POST", "/v1/firms/" + firm + "/accounts", operator, JsonObject.of("accounts", names)));
        }
        return firm;
    }

    private static String member(int firm, String role) {
        JsonObject member = JsonObject.of("user", role + firm, "password", TestGateway.PASSWORD, "role", role);
        expect(201, gateway.call("POST", "/v1/firms/" + firm + "/members", operator, member));
        return gateway.logIn(role + firm, TestGateway.PASSWORD);
    }

    private static void fund(int account) {
        expect(201, gateway.call("POST", "/v1/deposits", operator, TestGateway.deposit(account, "USD", "1000", 1)));
    }

    private static void limitPosition(int account, int lots) {
        expect(
                200,
                gateway.call(
                        "PUT",
                        "/v1/accounts/" + account + "/limits",
                        operator,
                        JsonObject.of("maxPositionLots", lots)));
    }

    private static JsonObject buy(int account) {
        return TestGateway.order("buy", "100", "1").put("symbol", "ACME").put("account", account);
    }
}
