package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static dev.bourse.platform.http.Strangers.head;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.client.ApiCredentials;
import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.platform.http.Strangers;
import io.vertx.core.json.JsonObject;
import java.net.Socket;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A client uses up all it can of one API, while Ann uses all APIs without an error. Both have the same address. The
 * clock stands still during a test, so no limit refills and no timeout frees anything.
 */
@Timeout(120)
class NoisyNeighbourIT {
    private static final int SHARE = 10;
    private static final long SECOND = 1_000_000_000L;

    @TempDir
    static Path folder;

    private static TestGateway gateway;
    private static String operator;
    private static String ann;
    private static String refreshToken;
    private static ApiCredentials annsKey;
    private static String eve;
    private static int names;

    private Strangers strangers;

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.start(
                folder,
                Map.of(
                        "gateway.binary",
                        "true",
                        "gateway.binary-port",
                        "0",
                        "gateway.address-rate",
                        "40",
                        "gateway.caller-rate",
                        "20",
                        "gateway.attempts-per-minute",
                        "300",
                        "gateway.max-connections-of-address",
                        String.valueOf(SHARE),
                        "gateway.max-unverified-of-address",
                        "15",
                        "gateway.max-unverified-files",
                        "1",
                        "gateway.access-lifetime",
                        "1h"));
        operator = gateway.operator();
        gateway.openMarket(operator);
        ann = gateway.user(operator, "ann", "trader");
        gateway.openAccountWithDestination(operator, ann);
        annsKey = key(ann);
        refreshToken = logIn("ann").json().getString("refreshToken");
        eve = gateway.user(operator, "eve", "trader");
        gateway.openAccountWithDestination(operator, eve);
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @BeforeEach
    void refill() {
        gateway.nowNanos.addAndGet(20 * SECOND);
    }

    @BeforeEach
    void createStrangers() {
        strangers = new Strangers(gateway.port());
    }

    @AfterEach
    void disconnect() {
        strangers.close();
    }

    @Test
    void strangersUseUpTheCallsAndTheLoginsOfTheAddress() throws Exception {
        untilLimited(() -> gateway.call("GET", "/v1/time", Map.of(), ""));
        untilLimited(() -> logIn("nobody" + names++));
        untilLimited(() -> gateway.call("GET", "/v1/orders", "forged", null));

        annUsesAllApis();
    }

    @Test
    void aLargeAnswerCountsAsManyCalls() {
        int answers = 0;
        while (gateway.call("GET", "/openapi.json", eve, null).status() == 200) {
            assertThat(++answers).as("of a burst of 40 calls").isLessThan(10);
        }
    }

    @Test
    void strangersHoldAllConnectionsOfTheAddressWithUnfinishedBodies() throws Exception {
        Socket oldest = strangers.open(Strangers.unfinished("POST /v1/session"));
        strangers.open(3 * SHARE, Strangers.unfinished("POST /v1/session"));
        Strangers.untilClosed(oldest);

        annUsesAllApis();
    }

    @Test
    void strangersHoldAllWebSocketsAndBinaryConnectionsOfTheAddress() throws Exception {
        try (SocketClient socket = new SocketClient(gateway).logIn(ann);
                BinaryMember member = logOn(annsKey);
                Strangers binary = new Strangers(gateway.binaryPort())) {
            List<Socket> sockets = Stream.generate(() -> strangers.open(head("GET /v1/stream", Strangers.UPGRADE)))
                    .filter(opened -> Strangers.status(opened) == 101)
                    .limit(SHARE + 1)
                    .toList();
            assertThat(Strangers.untilSocketClosed(sockets.getFirst())).contains("can have at most 10 WebSockets");
            Strangers.untilClosed(binary.open(SHARE + 1, "").getFirst());

            trade(socket);
            trade(member);
            annUsesAllApis();
        }
    }

    @Test
    void aUserWhoOpensConnectionsWithoutEndLosesOnlyItsOwn() throws Exception {
        ApiCredentials key = key(eve);
        List<SocketClient> sockets = new ArrayList<>();
        List<BinaryMember> members = new ArrayList<>();
        for (int i = 0; i <= SHARE; i++) {
            sockets.add(new SocketClient(gateway).logIn(eve));
            members.add(logOn(key));
        }
        assertThat(sockets.getFirst().closed.get()).startsWith("1013");
        members.getFirst().end();

        annUsesAllApis();
        sockets.forEach(SocketClient::close);
        for (BinaryMember member : members) {
            member.close();
        }
    }

    @Test
    void aUserWhoHasUsedUpItsRateCanStillCancelThroughEachApi() throws Exception {
        try (SocketClient socket = new SocketClient(gateway).logIn(eve);
                BinaryMember member = logOn(key(eve))) {
            untilLimited(() -> gateway.call("POST", "/v1/order", eve, order("buy", "1", "1")));
            while (BinaryVenue.place(member, order -> BinaryVenue.buy(order, "o" + names++))
                    .equals("confirmed")) {
                assertThat(names).isLessThan(1_000);
            }

            JsonObject cancel = JsonObject.of("cancel", JsonObject.of("id", "999999"));
            expect(
                    200,
                    gateway.call(
                            "POST",
                            "/v1/orders/batch",
                            eve,
                            JsonObject.of("commands", Collections.nCopies(3, cancel))));
            expect(200, gateway.call("DELETE", "/v1/orders/all", eve, null));
            assertThat(call(socket, "cancelAll", JsonObject.of()).getInteger("status"))
                    .isEqualTo(200);
            member.client.cancelAll(all -> {});
            assertThat(member.answer()).isEqualTo("confirmed");
        }
        annUsesAllApis();
    }

    @Test
    void unverifiedUsersHoldUnfinishedUploadsAndUseUpTheRegistrationsOfTheAddress() throws Exception {
        String applicant = register("applicant");
        String upload = "PUT /v1/account/documents/" + "0a".repeat(32);
        List<Socket> uploads = new ArrayList<>();
        for (int i = 0; i < 14; i++) {
            uploads.add(
                    strangers.open(Strangers.unfinished(upload, "Authorization: Bearer " + register("mallory" + i))));
        }
        Strangers.untilClosed(uploads.getFirst());
        Answer refused = gateway.call("POST", "/v1/user", (String) null, credentials("one-more"));
        assertThat(refused.json().getString("detail")).startsWith("At most 15 unverified users can register");
        expect(
                201,
                gateway.call(
                        "POST",
                        "/v1/user",
                        Map.of("X-Forwarded-For", "192.0.2.1"),
                        credentials("elsewhere").encode()));

        expect(200, send(applicant, "scan"));
        annUsesAllApis();
    }

    @Test
    void aUserWhoAppliesAgainAndAgainHasOnlyTheFilesOfTheLastApplication() throws Exception {
        String applicant = gateway.user(operator, "fickle", "trader");
        for (String scan : List.of("first", "second", "third")) {
            expect(200, send(applicant, scan));
        }

        assertThat(TestDatabase.texts(
                        TestDatabase.of(folder), "SELECT sha256 FROM gateway.documents WHERE user_name = 'fickle'"))
                .containsExactly(digest("third"));
    }

    @Test
    void theFilesOfUnverifiedUsersHaveARoomWithAShareForEachAddress() throws Exception {
        String scan = "x".repeat(6_000);
        String hoarder = register("hoarder", "192.0.2.2");
        String stranger = register("stranger", "192.0.2.3");
        expect(200, send(hoarder, scan));
        expect(200, send(hoarder, scan));
        expect(429, send(register("accomplice", "192.0.2.2"), scan));
        expect(200, send(stranger, scan));

        TestDatabase.texts(
                TestDatabase.of(folder),
                "UPDATE gateway.documents SET content = repeat('x', 999000)::bytea"
                        + " WHERE user_name = 'hoarder' RETURNING sha256");
        expect(503, send(stranger, scan));
        expect(200, send(gateway.user(operator, "customer", "trader"), scan));
        expect(200, send(hoarder, "a small one"));
    }

    @Test
    void whoHasMerelyRegisteredAddsOnlyTenApplicationsToTheJournal() {
        String idler = register("idler", "192.0.2.4");
        for (int i = 0; i < 10; i++) {
            expect(201, gateway.call("POST", "/v1/account", idler, TestGateway.documents()));
        }
        long before = newestOutput();

        expect(429, gateway.call("POST", "/v1/account", idler, TestGateway.documents()));
        assertThat(List.of(
                        gateway.call("POST", "/v1/order", idler, order("buy", "10", "1")),
                        gateway.call("DELETE", "/v1/orders/all", idler, null),
                        gateway.call("DELETE", "/v1/transfers/999999999", idler, null),
                        gateway.call(
                                "POST",
                                "/v1/deposits/requests",
                                idler,
                                JsonObject.of("asset", "USD", "amount", "1", "reference", "r"))))
                .extracting(Answer::code)
                .containsOnly("account-not-verified");
        assertThat(gateway.call("GET", "/v1/execution?after=999999999", idler, null)
                        .code())
                .isEqualTo("model-behind");
        assertThat(newestOutput()).isEqualTo(before);
    }

    @Test
    void theThiefOfASessionCannotKeepItsOwnerFromLockingHimOut() {
        String thief = gateway.user(operator, "victim", "trader");
        String freeze = "/v1/accounts/" + gateway.openAccountWithDestination(operator, thief) + "/withdrawalFreeze";
        String key = gateway.key(thief).id();
        JsonObject large = JsonObject.of("label", "x".repeat(15_000));
        for (int i = 0; i < 160; i++) {
            gateway.nowNanos.addAndGet(SECOND / 10);
            gateway.call("PUT", freeze, thief, large);
            gateway.call("POST", "/v1/keys", thief, large);
        }
        untilLimited(() -> gateway.call("PUT", freeze, thief, large));
        untilLimited(() -> gateway.call("DELETE", "/v1/keys/" + "a".repeat(22), thief, null));
        untilLimited(() -> gateway.call("DELETE", "/v1/orders/all", thief, null));

        String owner = gateway.logIn("victim", TestGateway.PASSWORD);
        expect(200, gateway.call("PUT", freeze, owner, JsonObject.of("frozen", true)));
        expect(200, gateway.call("DELETE", "/v1/orders/all", owner, null));
        expect(200, gateway.call("DELETE", "/v1/keys/" + key, owner, null));
        expect(
                200,
                gateway.call(
                        "PUT",
                        "/v1/user/password",
                        owner,
                        JsonObject.of("password", TestGateway.PASSWORD, "newPassword", "a barge full of onions")));
        expect(401, gateway.call("GET", "/v1/orders", thief, null));
    }

    @Test
    void aUserCannotFillTheAuditLog() throws Exception {
        String writer = gateway.user(operator, "writer", "trader");
        JsonObject large = JsonObject.of("label", "x".repeat(15_000));
        int entries = 0;
        // The clock moves on just enough for the rate of calls.
        while (gateway.call("POST", "/v1/keys", writer, large).status() == 400) {
            gateway.nowNanos.addAndGet(SECOND / 20);
            assertThat(++entries).isLessThan(150);
        }

        expect(200, gateway.call("DELETE", "/v1/session", writer, null));
        annUsesAllApis();
    }

    @Test
    void aForeignHostNameIsRefused() {
        assertThat(strangers.status("GET /v1/time HTTP/1.1\r\nHost: evil.example\r\n\r\n"))
                .isEqualTo(421);
    }

    private static void annUsesAllApis() throws Exception {
        expect(201, logIn("ann"));
        refreshToken = expect(
                        200,
                        gateway.call("PUT", "/v1/session", (String) null, JsonObject.of("refreshToken", refreshToken)))
                .json()
                .getString("refreshToken");
        String id = expect(201, gateway.call("POST", "/v1/order", ann, order("buy", "10", "1")))
                .json()
                .getString("id");
        expect(200, gateway.call("GET", "/v1/orders", ann, null));
        expect(200, gateway.call("DELETE", "/v1/orders/" + id, ann, null));
        expect(
                201,
                gateway.call(
                        "POST",
                        "/v1/withdrawals",
                        ann,
                        JsonObject.of("asset", "USD", "amount", "1", "reference", "r" + names++)));
        try (SocketClient socket = new SocketClient(gateway).logIn(ann);
                BinaryMember member = logOn(annsKey)) {
            trade(socket);
            trade(member);
        }
    }

    private static void trade(SocketClient socket) throws InterruptedException {
        assertThat(call(socket, "placeOrder", order("buy", "10", "1")).getInteger("status"))
                .isEqualTo(201);
        assertThat(call(socket, "orders", JsonObject.of()).getInteger("status")).isEqualTo(200);
        assertThat(call(socket, "cancelAll", JsonObject.of()).getInteger("status"))
                .isEqualTo(200);
    }

    private static void trade(BinaryMember member) throws Exception {
        assertThat(BinaryVenue.place(member, order -> BinaryVenue.buy(order, "o" + names++)))
                .isEqualTo("confirmed");
        member.client.cancelAll(all -> {});
        assertThat(member.answer()).isEqualTo("confirmed");
    }

    private static JsonObject call(SocketClient socket, String operation, JsonObject body) throws InterruptedException {
        JsonObject message = JsonObject.of("type", "call", "call", operation);
        socket.send((body.isEmpty() ? message : message.put("body", body)).encode());
        return socket.next();
    }

    private static BinaryMember logOn(ApiCredentials key) throws Exception {
        BinaryMember member = new BinaryMember(gateway.binaryPort());
        member.client.logOn(logon -> key.sign(logon, gateway.clock.micros()));
        assertThat(member.answer()).isEqualTo("confirmed");
        return member;
    }

    private static ApiCredentials key(String token) {
        TestGateway.ApiKey key = gateway.key(token);
        return new ApiCredentials(key.id(), key.secret().text());
    }

    /** Applies with a document, and sends its file. */
    private static Answer send(String token, String scan) throws Exception {
        JsonObject application = TestGateway.documents();
        application
                .getJsonArray("documents")
                .getJsonObject(0)
                .put("sha256", digest(scan))
                .put("bytes", scan.length())
                .put("fileName", "é\\u0000.pdf");
        expect(201, gateway.call("POST", "/v1/account", token, application));
        String content = Base64.getEncoder().encodeToString(scan.getBytes(UTF_8));
        return gateway.call("PUT", "/v1/account/documents/" + digest(scan), token, JsonObject.of("content", content));
    }

    private static String digest(String scan) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(scan.getBytes(UTF_8)));
    }

    private static String register(String name) {
        expect(201, gateway.call("POST", "/v1/user", (String) null, credentials(name)));
        return gateway.logIn(name, TestGateway.PASSWORD);
    }

    private static String register(String name, String address) {
        expect(
                201,
                gateway.call(
                        "POST",
                        "/v1/user",
                        Map.of("X-Forwarded-For", address),
                        credentials(name).encode()));
        return gateway.logIn(name, TestGateway.PASSWORD);
    }

    private static long newestOutput() {
        return expect(200, gateway.call("GET", "/v1/transfers", ann, null))
                .json()
                .getLong("sequence");
    }

    private static Answer logIn(String name) {
        return gateway.call("POST", "/v1/session", (String) null, credentials(name));
    }

    private static JsonObject credentials(String name) {
        return JsonObject.of("user", name, "password", TestGateway.PASSWORD);
    }

    private static void untilLimited(Supplier<Answer> call) {
        assertThat(Stream.generate(call).limit(200).anyMatch(answer -> answer.status() == 429))
                .isTrue();
    }
}
