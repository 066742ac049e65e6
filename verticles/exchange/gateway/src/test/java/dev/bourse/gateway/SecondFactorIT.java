package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.PASSWORD;
import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.gateway.TestGateway.ApiKey;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.http.ContractCalls.Made;
import dev.bourse.platform.process.Program;
import dev.bourse.programs.Installer;
import dev.bourse.programs.Programs;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The second factor in a real market with two gateways. */
class SecondFactorIT {
    private static final String FACTOR = "/v1/user/secondFactor";
    private static final JsonObject WITH_PASSWORD = JsonObject.of("password", PASSWORD);

    @TempDir
    static Path folder;

    private static TestGateway gateway;
    private static TestGateway other;
    private static Authenticator operator;
    private static Authenticator approver;

    @BeforeAll
    static void start() throws Exception {
        Map<String, String> settings = new HashMap<>(TestGateway.UNLIMITED);
        settings.putAll(Map.of(
                "market.simulated", "false", "gateway.access-lifetime", "1h", "gateway.operator-password", PASSWORD));
        gateway = TestGateway.start(folder.resolve("first"), settings);
        settings.putAll(SeveralGatewaysIT.sharedWith(gateway));
        other = TestGateway.start(folder.resolve("second"), settings);
        operator = new Authenticator(gateway, gateway.logIn("operator", PASSWORD), PASSWORD);
        JsonObject second = JsonObject.of("user", "approver", "password", PASSWORD, "role", "operator");
        expect(201, call("POST", "/v1/users", operator.token, operator.next(), second));
        approver = new Authenticator(gateway, gateway.logIn("approver", PASSWORD), PASSWORD);
        for (String asset : List.of("USD", "ACME")) {
            JsonObject terms = JsonObject.of("symbol", asset, "decimals", 3);
            expect(201, gateway.call("POST", "/v1/assets", operator.token, terms));
            expect(
                    200,
                    approved("PUT", "/v1/assets/" + asset + "/approvalLimit", JsonObject.of("amount", "100000000")));
        }
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
        other.close();
    }

    @Test
    void staffWithoutASecondFactorCanOnlyEnrolAndOtherGroupsDoNotLearnItsRole() throws Exception {
        String auditor = staff("newcomer", "auditor");
        List<String> allowed = new ArrayList<>();
        for (Made made : gateway.calls()) {
            if (made.roles().contains("auditor")
                    && !made.roles().contains("public")
                    && !made.operation().equals("logOut")) {
                Answer answer = gateway.call(made, auditor);
                if (!answer.code().equals("second-factor-required")) {
                    allowed.add(made.operation());
                }
            }
        }
        assertThat(allowed).containsExactly("secondFactor", "enrolSecondFactor", "confirmSecondFactor");
        assertThat(signIn(gateway, "newcomer", "").json().getBoolean("mustEnrol"))
                .isTrue();
        assertThat(claims(auditor)).contains("\"role\":\"trader\"", "\"verified\":false");

        Authenticator app = new Authenticator(gateway, auditor, PASSWORD);

        expect(200, gateway.call("GET", "/v1/users", app.token, null));
        assertThat(claims(app.token)).contains("\"role\":\"auditor\"");
        assertThat(gateway.call("GET", "/v1/users", auditor, null).code()).isEqualTo("invalid-token");
        assertThat(call("DELETE", FACTOR, app.token, app.next(), null).code()).isEqualTo("conflict");
    }

    @Test
    void aStolenTokenOrKeyMovesNoMoneyAndEnrolsNothing() throws Exception {
        String stolen = trader("victim");
        gateway.openAccount(operator.token, stolen);
        assertThat(call("POST", "/v1/withdrawals", stolen, "", withdrawal("1")).code())
                .isEqualTo("second-factor-required");
        assertThat(gateway.call("GET", "/v1/audit?user=victim&call=withdraw", operator.token, null)
                        .json()
                        .getJsonArray("entries"))
                .hasSize(1);
        assertThat(call("POST", "/v1/keys", stolen, "", new JsonObject()).code())
                .isEqualTo("second-factor-required");
        assertThat(call("POST", FACTOR, stolen, "", JsonObject.of("password", "a guess"))
                        .code())
                .isEqualTo("wrong-password");

        Authenticator app = new Authenticator(gateway, stolen, PASSWORD);
        expect(201, call("POST", "/v1/destinations", app.token, app.next(), TestGateway.destination("own")));
        JsonObject created = expect(
                        201,
                        call("POST", "/v1/keys", app.token, app.next(), JsonObject.of("scopes", List.of("withdraw"))))
                .json();
        ApiKey key = new ApiKey(created.getString("key"), Secret.ofText(created.getString("secret")));

        assertThat(gateway.signed(key, "POST", "/v1/withdrawals", withdrawal("1"))
                        .code())
                .isEqualTo("code-required");
        assertThat(gateway.signed(key, "POST", FACTOR, WITH_PASSWORD).code()).isEqualTo("scope-missing");
        assertThat(call("POST", FACTOR, app.token, "", WITH_PASSWORD).code()).isEqualTo("code-required");
        String body = withdrawal("1").encode();
        String code = app.next();
        Map<String, String> headers = new HashMap<>(gateway.signature(key, "POST", "/v1/withdrawals", body));
        headers.put("Bourse-Code", code);
        expect(201, gateway.call("POST", "/v1/withdrawals", headers, body));
    }

    @Test
    void eachCallThatMovesMoneyOutOrGivesAccessAsksForACodeInEachApi() throws Exception {
        String trader = new Authenticator(gateway, trader("asked"), PASSWORD).token;
        List<String> marked = List.of(
                "changePassword",
                "enrolSecondFactor",
                "removeSecondFactor",
                "renewRecoveryCodes",
                "createKey",
                "withdraw",
                "withdrawFees",
                "addDestination",
                "createUser",
                "changeRole",
                "resetPassword",
                "resetSecondFactor",
                "approveProposal",
                "addMember",
                "changeMember");
        List<String> asking = new ArrayList<>();
        for (Made made : gateway.calls()) {
            if (marked.contains(made.operation())) {
                String token = made.roles().contains("trader") ? trader : operator.token;
                try (SocketClient socket = new SocketClient(gateway).logIn(token)) {
                    if (gateway.call(made, token).code().equals("code-required")
                            && socket.call(made).code().equals("code-required")) {
                        asking.add(made.operation());
                    }
                }
            }
        }
        assertThat(asking).containsExactlyInAnyOrderElementsOf(marked);
        assertThat(call("GET", "/v1/keys", trader, "123456", null).code()).isEqualTo("invalid-parameter");
    }

    @Test
    void aWithdrawalWhoseAnswerWasLostCanBeRepeatedButItsCodeMakesNoOtherOne() throws Exception {
        Authenticator app = new Authenticator(gateway, trader("repeater"), PASSWORD);
        gateway.openAccount(operator.token, app.token);
        expect(201, call("POST", "/v1/destinations", app.token, app.next(), TestGateway.destination("own")));
        String code = app.next();
        try (SocketClient socket = new SocketClient(gateway).logIn(app.token)) {
            socket.send(JsonObject.of("type", "call", "call", "withdraw", "body", withdrawal("w1"), "code", code)
                    .encode());
            assertThat(socket.next().getInteger("status")).isEqualTo(201);
        }

        expect(200, call("POST", "/v1/withdrawals", app.token, code, withdrawal("w1")));
        assertThat(call("POST", "/v1/withdrawals", app.token, code, withdrawal("w2"))
                        .code())
                .isEqualTo("wrong-code");
        expect(200, call("POST", "/v1/withdrawals", app.token, app.next(), withdrawal("w1")));
    }

    @Test
    void ofManyRequestsAtBothGatewaysOneGetsTheCodeAndFiveGuessesAreAnswered() {
        Authenticator app = new Authenticator(gateway, trader("racer"), PASSWORD);
        await().until(() -> atSameTime().call("GET", FACTOR, app.token, null).status(), equalTo(200));

        for (String code : List.of(app.next(), app.recoveryCode())) {
            assertThat(together(at -> call(at, "POST", "/v1/keys", app.token, code, new JsonObject())))
                    .filteredOn(answer -> answer.status() == 201)
                    .hasSize(1);
        }
        String wrong = app.wrong();
        assertThat(together(at -> call(at, "POST", "/v1/keys", app.token, wrong, new JsonObject())))
                .filteredOn(answer -> answer.code().equals("wrong-code"))
                .hasSize(5);

        String code = app.code(app.secret, 1);
        assertThat(call("POST", "/v1/keys", app.token, code, new JsonObject()).code())
                .isEqualTo("too-many-attempts");
        expect(201, signIn(gateway, "racer", code));
    }

    @Test
    void aSignInNeedsACodeAfterThePasswordSoThatAStrangerCannotGuess() {
        Authenticator app = new Authenticator(gateway, trader("guarded"), PASSWORD);
        String code = app.next();
        String stranger =
                JsonObject.of("user", "guarded", "password", "a guess").encode();
        assertThat(gateway.call("POST", "/v1/session", Map.of("Bourse-Code", code), stranger)
                        .code())
                .isEqualTo("wrong-password");

        assertThat(signIn(gateway, "guarded", "").code()).isEqualTo("code-required");
        assertThat(signIn(gateway, "guarded", app.wrong()).code()).isEqualTo("wrong-code");
        expect(201, signIn(gateway, "guarded", code));
        assertThat(signIn(gateway, "guarded", code).code()).isEqualTo("wrong-code");
    }

    @Test
    void aUserRenewsReplacesAndRemovesTheFactorAndNoSecretIsStored() {
        Authenticator app = new Authenticator(gateway, trader("changer"), PASSWORD);
        JsonObject renewed = expect(201, call("POST", "/v1/user/recoveryCodes", app.token, app.next(), WITH_PASSWORD))
                .json();
        String fresh = renewed.getJsonArray("recoveryCodes").getString(0);
        assertThat(signIn(gateway, "changer", app.recoveryCode()).code()).isEqualTo("wrong-code");
        expect(201, call("POST", "/v1/keys", app.token, fresh, new JsonObject()));
        assertThat(call("GET", FACTOR, app.token, "", null).json().getInteger("recoveryCodesLeft"))
                .isEqualTo(9);

        JsonObject begun = expect(200, call("POST", FACTOR, app.token, app.next(), WITH_PASSWORD))
                .json();
        String secret = begun.getString("secret");
        JsonObject first =
                JsonObject.of("enrolmentToken", begun.getString("enrolmentToken"), "code", app.code(secret, 0));
        String token =
                expect(201, call("PUT", FACTOR, app.token, "", first)).json().getString("accessToken");

        assertThat(call("PUT", FACTOR, token, "", first).field()).isEqualTo("enrolmentToken");
        assertThat(call("GET", "/v1/keys", token, "", null).json().getJsonArray("keys"))
                .isEmpty();
        assertThat(signIn(gateway, "changer", app.next()).code()).isEqualTo("wrong-code");
        assertThat(String.join(
                        "",
                        TestDatabase.texts(
                                TestDatabase.of(gateway.folder),
                                "SELECT content::text FROM gateway.users UNION ALL SELECT a::text FROM"
                                        + " gateway.audit a")))
                .contains("confirmSecondFactor", "lastStep")
                .doesNotContain(secret, app.secret, fresh, begun.getString("enrolmentToken"), PASSWORD)
                .doesNotContain("\"" + first.getString("code") + "\"");
        expect(200, call("DELETE", FACTOR, token, app.code(secret, 0), null));
        expect(201, signIn(gateway, "changer", ""));
    }

    @Test
    void aNewPasswordFromAnOperatorKeepsTheFactorAndAResetEndsItWithAllSessions() {
        Authenticator app = new Authenticator(gateway, trader("loser"), PASSWORD);
        expect(200, approved("PUT", "/v1/users/loser/password", JsonObject.of("newPassword", PASSWORD)));
        assertThat(signIn(gateway, "loser", "").code()).isEqualTo("code-required");
        String token = expect(201, signIn(gateway, "loser", app.next())).json().getString("accessToken");

        String path = "/v1/users/loser/secondFactor";
        assertThat(call("DELETE", path, operator.token, operator.next(), null).code())
                .isEqualTo("second-operator-needed");
        expect(200, approved("DELETE", path, null));

        assertThat(gateway.call("GET", FACTOR, token, null).code()).isEqualTo("invalid-token");
        expect(201, signIn(gateway, "loser", ""));
    }

    @Test
    void theOwnerOfTheGatewaysFolderRecoversAnOperatorWhoLostEverything() throws Exception {
        Authenticator lost = new Authenticator(gateway, staff("forgetful", "operator"), PASSWORD);
        Path password = gateway.folder.resolve("operator-password");

        Files.writeString(gateway.folder.resolve("recover-operator"), "forgetful\n");

        await().until(() -> Files.exists(password));
        String text = Files.readString(password).strip();
        String token = new Authenticator(gateway, gateway.logIn("forgetful", text), text).token;
        assertThat(gateway.call("GET", FACTOR, lost.token, null).code()).isEqualTo("invalid-token");
        assertThat(gateway.folder.resolve("recover-operator")).doesNotExist();
        assertThat(gateway.call("GET", "/v1/audit?call=recoverOperator", token, null)
                        .json()
                        .getJsonArray("entries"))
                .hasSize(1);
    }

    @Test
    void aCommonPasswordIsRefusedWhereverOneIsSet() {
        String token = trader("alexandra.k");
        JsonObject user = JsonObject.of("user", "careless", "password", "P@ssw0rd12345");
        assertThat(List.of(
                        gateway.call("POST", "/v1/user", (String) null, user),
                        call(
                                "POST",
                                "/v1/users",
                                operator.token,
                                operator.next(),
                                user.copy().put("role", "trader")),
                        call(
                                "PUT",
                                "/v1/user/password",
                                token,
                                "",
                                WITH_PASSWORD.copy().put("newPassword", "alexandra.k2026")),
                        approved(
                                "PUT",
                                "/v1/users/alexandra.k/password",
                                JsonObject.of("newPassword", "qwertyuiop123"))))
                .extracting(answer -> answer.code() + " " + answer.field())
                .containsExactly(
                        "common-password password",
                        "common-password password",
                        "common-password newPassword",
                        "common-password newPassword");
    }

    @Test
    void theCodesOfOathtoolAreAccepted() throws Exception {
        Optional<Path> oathtool = Installer.ofThisUser(note -> {}).find(Programs.OATHTOOL);
        assumeTrue(oathtool.isPresent(), "oathtool is missing");
        Authenticator app = new Authenticator(gateway, trader("foreign"), PASSWORD);
        String time = "--now=@" + (gateway.clock.millis() / 1_000 + 30);

        expect(
                201,
                signIn(
                        gateway,
                        "foreign",
                        Program.run(oathtool.orElseThrow().toString(), "--totp", "--base32", time, app.secret)
                                .text()
                                .strip()));
    }

    /** The answers to twelve requests that both gateways get at once. */
    private static List<Answer> together(Function<TestGateway, Answer> request) {
        List<TestGateway> both = List.of(gateway, atSameTime());
        List<CompletableFuture<Answer>> answers = IntStream.range(0, 12)
                .mapToObj(each -> CompletableFuture.supplyAsync(
                        () -> request.apply(both.get(each % 2)), Thread::startVirtualThread))
                .toList();
        return answers.stream().map(CompletableFuture::join).toList();
    }

    private static TestGateway atSameTime() {
        other.nowNanos.set(gateway.nowNanos.get());
        return other;
    }

    private static String trader(String name) {
        expect(201, gateway.call("POST", "/v1/user", (String) null, JsonObject.of("user", name, "password", PASSWORD)));
        return gateway.logIn(name, PASSWORD);
    }

    private static String staff(String name, String role) {
        JsonObject user = JsonObject.of("user", name, "password", PASSWORD, "role", role);
        expect(200, approved("POST", "/v1/users", user));
        return gateway.logIn(name, PASSWORD);
    }

    /** Makes a call that needs two operators. */
    private static Answer approved(String method, String path, @Nullable JsonObject body) {
        JsonObject proposal = JsonObject.of("method", method, "path", path);
        String id = expect(
                        201,
                        call(
                                "POST",
                                "/v1/proposals",
                                operator.token,
                                "",
                                body == null ? proposal : proposal.put("body", body)))
                .json()
                .getString("id");
        return call("POST", "/v1/proposals/" + id + "/approval", approver.token, approver.next(), null);
    }

    static Answer signIn(TestGateway at, String user, String code) {
        return at.call(
                "POST",
                "/v1/session",
                Map.of("Bourse-Code", code),
                JsonObject.of("user", user, "password", PASSWORD).encode());
    }

    private static Answer call(String method, String path, String token, String code, @Nullable JsonObject body) {
        return call(gateway, method, path, token, code, body);
    }

    static Answer call(
            TestGateway at, String method, String path, String token, String code, @Nullable JsonObject body) {
        return at.call(
                method, path, Map.of("Authorization", "Bearer " + token, "Bourse-Code", code), TestGateway.text(body));
    }

    private static JsonObject withdrawal(String reference) {
        return JsonObject.of("asset", "USD", "amount", "10", "reference", "out-" + reference);
    }

    private static String claims(String token) {
        return new String(Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]), StandardCharsets.UTF_8);
    }
}
