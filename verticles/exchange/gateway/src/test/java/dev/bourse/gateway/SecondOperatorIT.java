package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.PASSWORD;
import static dev.bourse.gateway.TestGateway.deposit;
import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractCalls.Made;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What one operator of a real market cannot do alone, even with the password and the second factor. */
class SecondOperatorIT {
    private static final String NEEDED = "second-operator-needed";

    @TempDir
    static Path folder;

    private static TestGateway gateway;
    private static Operator anna;
    private static Operator ben;
    private static String trader;
    private static int account;

    /** An operator who signs in again after the clock was moved. */
    private static final class Operator {
        final String name;
        final Authenticator app;
        String token;

        Operator(String name) {
            this.name = name;
            app = new Authenticator(gateway, gateway.logIn(name, PASSWORD), PASSWORD);
            token = app.token;
        }

        void signIn() {
            String body = JsonObject.of("user", name, "password", PASSWORD).encode();
            token = expect(201, gateway.call("POST", "/v1/session", Map.of("Bourse-Code", app.next()), body))
                    .json()
                    .getString("accessToken");
        }

        Answer call(String method, String path, @Nullable JsonObject body) {
            return gateway.call(method, path, token, body);
        }

        Answer withCode(String method, String path, @Nullable JsonObject body) {
            return SecondFactorIT.call(gateway, method, path, token, app.next(), body);
        }

        String propose(String method, String path, JsonObject body) {
            return expect(
                            201,
                            call("POST", "/v1/proposals", JsonObject.of("method", method, "path", path, "body", body)))
                    .json()
                    .getString("id");
        }

        Answer approve(String id) {
            return withCode("POST", "/v1/proposals/" + id + "/approval", null);
        }
    }

    private record Customer(int account, Authenticator app) {
        /** Returns the path of the transfer. */
        String withdraw(String asset, String amount) {
            JsonObject body = JsonObject.of("asset", asset, "amount", amount, "reference", "out " + amount);
            return "/v1/transfers/"
                    + expect(201, SecondFactorIT.call(gateway, "POST", "/v1/withdrawals", app.token, app.next(), body))
                            .json()
                            .getString("id");
        }

        void place(String symbol, String side, String price) {
            expect(
                    201,
                    gateway.call(
                            "POST",
                            "/v1/order",
                            app.token,
                            TestGateway.order(side, price, "1").put("symbol", symbol)));
        }
    }

    @BeforeAll
    static void start() throws Exception {
        Map<String, String> settings = new HashMap<>(TestGateway.UNLIMITED);
        settings.putAll(Map.of(
                "market.simulated", "false", "gateway.access-lifetime", "1h", "gateway.operator-password", PASSWORD));
        gateway = TestGateway.start(folder, settings);
        anna = new Operator("operator");
        assertThat(anna.withCode("POST", "/v1/users", user("early", "auditor")).code())
                .isEqualTo(NEEDED);
        expect(201, anna.withCode("POST", "/v1/users", user("ben", "operator")));
        ben = new Operator("ben");
        expect(201, anna.withCode("POST", "/v1/users", user("tom", "trader")));
        trader = gateway.logIn("tom", PASSWORD);
        account = expect(201, gateway.call("POST", "/v1/account", trader, TestGateway.documents()))
                .json()
                .getInteger("account");
        expect(200, anna.call("PUT", "/v1/verifications/" + account, JsonObject.of("decision", "verified")));
        asset("CASH", "1000");
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @Test
    void anAccountChangesItsOwnerOnlyWithACodeAndASecondOperator() {
        JsonObject body = JsonObject.of("account", account, "legalName", "Eve Example");

        assertThat(anna.call("PUT", "/v1/users/tom/account", body).status()).isIn(401, 403);
        assertThat(anna.withCode("PUT", "/v1/users/tom/account", body).code()).isEqualTo(NEEDED);
        assertThat(anna.withCode("DELETE", "/v1/users/tom/account", null).code())
                .isEqualTo(NEEDED);
        assertThat(ben.approve(anna.propose("PUT", "/v1/users/tom/account", body))
                        .json()
                        .getString("detail"))
                .isEqualTo("Account " + account + " belongs to tom");
    }

    @Test
    void theApproverOfACancellationSeesTheWholeTrade() {
        String execution = tradeWhoseSharesAreOffered();
        String path = "/v1/trades/" + execution + "/cancellation";
        JsonObject why = JsonObject.of("reason", "clearly erroneous");

        assertThat(anna.call("POST", path, why).code()).isEqualTo(NEEDED);
        assertThat(anna.call(
                                "POST",
                                "/v1/proposals",
                                JsonObject.of("method", "POST", "path", "/v1/trades/1/cancellation", "body", why))
                        .code())
                .isEqualTo("unknown-trade");
        String id = anna.propose("POST", path, why);
        JsonObject shown = proposal(id).getJsonObject("trade");
        assertThat(shown.getJsonObject("buyer").getMap())
                .containsEntry("account", account)
                .containsEntry("value", "200.00");
        assertThat(shown.getJsonObject("seller").getString("executionId")).isEqualTo(execution);

        // The buyer's offer of the shares gives way.
        assertThat(expect(200, ben.approve(id)).json().getJsonObject("trade").getString("status"))
                .isEqualTo("cancelled");
        assertThat(ben.approve(anna.propose("POST", path, why))
                        .json()
                        .getJsonObject("answer")
                        .getBoolean("repeated"))
                .isTrue();
        assertThat(balance("CASH")).isEqualTo("500.00");
    }

    @Test
    void theLimitCountsTheSumOfADayEvenForCallsInParallel() {
        asset("SUM", "10000");
        List<Answer> answers =
                inParallel(10, i -> anna.call("POST", "/v1/deposits", deposit(account, "SUM", "3000", 100 + i)));

        assertThat(answers).filteredOn(answer -> answer.status() == 201).hasSize(3);
        assertThat(answers).filteredOn(answer -> answer.code().equals(NEEDED)).hasSize(7);
        Answer refused = anna.call("POST", "/v1/deposits", deposit(account, "SUM", "1000.01", 110));
        assertThat(refused.json().getString("detail"))
                .contains("10000.00 SUM", "9000.00", "1000.01")
                .endsWith(" requires approval from a second operator. Propose it with POST /v1/proposals");
        assertThat(refused.json().getString("allowed")).isEqualTo("1000.00");
        assertThat(balance("SUM")).isEqualTo("9000.00");

        pass(Duration.ofHours(23));
        assertThat(anna.call("POST", "/v1/deposits", deposit(account, "SUM", "3000", 111))
                        .code())
                .isEqualTo(NEEDED);
        pass(Duration.ofHours(1));
        expect(201, anna.call("POST", "/v1/deposits", deposit(account, "SUM", "10000", 111)));
    }

    @Test
    void notEvenTwoOperatorsGiveCredit() {
        asset("LENT", "100");
        asset("GOLD", "100");
        for (List<String> pair : List.of(List.of("LENT", "GOLD"), List.of("GOLD", "LENT"))) {
            JsonObject instrument = JsonObject.of(
                    "symbol", String.join("", pair), "base", pair.getFirst(), "quote", pair.getLast(), "lotSize", "1");
            approved("POST", "/v1/instruments", instrument.put("tickSize", "1"));
        }
        String path = "/v1/accounts/" + account + "/creditLimit";
        JsonObject limit = JsonObject.of("asset", "LENT", "creditLimit", "500");
        assertThat(ben.approve(anna.propose("PUT", path, limit)).code()).isEqualTo("prefunded-market");

        JsonObject buyIn = JsonObject.of("symbol", "GOLDLENT", "price", "1");
        assertThat(List.of(
                        anna.call("PUT", path, JsonObject.of("asset", "GOLD", "creditLimit", "499")),
                        anna.call("PUT", "/v1/instruments/GOLDLENT/margin", JsonObject.of("maintenanceBps", 1)),
                        anna.call("POST", "/v1/accounts/" + account + "/liquidation", buyIn),
                        anna.call("POST", "/v1/deposits", deposit(0, "LENT", "101", 1))))
                .extracting(Answer::code)
                .containsOnly(NEEDED);
        approved("POST", "/v1/deposits", deposit(0, "LENT", "101", 1));
        assertThat(anna.call("GET", "/v1/margin", null).json().getJsonArray("assets"))
                .contains(JsonObject.of("asset", "LENT", "own", "101.00", "lent", "0.00", "lendable", "101.00"));
        assertThat(anna.call("GET", "/v1/instruments", null).json().getJsonArray("instruments"))
                .extracting(each -> ((JsonObject) each).getJsonObject("margin").getString("borrowable"))
                .containsOnly("0.00");
    }

    @Test
    void aWithdrawalAboveTheLimitNeedsTwoOperatorsBeforeItCanBeSent() {
        asset("OUT", "100");
        Customer owner = customer("olga");
        approved("POST", "/v1/deposits", deposit(owner.account, "OUT", "1000", 1));
        JsonObject approve = JsonObject.of("status", "approved");
        JsonObject send = JsonObject.of("status", "sent");
        owner.withdraw("OUT", "100");
        String small = owner.withdraw("OUT", "60");
        String excess = owner.withdraw("OUT", "41");

        expect(200, anna.call("PUT", small, approve));
        expect(200, anna.call("PUT", small, approve));
        assertThat(anna.call("PUT", excess, approve).code()).isEqualTo(NEEDED);
        assertThat(anna.call("PUT", excess, send).code()).isEqualTo("invalid-transfer-state");

        approved("PUT", excess, approve);
        expect(200, anna.call("PUT", excess, send));
    }

    @Test
    void theApproverOfASplitSeesItsPriceAndItsPayout() {
        list("THIN");
        Customer holder = customer("hugo");
        expect(201, anna.call("POST", "/v1/deposits", deposit(holder.account, "THIN", "195", 1)));
        String path = "/v1/corporateActions";
        JsonObject action = JsonObject.of("symbol", "THIN", "now", true);
        JsonObject split =
                action.copy().put("type", "split").put("newShares", 1).put("oldShares", 100);
        JsonObject whole = split.copy().put("newShares", 200).put("cashInLieuPrice", "1");
        assertThat(Stream.of(split, whole)
                        .map(body -> anna.call(
                                "POST", "/v1/proposals", JsonObject.of("method", "POST", "path", path, "body", body))))
                .extracting(answer -> answer.code() + " " + answer.field())
                .containsExactly("action-needs-price cashInLieuPrice", "invalid-field cashInLieuPrice");
        String dividend =
                anna.propose("POST", path, action.put("type", "dividend").put("amount", 0.1));
        assertThat(proposal(dividend).getJsonObject("payout"))
                .isEqualTo(JsonObject.of("asset", "CASH", "current", "19.50", "maximum", "19.50"));

        String id = anna.propose("POST", path, split.put("cashInLieuPrice", "0.50"));

        assertThat(proposal(id).getJsonObject("payout"))
                .isEqualTo(JsonObject.of("asset", "CASH", "current", "47.50", "maximum", "97.50"));
        assertThat(expect(200, ben.approve(id)).json().getJsonObject("answer").getString("cashInLieuPrice"))
                .isEqualTo("0.50");
        assertThat(gateway.call("GET", "/v1/account", holder.app.token, null)
                        .json()
                        .encode())
                .contains("\"available\":\"47.50\"");
    }

    @Test
    void thePayoutCountsOddLotsThatOnlyADelistedInstrumentCouldSell() {
        list("LOTS");
        JsonObject roundLots = JsonObject.of(
                "symbol", "LOTS100", "base", "LOTS", "quote", "CASH", "tickSize", "0.01", "lotSize", "100");
        approved("POST", "/v1/instruments", roundLots);
        JsonObject delisting = JsonObject.of("method", "DELETE", "path", "/v1/instruments/LOTS");
        expect(
                200,
                ben.approve(expect(201, anna.call("POST", "/v1/proposals", delisting))
                        .json()
                        .getString("id")));
        Customer holder = customer("lotte");
        expect(201, anna.call("POST", "/v1/deposits", deposit(holder.account, "LOTS", "100", 1)));
        JsonObject split =
                JsonObject.of("symbol", "LOTS100", "now", true, "type", "split", "newShares", 3, "oldShares", 2);

        String id = anna.propose("POST", "/v1/corporateActions", split.put("cashInLieuPrice", "12"));

        assertThat(proposal(id).getJsonObject("payout").getString("current")).isEqualTo("400.00");
        expect(200, ben.approve(id));
        assertThat(gateway.call("GET", "/v1/account", holder.app.token, null)
                        .json()
                        .encode())
                .contains("\"available\":\"400.00\"");
    }

    @Test
    void aBustAfterTheGainWasWithdrawnShowsTheShortfallAndIsRejected() {
        list("GONE");
        Customer seller = customer("sven");
        Customer buyer = customer("bea");
        expect(201, anna.call("POST", "/v1/deposits", deposit(seller.account, "GONE", "1", 1)));
        expect(201, anna.call("POST", "/v1/deposits", deposit(buyer.account, "CASH", "100", 1)));
        seller.place("GONE", "sell", "100");
        buyer.place("GONE", "buy", "100");
        seller.place("GONE", "buy", "10");
        String withdrawal = seller.withdraw("CASH", "70");
        String trade = "/v1/trades/" + firstExecution(seller.app.token);
        String bust = anna.propose("POST", trade + "/cancellation", JsonObject.of("reason", "erroneous"));
        String correction = anna.propose("POST", trade + "/correction", JsonObject.of("reason", "typo", "price", "50"));
        assertThat(proposal(bust).fieldNames()).doesNotContain("shortfalls");

        expect(200, anna.call("PUT", withdrawal, JsonObject.of("status", "sent")));

        Map.of(bust, "70.00", correction, "20.00").forEach((id, amount) -> {
            assertThat(proposal(id).getJsonArray("shortfalls"))
                    .containsExactly(JsonObject.of("account", seller.account, "asset", "CASH", "amount", amount));
            assertThat(ben.approve(id).json().getString("detail")).contains("shortfall of " + amount + " CASH");
        });
    }

    @Test
    void aRepeatedBookingCountsOnceAndARefusedOneNotAtAll() {
        asset("ONCE", "100");
        expect(404, anna.call("POST", "/v1/deposits", deposit(999, "ONCE", "100", 200)));
        expect(201, anna.call("POST", "/v1/deposits", deposit(account, "ONCE", "60", 201)));
        expect(200, anna.call("POST", "/v1/deposits", deposit(account, "ONCE", "60", 201)));
        expect(201, anna.call("POST", "/v1/deposits", deposit(account, "ONCE", "40", 202)));

        assertThat(anna.call("POST", "/v1/deposits", deposit(account, "ONCE", "0.01", 203))
                        .code())
                .isEqualTo(NEEDED);
        assertThat(balance("ONCE")).isEqualTo("100.00");
    }

    @Test
    void aLateRepetitionNeedsRoomBecauseTheExchangeMayHaveForgottenItsReference() {
        asset("AGAIN", "100");
        JsonObject first = deposit(account, "AGAIN", "40", 210);
        expect(201, anna.call("POST", "/v1/deposits", first));
        gateway.nowNanos.addAndGet(Duration.ofMinutes(1).toNanos());

        expect(200, anna.call("POST", "/v1/deposits", first));
        expect(201, anna.call("POST", "/v1/deposits", deposit(account, "AGAIN", "60", 211)));

        assertThat(anna.call("POST", "/v1/deposits", first).code()).isEqualTo(NEEDED);
        assertThat(balance("AGAIN")).isEqualTo("100.00");
    }

    @Test
    void noOtherCallMakesMoneyBeyondTheLimit() {
        asset("WAYS", "100");
        String paid = expect(201, anna.call("POST", "/v1/deposits", deposit(account, "WAYS", "1", 300)))
                .json()
                .getString("id");
        JsonObject large = JsonObject.of("asset", "WAYS", "amount", "5000", "reference", "large");
        String announced = "/v1/transfers/"
                + expect(201, gateway.call("POST", "/v1/deposits/requests", trader, large))
                        .json()
                        .getString("id");
        expect(200, anna.call("PUT", announced, JsonObject.of("status", "approved")));

        List<Answer> answers = List.of(
                anna.call("PUT", announced, JsonObject.of("status", "paid")),
                anna.call(
                        "POST",
                        "/v1/transfers/" + paid + "/corrections",
                        JsonObject.of("type", "deposit", "amount", "5000", "reference", "more")),
                anna.withCode("POST", "/v1/fees/withdrawals", large),
                anna.call("PUT", "/v1/assets/WAYS/approvalLimit", JsonObject.of("amount", "100.01")));

        assertThat(answers).extracting(Answer::code).containsOnly(NEEDED);
        assertThat(balance("WAYS")).isEqualTo("1.00");
        JsonObject call = JsonObject.of("method", "PUT", "path", announced, "body", JsonObject.of("status", "paid"));
        JsonObject proposal =
                expect(201, anna.call("POST", "/v1/proposals", call)).json();
        assertThat(proposal.getJsonObject("transfer").getString("amount"))
                .as("what the second operator sees")
                .isEqualTo("5000.00");
        expect(200, anna.call("DELETE", "/v1/proposals/" + proposal.getString("id"), null));
        expect(404, anna.call("POST", "/v1/proposals", call.put("path", "/v1/transfers/999999999")));
        expect(200, anna.call("PUT", "/v1/assets/WAYS/approvalLimit", JsonObject.of("amount", "0")));
    }

    @Test
    void anOperatorCanNeitherMakeAnAccompliceNorActAsSomebodyElse() {
        String founded = anna.propose("PUT", "/v1/firms", JsonObject.of("name", "Broker", "maxAccounts", 1));
        int firm =
                expect(200, ben.approve(founded)).json().getJsonObject("answer").getInteger("firm");

        List<Answer> answers = List.of(
                anna.withCode("POST", "/v1/users", user("puppet", "operator")),
                anna.withCode("PUT", "/v1/users/tom/role", JsonObject.of("role", "operator")),
                anna.withCode("PUT", "/v1/users/ben/role", JsonObject.of("role", "trader")),
                anna.withCode("PUT", "/v1/users/ben/password", new JsonObject()),
                anna.withCode("PUT", "/v1/users/tom/password", new JsonObject()),
                anna.withCode("DELETE", "/v1/users/ben/secondFactor", null),
                anna.withCode("POST", "/v1/firms/" + firm + "/members", user("insider", "admin")),
                anna.withCode("PUT", "/v1/firms/" + firm + "/members/tom", JsonObject.of("role", "admin")),
                anna.call("PUT", "/v1/users/ben", JsonObject.of("enabled", false)));

        assertThat(answers).extracting(Answer::code).containsOnly(NEEDED);
        approved("POST", "/v1/firms/" + firm + "/members", user("mia", "viewer"));
        String promotion = anna.propose("PUT", "/v1/firms/" + firm + "/members/mia", JsonObject.of("role", "admin"));
        expect(200, anna.withCode("PUT", "/v1/firms/" + firm + "/members/mia", JsonObject.of("role", "none")));
        assertThat(ben.approve(promotion).code()).isEqualTo("proposal-closed");
    }

    @Test
    void eachCallWhoseWorstCaseIsALossIsRefused() {
        pass(Duration.ZERO);
        JsonObject paths = Contract.readAll().getJsonObject("paths");
        List<JsonObject> losses = paths.stream()
                .flatMap(path -> ((JsonObject) path.getValue()).stream())
                .flatMap(method -> method.getValue() instanceof JsonObject call ? Stream.of(call) : Stream.empty())
                .filter(call -> call.getValue("x-worst-case") instanceof JsonObject worst
                        && worst.getString("harm").equals("loss")
                        && !worst.containsKey("alone"))
                .toList();

        assertThat(losses).isNotEmpty().allSatisfy(call -> {
            Made made = gateway.calls().stream()
                    .filter(each -> each.operation().equals(call.getString("operationId")))
                    .findFirst()
                    .orElseThrow();
            Answer answer = call.containsKey("x-second-factor")
                    ? anna.withCode(made.method(), made.target(), made.body())
                    : anna.call(made.method(), made.target(), made.body());
            assertThat(answer.code()).isEqualTo(NEEDED);
        });
    }

    @Test
    void aMinimumFeeNeedsASecondOperatorWhoSeesWhatItCanDo() {
        list("FEES");
        String path = "/v1/accounts/" + account + "/fees";
        JsonObject fees =
                JsonObject.of("makerFeeBps", 0, "takerFeeBps", 0, "minimumFee", "150000", "minimumAsset", "CASH");

        assertThat(anna.call("PUT", path, fees).code()).isEqualTo(NEEDED);
        assertThat(anna.call("GET", path, null).json().fieldNames()).doesNotContain("feeSchedule");
        assertThat(proposal(anna.propose("PUT", path, fees)).getString("worstCase"))
                .startsWith("charge a customer any amount");
    }

    @Test
    void oneOperatorStopsHarmAndOnlyTwoTakeThatBack() {
        pass(Duration.ZERO);
        list("STOP");
        String own = "/v1/accounts/" + account;

        oneWay("/v1/market", JsonObject.of("halted", true), JsonObject.of("halted", false, "immediately", true));
        oneWay("/v1/instruments/STOP/phase", JsonObject.of("phase", "halted"), JsonObject.of("phase", "closed"));
        oneWay("/v1/market/withdrawalFreeze", JsonObject.of("frozen", true), JsonObject.of("frozen", false));
        oneWay(own + "/withdrawalFreeze", JsonObject.of("frozen", true), JsonObject.of("frozen", false));
        oneWay(own + "/killSwitch", JsonObject.of("engaged", true), JsonObject.of("engaged", false));
        assertThat(anna.call("PUT", own + "/limits", JsonObject.of("maxOpenOrders", 1_001))
                        .code())
                .isEqualTo(NEEDED);
        oneWay(own + "/limits", JsonObject.of("maxOpenOrders", 500), JsonObject.of("maxOpenOrders", 501));
        oneWay(own + "/limits", JsonObject.of("maxDayLots", 5), new JsonObject().putNull("maxDayLots"));
        oneWay(
                "/v1/instruments/STOP/limits",
                JsonObject.of("maxPosition", "9", "maxOrderValue", 0),
                JsonObject.of("maxPosition", "10", "maxOrderValue", 0));
        approved("PUT", "/v1/firms", JsonObject.of("name", "Small", "maxAccounts", 9));
        oneWay(
                "/v1/firms",
                JsonObject.of("name", "Small", "maxAccounts", 2),
                JsonObject.of("name", "Small", "maxAccounts", 3));
        expect(201, anna.withCode("POST", "/v1/users", user("dora", "trader")));
        oneWay("/v1/users/dora", JsonObject.of("enabled", false), JsonObject.of("enabled", true));
    }

    @Test
    void oneOperatorNeitherRenamesAnAccountNorLetsASuspendedOneApplyAgain() {
        String path = "/v1/verifications/" + account;

        assertThat(anna.call("PUT", path, JsonObject.of("decision", "suspended", "legalName", "Eve Example"))
                        .code())
                .isEqualTo(NEEDED);
        expect(200, anna.call("PUT", path, JsonObject.of("decision", "suspended")));
        assertThat(anna.call("PUT", path, JsonObject.of("decision", "rejected")).code())
                .isEqualTo(NEEDED);
        oneWay(path, JsonObject.of("decision", "suspended"), JsonObject.of("decision", "verified"));
    }

    @Test
    void aProposalExpiresWhenItsFactsChange() {
        list("FACT");
        String limits = "/v1/instruments/FACT/limits";
        expect(200, anna.call("PUT", limits, JsonObject.of("maxPosition", "100")));
        String raise = anna.propose("PUT", limits, JsonObject.of("maxPosition", "110"));
        String shares = anna.propose("POST", "/v1/deposits", deposit(account, "FACT", "5000", 900));
        assertThat(proposal(raise).getJsonObject("facts").getString("maxPosition"))
                .isEqualTo("100");

        expect(200, ben.call("PUT", limits, JsonObject.of("maxPosition", "0")));
        assertThat(ben.approve(raise).json().getString("detail"))
                .contains("facts changed from", "\"maxPosition\":\"0\"");
        expect(200, anna.call("PUT", "/v1/instruments/FACT/phase", JsonObject.of("phase", "halted")));
        approved(
                "POST",
                "/v1/corporateActions",
                JsonObject.of("symbol", "FACT", "type", "split", "now", true, "newShares", 10, "oldShares", 1));
        assertThat(ben.approve(shares).code()).isEqualTo("proposal-closed");

        assertThat(List.of(proposal(raise), proposal(shares)))
                .extracting(proposal -> proposal.getString("status"))
                .containsOnly("expired");
        assertThat(balance("FACT")).isEmpty();
    }

    @Test
    void theApprovalOfAnotherOperatorExecutesAProposalOnce() {
        asset("TWO", "0");
        String id = anna.propose("POST", "/v1/deposits", deposit(account, "TWO", "250000", 400));
        assertThat(anna.approve(id).code()).isEqualTo(NEEDED);
        String path = "/v1/proposals/" + id + "/approval";
        assertThat(ben.call("POST", path, null).status()).isEqualTo(403);
        List<String> codes = List.of(ben.app.recoveryCode(), ben.app.recoveryCode());

        List<Answer> answers =
                inParallel(2, i -> SecondFactorIT.call(gateway, "POST", path, ben.token, codes.get(i), null));

        assertThat(answers).extracting(Answer::code).containsExactlyInAnyOrder("", "proposal-closed");
        assertThat(balance("TWO")).isEqualTo("250000.00");
        assertThat(proposal(id).getMap()).containsEntry("status", "done").containsEntry("decider", "ben");
        assertThat(audit("call=deposit")).contains("\"user\":\"operator\"", "\"credential\":\"proposal:" + id + "\"");
    }

    @Test
    void aProposalWhoseCallIsRefusedStaysOpenAndOneThatIsRefusedOrOldIsNeverExecuted() {
        String refused = anna.propose("POST", "/v1/deposits", deposit(account, "LATE", "1", 500));
        String old = anna.propose("POST", "/v1/deposits", deposit(account, "LATE", "2", 501));
        assertThat(ben.approve(refused).code()).isEqualTo("unknown-asset");
        assertThat(proposal(refused).getString("status")).isEqualTo("open");
        asset("LATE", "0");

        expect(200, ben.call("DELETE", "/v1/proposals/" + refused, null));
        assertThat(ben.approve(refused).code()).isEqualTo("proposal-closed");
        pass(Duration.ofHours(24));

        assertThat(ben.approve(old).json().getString("detail")).contains("expired");
        assertThat(balance("LATE")).isEmpty();
    }

    @Test
    void aPasswordInAProposalIsNeverShownAndADisabledProposerIsNotObeyed() {
        String created = anna.propose("POST", "/v1/users", user("carl", "operator"));
        assertThat(proposal(created).encode() + audit("call=propose"))
                .contains("carl")
                .doesNotContain(PASSWORD);
        expect(200, ben.approve(created));
        String ofCarl = new Operator("carl").propose("PUT", "/v1/users/tom/password", new JsonObject());

        expect(200, ben.approve(anna.propose("PUT", "/v1/users/carl", JsonObject.of("enabled", false))));

        assertThat(ben.approve(ofCarl).code()).isEqualTo(NEEDED);
    }

    @Test
    void onlyValidCallsThatCanNeedASecondOperatorCanBeProposed() {
        assertThat(List.of("/v1/order", "/v1/proposals/1/approval", "/v1/deposits?x=1", "/v1/transfers/%/corrections"))
                .allSatisfy(path -> assertThat(
                                anna.call("POST", "/v1/proposals", JsonObject.of("method", "POST", "path", path))
                                        .field())
                        .isEqualTo("path"));
        JsonObject wrong =
                JsonObject.of("method", "POST", "path", "/v1/deposits", "body", deposit(account, "X", "-1", 600));
        assertThat(anna.call("POST", "/v1/proposals", wrong).field()).isEqualTo("amount");
    }

    @Test
    void aKeyProposesOnlyWhatItsScopesAllow() {
        JsonObject created = expect(201, ben.withCode("POST", "/v1/keys", JsonObject.of("label", "back office")))
                .json();
        TestGateway.ApiKey key =
                new TestGateway.ApiKey(created.getString("key"), Secret.ofText(created.getString("secret")));
        JsonObject puppet = JsonObject.of("method", "POST", "path", "/v1/users", "body", user("puppet", "operator"));
        JsonObject booking =
                JsonObject.of("method", "POST", "path", "/v1/deposits", "body", deposit(account, "X", "1", 700));

        assertThat(gateway.signed(key, "POST", "/v1/proposals", puppet).code()).isEqualTo("scope-missing");
        expect(201, gateway.signed(key, "POST", "/v1/proposals", booking));
    }

    /** Returns the execution of the seller. */
    private static String tradeWhoseSharesAreOffered() {
        list("ACME");
        expect(201, anna.withCode("POST", "/v1/users", user("sam", "trader")));
        String seller = gateway.logIn("sam", PASSWORD);
        int other = expect(201, gateway.call("POST", "/v1/account", seller, TestGateway.documents()))
                .json()
                .getInteger("account");
        expect(200, anna.call("PUT", "/v1/verifications/" + other, JsonObject.of("decision", "verified")));
        expect(201, anna.call("POST", "/v1/deposits", deposit(account, "CASH", "500", 800)));
        expect(201, anna.call("POST", "/v1/deposits", deposit(other, "ACME", "10", 801)));
        expect(
                201,
                gateway.call(
                        "POST",
                        "/v1/order",
                        seller,
                        TestGateway.order("sell", "20.00", "10").put("symbol", "ACME")));
        expect(
                201,
                gateway.call(
                        "POST",
                        "/v1/order",
                        trader,
                        TestGateway.order("buy", "20.00", "10").put("symbol", "ACME")));
        expect(
                201,
                gateway.call(
                        "POST",
                        "/v1/order",
                        trader,
                        TestGateway.order("sell", "21.00", "3").put("symbol", "ACME")));
        return firstExecution(seller);
    }

    private static String firstExecution(String token) {
        return gateway.call("GET", "/v1/execution", token, null)
                .json()
                .getJsonArray("executions")
                .getJsonObject(0)
                .getString("id");
    }

    private static Customer customer(String name) {
        pass(Duration.ZERO);
        expect(201, anna.withCode("POST", "/v1/users", user(name, "trader")));
        String token = gateway.logIn(name, PASSWORD);
        int id = expect(201, gateway.call("POST", "/v1/account", token, TestGateway.documents()))
                .json()
                .getInteger("account");
        expect(200, anna.call("PUT", "/v1/verifications/" + id, JsonObject.of("decision", "verified")));
        Authenticator app = new Authenticator(gateway, token, PASSWORD);
        expect(
                201,
                SecondFactorIT.call(
                        gateway,
                        "POST",
                        "/v1/destinations",
                        app.token,
                        app.next(),
                        TestGateway.destination("savings")));
        return new Customer(id, app);
    }

    private static void list(String symbol) {
        asset(symbol, "1000");
        JsonObject terms =
                JsonObject.of("symbol", symbol, "base", symbol, "quote", "CASH", "tickSize", "0.01", "lotSize", "1");
        approved("POST", "/v1/instruments", terms);
        approved("PUT", "/v1/instruments/" + symbol + "/phase", JsonObject.of("phase", "continuous"));
    }

    private static void approved(String method, String path, JsonObject body) {
        expect(200, ben.approve(anna.propose(method, path, body)));
    }

    /** One operator may take the first step, and only two may take the second. */
    private static void oneWay(String path, JsonObject stop, JsonObject reverse) {
        expect(200, anna.call("PUT", path, stop));
        assertThat(anna.call("PUT", path, reverse).code()).as(path).isEqualTo(NEEDED);
        approved("PUT", path, reverse);
    }

    private static void asset(String symbol, String limit) {
        expect(201, anna.call("POST", "/v1/assets", JsonObject.of("symbol", symbol, "decimals", 2)));
        approved("PUT", "/v1/assets/" + symbol + "/approvalLimit", JsonObject.of("amount", limit));
    }

    private static void pass(Duration time) {
        gateway.nowNanos.addAndGet(time.toNanos());
        anna.signIn();
        ben.signIn();
        trader = gateway.logIn("tom", PASSWORD);
    }

    private static String balance(String asset) {
        return gateway.call("GET", "/v1/account", trader, null).json().getJsonArray("balances").stream()
                .map(JsonObject.class::cast)
                .filter(balance -> balance.getString("asset").equals(asset))
                .map(balance -> balance.getString("available"))
                .findFirst()
                .orElse("");
    }

    private static JsonObject proposal(String id) {
        return ben.call("GET", "/v1/proposals?show=all&limit=1&after=" + (Long.parseLong(id) + 1), null)
                .json()
                .getJsonArray("proposals")
                .getJsonObject(0);
    }

    private static String audit(String filter) {
        return ben.call("GET", "/v1/audit?order=newest&limit=1&" + filter, null)
                .body()
                .toString();
    }

    private static JsonObject user(String name, String role) {
        return JsonObject.of("user", name, "password", PASSWORD, "role", role);
    }

    private static List<Answer> inParallel(int count, IntFunction<Answer> call) {
        try (ExecutorService threads = Executors.newFixedThreadPool(count)) {
            return IntStream.range(0, count)
                    .mapToObj(i -> CompletableFuture.supplyAsync(() -> call.apply(i), threads))
                    .toList()
                    .stream()
                    .map(CompletableFuture::join)
                    .toList();
        }
    }
}
