package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.gateway.backoffice.store.DestinationStore;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deposits, withdrawals and corrections, for the owner of an account and for operators. */
class TransfersIT {
    @TempDir
    static Path folder;

    private static TestGateway gateway;
    private static String operator;

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.start(folder, TestGateway.UNLIMITED);
        operator = gateway.operator();
        gateway.openMarket(operator);
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @Test
    void aWithdrawalIsHeldUntilItIsPaid() {
        String ann = trader("ann");
        JsonObject withdrawal = withdraw(ann, "300", "rent");
        assertThat(withdrawal.getString("status")).isEqualTo("requested");
        assertThat(withdrawal.getString("held")).isEqualTo("300.000");
        assertThat(change(withdrawal, "paid", "").code()).isEqualTo("invalid-transfer-state");

        assertThat(expect(200, change(withdrawal, "approved", "")).json().getString("status"))
                .isEqualTo("approved");
        assertThat(expect(200, change(withdrawal, "paid", "")).json().getString("status"))
                .isEqualTo("paid");
        assertThat(expect(200, change(withdrawal, "paid", "")).json().getString("status"))
                .as("a repeated answer")
                .isEqualTo("paid");

        assertThat(money(ann)).isEqualTo("999700.000 and 0.000 held");
        JsonObject again = expect(200, gateway.call("POST", "/v1/withdrawals", ann, transfer("300", "rent")))
                .json();
        assertThat(again.getBoolean("repeated")).isTrue();
        assertThat(again.getString("status")).isEqualTo("paid");
    }

    @Test
    void theOwnerSeesWhyAWithdrawalWasRefused() {
        String ben = trader("ben");
        JsonObject withdrawal = withdraw(ben, "300", "rent");
        expect(200, change(withdrawal, "refused", "unknown bank account"));
        assertThat(money(ben)).isEqualTo("1000000.000 and 0.000 held");
        JsonObject seen = transfers(ben, "?type=withdrawal").getJsonObject(0);
        assertThat(seen.getString("status")).isEqualTo("refused");
        assertThat(seen.getString("reason")).isEqualTo("unknown bank account");
    }

    @Test
    void aRequestedDepositIsAddedWhenItIsPaid() {
        String cleo = trader("cleo");
        JsonObject deposit = expect(201, gateway.call("POST", "/v1/deposits/requests", cleo, transfer("500", "salary")))
                .json();
        expect(200, change(deposit, "approved", ""));
        assertThat(money(cleo)).isEqualTo("1000000.000 and 0.000 held");
        expect(200, change(deposit, "paid", ""));
        assertThat(money(cleo)).isEqualTo("1000500.000 and 0.000 held");
    }

    @Test
    void aCorrectionRefersToTheTransferThatItCorrects() {
        String dan = trader("dan");
        JsonObject first = transfers(dan, "?type=deposit").getJsonObject(1);
        assertThat(first.getString("asset")).isEqualTo("USD");
        JsonObject body = new JsonObject()
                .put("type", "withdrawal")
                .put("amount", "999000")
                .put("reference", "1000 and not 1000000");
        String path = "/v1/transfers/" + first.getString("id") + "/corrections";
        JsonObject correction =
                expect(201, gateway.call("POST", path, operator, body)).json();
        assertThat(correction.getString("corrects")).isEqualTo(first.getString("id"));
        assertThat(correction.getString("available")).isEqualTo("1000.000");
        assertThat(gateway.call("POST", "/v1/transfers/1/corrections", operator, body)
                        .code())
                .isEqualTo("unknown-transfer");
    }

    @Test
    void operatorsFilterTheListAndReadItInPages() {
        String eve = trader("eve");
        String finn = trader("finn");
        JsonObject first = withdraw(eve, "1", "first");
        withdraw(finn, "2", "second");
        withdraw(eve, "3", "third");
        expect(200, change(first, "approved", ""));

        int account = first.getInteger("account");
        assertThat(references(operator, "?type=withdrawal&status=requested&account=" + account))
                .containsExactly("third");
        assertThat(references(operator, "?limit=3&startTime=" + first.getLong("creationTime")))
                .containsExactly("third", "second", "first");
        assertThat(references(eve, "?type=withdrawal")).containsExactly("third", "first");
        assertThat(gateway.call("GET", "/v1/transfers?account=" + account, finn, null)
                        .code())
                .isEqualTo("not-allowed");
        JsonObject page = expect(200, gateway.call("GET", "/v1/transfers?limit=2", operator, null))
                .json();
        assertThat(references(operator, "?limit=1&after=" + page.getString("next")))
                .containsExactly("first");
    }

    @Test
    void smallTransfersNeedNoOperatorAfterTheLimitIsSet() {
        String gina = trader("gina");
        JsonObject changed = expect(
                        200,
                        gateway.call(
                                "PUT", "/v1/assets/USD/approvalLimit", operator, new JsonObject().put("amount", "50")))
                .json();
        assertThat(changed.getJsonObject("after").getString("amount")).isEqualTo("50.000");
        assertThat(withdraw(gina, "50", "small").getString("status")).isEqualTo("approved");
        assertThat(withdraw(gina, "0.001", "beyond the sum").getString("status"))
                .isEqualTo("requested");
        expect(200, gateway.call("PUT", "/v1/assets/USD/approvalLimit", operator, new JsonObject().put("amount", 0)));
    }

    @Test
    void feesAreWithdrawnFromTheAccountOfTheExchange() {
        expect(201, gateway.call("POST", "/v1/destinations", operator, TestGateway.destination("fees")));
        assertThat(gateway.call("POST", "/v1/fees/withdrawals", operator, transfer("100000000", "too much"))
                        .code())
                .isEqualTo("insufficient-funds");
        String hugo = trader("hugo");
        String iris = trader("iris");
        expect(201, gateway.call("POST", "/v1/order", hugo, TestGateway.order("sell", "100.00", "10")));
        expect(201, gateway.call("POST", "/v1/order", iris, TestGateway.order("buy", "100.00", "10")));
        JsonObject fees = expect(201, gateway.call("POST", "/v1/fees/withdrawals", operator, transfer("3", "May")))
                .json();
        assertThat(fees.getInteger("account")).isZero();
        expect(200, change(fees, "approved", ""));
        expect(200, change(fees, "paid", ""));
        assertThat(references(operator, "?account=0")).containsExactly("May");
    }

    @Test
    void anOwnerCancelsAWithdrawalUntilItIsSent() {
        String jana = trader("jana");
        String path = "/v1/transfers/" + withdraw(jana, "300", "rent").getString("id");
        assertThat(gateway.call("DELETE", path, trader("karl"), null).code()).isEqualTo("unknown-transfer");
        assertThat(expect(200, gateway.call("DELETE", path, jana, null)).json().getString("status"))
                .isEqualTo("cancelled");
        assertThat(money(jana)).isEqualTo("1000000.000 and 0.000 held");

        JsonObject sent = withdraw(jana, "300", "rent again");
        expect(200, change(sent, "approved", ""));
        expect(200, change(sent, "sent", ""));
        assertThat(List.of(
                        gateway.call("DELETE", "/v1/transfers/" + sent.getString("id"), jana, null)
                                .code(),
                        change(sent, "refused", "").code(),
                        change(sent, "failed", "").code()))
                .containsExactly("transfer-sent", "transfer-sent", "invalid-field");
        expect(200, change(sent, "paid", ""));
    }

    @Test
    void aWithdrawalKeepsTheDestinationThatItsOwnerHasRegistered() {
        String lena = trader("lena");
        String mark = trader("mark");
        JsonObject typo = TestGateway.destination("typo").put("address", "GB82 WEST 1234 5698 7654 23");
        assertThat(gateway.call("POST", "/v1/destinations", lena, typo).field()).isEqualTo("address");
        JsonObject depot = JsonObject.of("label", "depot", "type", "other", "address", "12-345");
        String id = expect(201, gateway.call("POST", "/v1/destinations", lena, depot))
                .json()
                .getString("id");
        expect(200, gateway.call("POST", "/v1/destinations", lena, depot));

        JsonObject named = transfer("1", "rent").put("destination", id);
        assertThat(gateway.call("POST", "/v1/withdrawals", lena, transfer("1", "which?"))
                        .field())
                .isEqualTo("destination");
        assertThat(gateway.call("POST", "/v1/withdrawals", mark, named).code()).isEqualTo("unknown-destination");
        assertThat(gateway.call("DELETE", "/v1/destinations/" + id, mark, null).code())
                .isEqualTo("unknown-destination");
        int account = expect(201, gateway.call("POST", "/v1/withdrawals", lena, named))
                .json()
                .getInteger("account");
        expect(200, gateway.call("DELETE", "/v1/destinations/" + id, lena, null));

        expect(200, gateway.call("POST", "/v1/withdrawals", lena, named));
        assertThat(gateway.call("POST", "/v1/withdrawals", lena, named.put("reference", "new"))
                        .code())
                .isEqualTo("unknown-destination");
        JsonObject seen = transfers(operator, "?account=" + account).getJsonObject(0);
        assertThat(seen.getJsonObject("destination").getString("address")).isEqualTo("12-345");
        assertThat(seen.getString("legalName")).isEqualTo("Ada Example");
        assertThat(gateway.call("POST", "/v1/destinations?account=" + account, operator, depot)
                        .code())
                .isEqualTo("not-allowed");
        assertThat(gateway.signed(gateway.key(lena), "POST", "/v1/destinations", depot)
                        .code())
                .isEqualTo("scope-missing");
    }

    @Test
    void removingDestinationsMakesNoRoomOnTheSameDay() {
        String nora = trader("nora");
        for (int i = 1; i < DestinationStore.MAX_DESTINATIONS; i++) {
            Answer added =
                    expect(201, gateway.call("POST", "/v1/destinations", nora, TestGateway.destination("d" + i)));
            expect(
                    200,
                    gateway.call("DELETE", "/v1/destinations/" + added.json().getString("id"), nora, null));
        }
        assertThat(gateway.call("POST", "/v1/destinations", nora, TestGateway.destination("more"))
                        .code())
                .isEqualTo("max-destinations");
    }

    @Test
    void anOwnerFreezesWithdrawalsAndOnlyAnOperatorReleasesThem() {
        String olga = trader("olga");
        JsonObject open = withdraw(olga, "1", "before");
        expect(200, change(open, "approved", ""));
        String path = "/v1/accounts/" + open.getInteger("account") + "/withdrawalFreeze";
        assertThat(gateway.call("PUT", path, trader("paul"), JsonObject.of("frozen", true))
                        .code())
                .isEqualTo("not-allowed");
        expect(200, gateway.call("PUT", path, olga, JsonObject.of("frozen", true)));

        assertThat(gateway.call("GET", "/v1/account", olga, null).json().getBoolean("withdrawalsFrozen"))
                .isTrue();
        assertThat(gateway.call("POST", "/v1/withdrawals", olga, transfer("1", "during"))
                        .json()
                        .getMap())
                .containsEntry("code", "withdrawals-frozen")
                .containsEntry("detail", "Withdrawals for the account are frozen until an operator releases them");
        assertThat(change(open, "paid", "").code()).isEqualTo("withdrawals-frozen");
        assertThat(gateway.call("PUT", path, olga, JsonObject.of("frozen", false))
                        .code())
                .isEqualTo("not-allowed");
        expect(200, gateway.call("PUT", path, operator, JsonObject.of("frozen", false)));
        expect(200, change(open, "paid", ""));
    }

    private static String trader(String name) {
        String token = gateway.user(operator, name, "trader");
        gateway.openAccountWithDestination(operator, token);
        return token;
    }

    private static JsonObject transfer(String amount, String reference) {
        return new JsonObject().put("asset", "USD").put("amount", amount).put("reference", reference);
    }

    private static JsonObject withdraw(String token, String amount, String reference) {
        return expect(201, gateway.call("POST", "/v1/withdrawals", token, transfer(amount, reference)))
                .json();
    }

    private static Answer change(JsonObject transfer, String status, String reason) {
        JsonObject body = new JsonObject().put("status", status);
        return gateway.call(
                "PUT",
                "/v1/transfers/" + transfer.getString("id"),
                operator,
                reason.isEmpty() ? body : body.put("reason", reason));
    }

    private static JsonArray transfers(String token, String query) {
        return expect(200, gateway.call("GET", "/v1/transfers" + query, token, null))
                .json()
                .getJsonArray("transfers");
    }

    private static List<String> references(String token, String query) {
        return transfers(token, query).stream()
                .map(transfer -> ((JsonObject) transfer).getString("reference"))
                .toList();
    }

    private static String money(String token) {
        JsonObject usd = expect(200, gateway.call("GET", "/v1/account", token, null))
                .json()
                .getJsonArray("balances")
                .getJsonObject(0);
        return usd.getString("available") + " and " + usd.getString("held") + " held";
    }
}
