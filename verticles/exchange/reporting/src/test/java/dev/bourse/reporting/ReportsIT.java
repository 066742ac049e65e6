package dev.bourse.reporting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractCalls;
import dev.bourse.platform.http.OpenApiLibrary;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.TestSessions;
import dev.bourse.reporting.rest.ReportingApi;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Reports by REST, from a real PostgreSQL")
@ExtendWith(VertxExtension.class)
class ReportsIT {
    /** A call in the documentation, and the response below it. */
    private static final Pattern EXAMPLE =
            Pattern.compile("/v1/reports/([^'\\s]+)'\n```\n\n```(json|csv)\n(.*?)```", Pattern.DOTALL);

    private static final TestSessions SESSIONS = TestSessions.standingStill();
    private static Vertx vertx;
    private static HttpClientAgent http;
    private static final TestNode NODE = TestNode.alone();
    private static final ExampleMarket MARKET = ExampleMarket.create();
    private static final String URL = TestPostgres.create();
    private static @Nullable HttpServer gateway;

    private static final ReportingGroup GROUP =
            new ReportingGroup(settings -> MARKET.exchange, Optional.of(SESSIONS.local(ReportsIT::gatewayOrigin)));

    private record Answer(int status, String type, Buffer body) {
        JsonObject json() {
            return new JsonObject(body);
        }

        JsonArray rows() {
            assertThat(status).as(body.toString()).isEqualTo(200);
            return json().getJsonArray("rows");
        }
    }

    private static Optional<Origin> gatewayOrigin() {
        return gateway == null ? Optional.empty() : Origin.of("http://127.0.0.1:" + gateway.actualPort());
    }

    @BeforeAll
    static void start(Vertx started) {
        vertx = started;
        http = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(32));
        // The gateway says that each trader has account 1.
        gateway = vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .setStatusCode(request.getParam("account", "1").equals("1") ? 200 : 403)
                        .end("{\"account\":1,\"legalName\":\"Ada Example\",\"detail\":\"The own account is 1\"}"))
                .listen(0, "127.0.0.1")
                .await();
        Settings settings = settings();
        GROUP.check(settings);
        assertThat(settings.faults()).isEmpty();
        GROUP.deploy(SESSIONS.withClock(NODE.node()), settings).mapEmpty().await();
        await().until(
                        () -> get("trades", token(Role.AUDITOR)).json().getLong("sequence", 0L),
                        equalTo(MARKET.exchange.size()));
        awaitLive(GROUP);
    }

    private static void awaitLive(ReportingGroup group) {
        await().until(
                        () -> get(group, "live/turnover", token(Role.AUDITOR))
                                .json()
                                .getLong("sequence"),
                        equalTo(MARKET.exchange.size()));
    }

    private static Settings settings() {
        return Settings.of(Map.of(
                "reporting.port",
                "0",
                "reporting.max-requests",
                "10000",
                "reporting.snapshot-interval",
                "0s",
                "database.url",
                URL,
                "calendar",
                "us-equities"));
    }

    @AfterAll
    static void stop() {
        GROUP.stop().mapEmpty().await();
        NODE.close();
    }

    private static String token(Role role) {
        return "Bearer " + SESSIONS.token(role, "session");
    }

    private static Answer get(String report, String authorization) {
        return get(GROUP, report, authorization);
    }

    private static Answer get(ReportingGroup group, String report, String authorization) {
        return send(group, report, authorization).await();
    }

    private static Future<Answer> send(ReportingGroup group, String report, String authorization) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.GET)
                .setHost("127.0.0.1")
                .setPort(group.port())
                .setURI(report.startsWith("/") ? report : "/v1/reports/" + report);
        if (!authorization.isEmpty()) {
            options.putHeader("Authorization", authorization);
        }
        Promise<Answer> answered = Promise.promise();
        vertx.runOnContext(run -> http.request(options)
                .compose(request -> request.send())
                .compose(response -> response.body()
                        .map(body -> new Answer(
                                response.statusCode(), String.valueOf(response.getHeader("Content-Type")), body)))
                .onComplete(answered));
        return answered.future();
    }

    @Test
    @DisplayName("a user whose reports hang takes only a share of the database, and others get theirs")
    void sharesOfTheDatabase() throws SQLException {
        String eve = "Bearer " + SESSIONS.token("eve", Role.TRADER, "eve");
        Database database = Database.of(vertx, DatabaseOptions.from(settings(), "reporting"));
        List<Future<Answer>> hanging;
        try (Connection connection = database.connectBlocking();
                Statement lock = connection.createStatement()) {
            connection.setAutoCommit(false);
            lock.execute("LOCK reporting.orders");
            hanging =
                    Stream.generate(() -> send(GROUP, "orders", eve)).limit(20).toList();
            await().until(() -> hanging.stream().filter(Future::isComplete).count(), equalTo(12L));

            assertThat(get("trades", token(Role.TRADER)).rows()).isNotEmpty();
            assertThat(get("live/turnover", token(Role.AUDITOR)).status()).isEqualTo(200);
        }
        assertThat(hanging).map(answer -> answer.await().status()).containsOnly(200, 429);
        database.close().await();
    }

    @Test
    @DisplayName("the examples in docs/guides/reports.md are what an auditor gets")
    void documentation() throws IOException {
        Path page = Path.of(System.getProperty("bourse.root", "../../.."), "docs", "guides/reports.md");
        String text = Files.readString(page);
        Set<String> formats = new TreeSet<>();
        String current = EXAMPLE.matcher(text).replaceAll(example -> {
            String call = example.group(1);
            formats.add(call.replaceAll("\\?.*", "") + " " + example.group(2));
            Answer answer = get(call, token(Role.AUDITOR));
            assertThat(answer.status).as(call).isEqualTo(200);
            String shown = example.group(2).equals("json")
                    ? answer.json().encodePrettily() + "\n"
                    : answer.body.toString().replace("\r\n", "\n");
            String found = example.group();
            return Matcher.quoteReplacement(
                    found.substring(0, found.length() - example.group(3).length() - "```".length()) + shown + "```");
        });
        if (Boolean.getBoolean("bourse.write.docs")) {
            Files.writeString(page, current);
        }
        assertThat(Files.readString(page)).isEqualTo(current);
        assertThat(formats)
                .containsExactlyInAnyOrder(
                        "trades json",
                        "trades csv",
                        "orders csv",
                        "tax csv",
                        "tax json",
                        "journal csv",
                        "journal json",
                        "settlement csv",
                        "customers csv",
                        "execution csv",
                        "compliance csv",
                        "reconciliation csv",
                        "reconciliation json",
                        "live/accounts json",
                        "live/turnover json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "settlement?date=2026-01-05", "customers", "execution", "compliance"})
    @DisplayName("reports that are documented only as CSV have the same values in JSON")
    void jsonMatchesCsv(String report) {
        Answer csv = get(report + (report.contains("?") ? "&" : "?") + "format=csv", token(Role.AUDITOR));
        List<String> lines = csv.body.toString().lines().toList();
        List<String> header = List.of(lines.getFirst().split(","));

        assertThat(get(report, token(Role.AUDITOR)).rows().stream().map(JsonObject.class::cast))
                .isNotEmpty()
                .allSatisfy(row -> assertThat(row.fieldNames()).isSubsetOf(header))
                .map(row -> header.stream().map(name -> row.getString(name, "")).collect(Collectors.joining(",")))
                .containsExactlyElementsOf(lines.subList(1, lines.size()));
    }

    @Test
    @DisplayName("all pages together have each execution once, newest first")
    void pages() {
        List<Long> sequences = new ArrayList<>();
        Optional<String> next = Optional.of("");
        while (next.isPresent()) {
            Answer page = get("trades?limit=3" + next.get(), token(Role.AUDITOR));
            page.rows().forEach(row -> sequences.add(((JsonObject) row).getLong("sequence")));
            next = Optional.ofNullable(page.json().getString("next")).map(key -> "&after=" + key);
        }
        assertThat(sequences)
                .hasSize(22)
                .doesNotHaveDuplicates()
                .isSortedAccordingTo((one, other) -> Long.compare(other, one));
    }

    @Test
    @DisplayName("account 1 buys 20 shares for 2,010.00, sells 12 for 1,260.00 and pays 3.27 in fees")
    void settlement() {
        assertThat(get("settlement?date=2026-01-05", token(Role.AUDITOR)).rows().stream()
                        .map(JsonObject.class::cast)
                        .map(row -> row.getInteger("account") + " " + row.getString("amount") + " "
                                + row.getString("asset") + " on " + row.getString("settlementDate")))
                .containsExactly(
                        "0 3.27 USD on 2026-01-06",
                        "1 8 ACME on 2026-01-06",
                        "1 -753.27 USD on 2026-01-06",
                        "2 -8 ACME on 2026-01-06",
                        "2 750.00 USD on 2026-01-06");
    }

    @Test
    @DisplayName("an order that buys half at 100 and half at 101 is 50 basis points worse than the touch of 100")
    void bestExecution() {
        assertThat(get("execution?account=1", token(Role.AUDITOR)).rows().stream()
                        .map(JsonObject.class::cast)
                        .map(row -> row.getString("side") + " " + row.getString("averagePrice") + " "
                                + row.getString("touch") + " " + row.getString("costBps")))
                .containsExactly("sell 105 105.00 0.00", "buy 100.5 100.00 50.00");
    }

    @Test
    @DisplayName("the checks find the wash trade and the layering of account 4, and nothing else on that day")
    void compliance() {
        JsonArray findings = get("compliance?startTime=1767700800000000", token(Role.OPERATOR))
                .rows();

        assertThat(findings.stream()
                        .map(JsonObject.class::cast)
                        .filter(row -> !row.getString("check").equals("large-order"))
                        .map(row -> row.getString("check") + " " + row.getInteger("account") + " "
                                + row.getInteger("counterparty") + " " + row.getInteger("orders") + " "
                                + row.getString("quantity")))
                .containsExactlyInAnyOrder("layering 4 null 5 150", "wash-trade 3 4 2 5");
    }

    @Test
    @DisplayName("the balances of the exchange, the ledger and the reports are equal")
    void reconciliation() {
        Answer equal = get("reconciliation", token(Role.AUDITOR));
        assertThat(equal.rows()).isEmpty();
        assertThat(equal.json().getInteger("compared")).isEqualTo(14);
        assertThat(get("reconciliation?all=true", token(Role.AUDITOR)).rows()).hasSize(15);
    }

    @Test
    @DisplayName("allocated trades count for the customers in tax and settlement, and no longer for the block account")
    void allocations() {
        assertThat(columns("tax?account=2000002", "cost", "proceeds")).containsExactly("1007.67 1018.98");
        assertThat(columns("tax?account=2000001")).isEmpty();
        assertThat(get("tax?account=2000000", token(Role.AUDITOR)).status).isEqualTo(422);
        assertThat(columns("settlement?date=2026-01-07&account=2000000", "account", "amount"))
                .containsExactly("2000002 10", "2000002 -996.36");
        assertThat(columns("trades?account=2000003", "account", "price", "fee", "liquidity"))
                .containsExactly("2000004 100.667 1.01 allocation");
    }

    private static Stream<String> columns(String report, String... names) {
        return get(report, token(Role.AUDITOR)).rows().stream()
                .map(row -> Stream.of(names).map(((JsonObject) row)::getString).collect(Collectors.joining(" ")));
    }

    @Test
    @DisplayName("a process that waits to replace the writer has the same live and stored reports")
    void standby() {
        ReportingGroup standby =
                new ReportingGroup(settings -> MARKET.exchange, Optional.of(SESSIONS.local(Optional::empty)));
        standby.deploy(SESSIONS.withClock(NODE.node()), settings()).await();
        try {
            awaitLive(standby);
            for (String report : List.of("live/accounts", "live/turnover?period=all", "trades")) {
                assertThat(get(standby, report, token(Role.AUDITOR)).json())
                        .isEqualTo(get(report, token(Role.AUDITOR)).json());
            }
        } finally {
            standby.stop().await();
        }
    }

    @Test
    @DisplayName("a trader sees only the own account")
    void ownAccount() {
        String trader = token(Role.TRADER);
        assertThat(get("trades", trader).rows())
                .hasSize(3)
                .allSatisfy(row ->
                        assertThat(((JsonObject) row).getInteger("account")).isEqualTo(1));
        assertThat(get("trades?account=1", trader).rows()).hasSize(3);
        assertThat(get("trades?account=2", trader).json().getString("detail")).isEqualTo("The own account is 1");
        assertThat(get("tax", trader).rows()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        trades                                   |         | 401 | not-authenticated
        compliance                               | TRADER  | 403 | not-allowed
        reconciliation                           | TRADER  | 403 | not-allowed
        trades?account=2                         | TRADER  | 403 | not-allowed
        journal?account=2                        | TRADER  | 403 | not-allowed
        journal                                  | AUDITOR | 400 | missing-parameter
        tax                                      | AUDITOR | 400 | missing-parameter
        trades?symbol=NONE                       | AUDITOR | 404 | unknown-instrument
        trades?symbol=A'%3BDROP%20TABLE%20x      | AUDITOR | 404 | unknown-instrument
        trades?symbol=A%00                       | AUDITOR | 400 | invalid-parameter
        trades?after=1                           | AUDITOR | 400 | invalid-parameter
        trades?after=1.1)%20OR%20(1=1            | AUDITOR | 400 | invalid-parameter
        trades?limit=10001                       | AUDITOR | 400 | invalid-parameter
        trades?acount=1                          | AUDITOR | 400 | unknown-parameter
        settlement                               | AUDITOR | 400 | missing-parameter
        settlement?date=2026-02-31               | AUDITOR | 400 | invalid-parameter
        compliance?check=all'%20OR%20'1'='1      | AUDITOR | 400 | invalid-parameter
        nothing                                  | AUDITOR | 404 | unknown-path
        """)
    @DisplayName("bad requests get a problem document that names the fault")
    void problems(String call, @Nullable String role, int status, String code) {
        Answer answer = get(call, role == null ? "" : token(Role.valueOf(role)));

        assertThat(answer.type).isEqualTo("application/problem+json");
        assertThat(answer.json().getString("code")).isEqualTo(code);
        assertThat(answer.status).isEqualTo(status);
    }

    @Test
    @DisplayName("each call of the contract is allowed only for the roles that it names, and its answer is valid")
    void contract() {
        Map<String, Integer> answered = new TreeMap<>();
        Map<String, Integer> expected = new TreeMap<>();
        JsonObject document = Contract.read(vertx, ReportingApi.GROUP).await().document();
        for (ContractCalls.Made made : ContractCalls.all(document)) {
            String target = made.target() + (made.operation().matches("(tax|journal)Report") ? "?account=1" : "");
            for (Role role : EnumSet.range(Role.PUBLIC, Role.AUDITOR)) {
                Answer answer = get(target, role == Role.PUBLIC ? "" : token(role));
                answered.put(made + " " + role, answer.status);
                expected.put(
                        made + " " + role,
                        made.roles().contains(role.wireName()) ? 200 : role == Role.PUBLIC ? 401 : 403);
            }
            Buffer answer = get(target, token(Role.AUDITOR)).body;
            OpenApiLibrary.check(vertx, ReportingApi.GROUP, made.operation(), answer)
                    .await();
        }
        assertThat(answered).isEqualTo(expected).hasSizeGreaterThan(20);
    }

    @Test
    @DisplayName("no call of the contract ignores unknown or empty parameters")
    void unknownAndEmptyParameters() throws Exception {
        JsonObject document = Contract.read(vertx, ReportingApi.GROUP).await().document();
        assertThat(ContractCalls.unexpectedErrors(
                        document, target -> get(target, token(Role.AUDITOR)).json()))
                .isEmpty();
    }
}
