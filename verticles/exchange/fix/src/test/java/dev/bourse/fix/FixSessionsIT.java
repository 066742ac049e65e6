package dev.bourse.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.fix.TestVenue.Member;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.platform.http.Strangers;
import dev.bourse.platform.http.TestCertificates;
import dev.bourse.platform.time.Clock;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quickfix.SessionID;

/** Sessions against a real exchange and database. */
class FixSessionsIT {
    private static final String TIME = "|60=20260101-00:00:00";

    private final TestVenue venue = TestVenue.shared();
    private final String symbol = venue.instrument();
    private final Member buyer = venue.trader();
    private final FixWire wire = new FixWire(buyer);

    @AfterEach
    void disconnect() throws IOException {
        wire.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"FIX.4.4", "FIXT.1.1"})
    void anOrderIsPlacedFilledReplacedAndCancelled(String version) throws IOException {
        try (FixWire client = new FixWire(buyer, new SessionID(version, "CLIENT", "BOURSE"))) {
            client.logOn(venue.port(), "");
            client.send(buy("a")).expect("35=8|11=a|150=0|39=0|151=10|44=100.00|1=" + buyer.account());
            sell(4);
            client.expect("11=a|150=F|39=1|32=4|31=100.00|14=4|151=6|6=100.00|851=1");
            client.send("35=G|11=b|41=a|54=1|40=2|38=8|44=99|55=" + symbol + TIME)
                    .expect("11=b|41=a|150=5|151=4");
            client.send("35=H|11=b|54=1|55=" + symbol).expect("150=I|39=1|44=99.00");
            client.send("35=F|11=c|41=b|54=1|38=8|55=" + symbol + TIME).expect("11=c|41=b|150=4|39=4|151=0|14=4");
            client.send("35=F|11=d|41=c|54=1|38=8|55=" + symbol + TIME).expect("35=9|11=d|39=4|102=0");
            client.send("35=q|11=e|530=7" + TIME).expect("35=r|531=7|533=0");
            client.send("35=q|11=f|530=2" + TIME).expect("35=r|531=0");
            client.send(buy("g") + "|1=4000000").expect("150=8|103=15");
        }
    }

    @Test
    void anOperatorSeesASessionWithItsNumbersAndLogsItOut() throws IOException {
        try (FixWire client = new FixWire(buyer, new SessionID("FIX.4.4", "DESK7", "BOURSE"))) {
            client.logOn(venue.port(), "");
            client.send(buy("a")).expect("35=8|34=2|11=a");

            JsonObject session = listedSessions().getFirst();
            assertThat(session.getMap())
                    .containsEntry("key", buyer.key())
                    .containsEntry("senderCompId", "DESK7")
                    .containsEntry("state", "active")
                    .containsEntry("nextSent", 3)
                    .containsEntry("nextReceived", 3);

            venue.operate("DELETE", "/v1/fixSessions/" + session.getString("id"), new JsonObject());
            client.expect("35=5|58=An operator has logged the session out");
            assertThat(listedSessions()).isEmpty();
        }
    }

    private List<JsonObject> listedSessions() {
        return venue.operate("GET", "/v1/fixSessions?limit=1000", new JsonObject()).getJsonArray("sessions").stream()
                .map(JsonObject.class::cast)
                .filter(session -> session.getString("user").equals(buyer.user()))
                .toList();
    }

    @Test
    void aMessageWhoseTimeIsThreeMinutesOffIsRejectedAndEndsTheSession() throws IOException {
        wire.logOn(venue.port(), "");

        wire.skewMillis = -180_000;
        wire.send("35=1|112=late").expect("35=3|45=2|371=52|372=1|373=10");
        wire.expect("35=5|58=SendingTime accuracy problem");
    }

    @Test
    void aWrongSecretGetsALogoutAndLeavesTheSessionAlone() throws IOException {
        wire.logOn(venue.port(), "");

        try (FixWire thief = new FixWire(new Member("", "", buyer.key(), "guess", 0))) {
            FixText.assertHas(thief.logOn(venue.port(), "|141=Y"), "35=5");
        }

        wire.expectNothing();
    }

    @Test
    void aRevokedKeyEndsItsSession() throws IOException {
        wire.logOn(venue.port(), "");

        venue.call(buyer.token(), "DELETE", "/v1/keys/" + buyer.key(), new JsonObject());

        wire.expect("35=5|58=The key has expired or was revoked");
        assertThat(wire.read()).isEmpty();
    }

    @Test
    void aKeyThatOnlyReadsCannotTrade() throws IOException {
        try (FixWire reader = withScope("read")) {
            reader.logOn(venue.port(), "");

            assertThat(reader.send(buy("a")).expect("150=8")).contains("58=scope-missing");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "withdraw"})
    void aKeyThatCannotTradeGetsNeitherTheSessionNorTheReportsOfOneThatCan(String scope) throws IOException {
        wire.logOn(venue.port(), "");
        int number = FixFrames.numberOf(wire.send(buy("a")).expect("150=0"));
        wire.close();
        try (FixWire weaker = withScope(scope)) {
            weaker.logOn(venue.port(), "|141=Y");
            weaker.expectNothing();

            wire.logOn(venue.port(), "");

            wire.send("35=2|16=0|7=" + number).expect("43=Y|11=a|150=0");
        }
    }

    @Test
    void whatHappensBetweenTwoConnectionsIsReportedOnceEvenAfterAReset() throws IOException {
        wire.logOn(venue.port(), "");
        wire.send(buy("a")).expect("150=0");
        wire.logOut();
        sell(3);

        FixText.assertHas(wire.logOn(venue.port(), "|141=Y"), "34=1|141=Y");

        wire.expect("11=a|150=F|14=3");
        wire.expectNothing();
    }

    @Test
    void aResetAfterABrokenConnectionMarksAndRepeatsWhatMayBeLost() throws IOException {
        wire.logOn(venue.port(), "");
        String report = wire.send(buy("a")).expect("150=0");
        wire.close();

        wire.logOn(venue.port(), "|141=Y");

        wire.expect("34=2|97=Y|17=" + FixFrames.field(report, 17));
        wire.expectNothing();
    }

    @Test
    void cancelOnDisconnectCancelsOnlyTheOrdersOfThatConnection() throws IOException {
        wire.logOn(venue.port(), "");
        wire.send(buy("stays")).expect("150=0");
        wire.logOut();
        wire.logOn(venue.port(), "|8013=Y");
        wire.send(buy("goes")).expect("150=0");
        wire.close();

        wire.logOn(venue.port(), "");

        wire.expect("11=goes|150=4|58=disconnected");
        wire.send("35=AF|584=all|585=7").expect("11=stays|39=0|911=1|912=Y");
    }

    @Test
    void aDropCopyHasTheOrdersOfItsAccountAndCannotTrade() throws IOException {
        wire.logOn(venue.port(), "");
        wire.send(buy("before")).expect("150=0");
        try (FixWire copy = new FixWire(buyer, new SessionID("FIX.4.4", "RISK", "BOURSE-DROP"))) {
            copy.logOn(venue.port(), "");
            copy.send(buy("b")).expect("35=j|380=3");
            copy.logOut();
            sell(2);

            copy.logOn(venue.port(), "");

            copy.expect("11=before|150=F|797=Y|17=" + FixFrames.field(wire.expect("150=F"), 17));
            copy.expectNothing();

            String sell = "35=D|54=2|40=2|55=" + symbol + TIME;
            wire.send(sell + "|11=exit|38=10|44=105|8067=Y").expect("11=exit|150=0|39=0");
            wire.send(sell + "|11=sale|38=10000|44=104").expect("11=exit|150=D|39=9");
            copy.expect("11=exit|150=0|39=0");
            copy.expect("11=exit|150=D|39=9|58=suspended|797=Y");
        }
    }

    @Test
    void aSessionMovesToAnotherProcessWithTlsAndThePreviousOneCanNoLongerTrade(@TempDir Path folder) throws Exception {
        SSLContext trusting = TestCertificates.create(folder, "fix");
        FixGroup other = venue.startAnother(
                Map.of("gateway.tls-certificate", folder + "/fix.crt", "gateway.tls-key", folder + "/fix.key"));
        wire.logOn(venue.port(), "");
        String report = wire.send(buy("a")).expect("150=0");
        int number = FixFrames.numberOf(report);
        try (FixWire moved = new FixWire(buyer)) {
            moved.next = wire.next;
            moved.sockets = trusting.getSocketFactory();
            assertThat(FixFrames.numberOf(moved.logOn(other.port(), ""))).isGreaterThan(number);

            assertThat(wire.endsAfter(buy("fenced"))).isTrue();
            sell(20);

            moved.expect("11=a|150=F|39=2");
            moved.send("35=2|7=1|16=" + number).expect("35=4|34=1|123=Y|36=" + number);
            moved.expect("43=Y|34=" + number + "|17=" + FixFrames.field(report, 17));
            moved.send("35=H|11=fenced|54=1|55=" + symbol).expect("39=8|103=5");
        } finally {
            other.stop().await();
        }
    }

    @Test
    void aFirmTradesForItsCustomersAndHasDropCopiesOfAllOrOne() throws IOException {
        int firm = venue.operate("PUT", "/v1/firms", JsonObject.of("name", "North", "maxAccounts", 2))
                .getInteger("firm");
        Member admin = venue.memberOf(firm, "admin");
        Member viewer = venue.memberOf(firm, "viewer");
        venue.call(
                admin.token(),
                "POST",
                "/v1/firms/" + firm + "/accounts",
                JsonObject.of("accounts", JsonArray.of(JsonObject.of("name", "Ada"), JsonObject.of("name", "Ben"))));
        int ada = firm + 1;
        int ben = firm + 2;
        List.of(ada, ben).forEach(venue::fund);
        try (FixWire desk = new FixWire(admin);
                FixWire all = new FixWire(viewer, new SessionID("FIX.4.4", "RISK", "BOURSE-DROP"));
                FixWire one = new FixWire(viewer, new SessionID("FIX.4.4", "RISK", "", "BOURSE-DROP", "" + ben))) {
            List.of(desk, all, one).forEach(client -> client.logOn(venue.port(), "|8013=Y"));

            desk.send(buy("foreign") + "|1=" + buyer.account()).expect("150=8|103=15");
            desk.send(buy("nobody") + "|1=Cleo").expect("150=8|103=15");
            desk.send(buy("a") + "|1=Ada").expect("150=0|1=Ada");
            desk.send(buy("b") + "|1=" + ben).expect("150=0");
            desk.send("35=q|11=c|530=7|1=" + firm + TIME).expect("150=4");
            desk.expect("150=4");
            desk.expect("35=r|533=2");

            all.expect("150=0|1=" + ada);
            all.expect("150=0|1=" + ben);
            one.expect("150=0|1=" + ben);
        }
    }

    @Test
    void aRiskManagerCancelsTheOrdersOfTheFirmButCannotTrade() throws IOException {
        int firm = venue.operate("PUT", "/v1/firms", JsonObject.of("name", "South", "maxAccounts", 1))
                .getInteger("firm");
        try (FixWire risk = new FixWire(venue.memberOf(firm, "risk"))) {
            risk.logOn(venue.port(), "");

            risk.send("35=q|11=a|530=7|1=" + firm + TIME).expect("35=r|531=7");
            risk.send("35=q|11=b|530=7|1=" + buyer.account() + TIME).expect("35=r|531=0");
            assertThat(risk.send(buy("c") + "|1=" + firm).expect("150=8")).contains("58=firm-right-missing");
        }
    }

    @Test
    void aLongResendHasEachReportOnceAndInOrder() throws IOException {
        wire.logOn(venue.port(), "");
        List<String> reports = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            reports.add(wire.send("35=H|54=1|55=X|11=" + i).read());
        }

        // The next connection has only the latest messages, and finds the others in the outputs.
        wire.logOut();
        wire.logOn(venue.port(), "");
        wire.send("35=2|7=2|16=0");

        for (String report : reports) {
            String resent = wire.expect("43=Y");
            boolean fillsGap = FixFrames.field(resent, 35).equals("4");
            FixText.assertHas(
                    fillsGap ? wire.read() : resent,
                    "34=" + FixFrames.numberOf(report) + "|17=" + FixFrames.field(report, 17));
        }
    }

    @Test
    void theRateLimitOfTheGatewayRejectsOrders() throws IOException {
        wire.logOn(venue.port(), "");
        venue.limitKeysTo(1);
        try {
            String rejection = await().until(
                            () -> wire.send(buy("o" + wire.next)).read(),
                            report -> FixFrames.field(report, 150).equals("8"));

            assertThat(rejection).contains("58=too-many-requests");
        } finally {
            venue.limitKeysTo(500);
        }
    }

    @Test
    void aUserWhoIsLoggedOutForAFloodGetsNoNewBurstInAnotherSession() throws IOException {
        FixGroup acceptor = venue.startAnother(Map.of("gateway.caller-rate", "10"));
        try (FixWire second = new FixWire(buyer, new SessionID("FIX.4.4", "SECOND", "BOURSE"))) {
            wire.logOn(acceptor.port(), "");
            assertThat(floodUntilLogout(wire)).isGreaterThan(5_000);

            second.logOn(acceptor.port(), "");

            assertThat(floodUntilLogout(second)).isLessThan(5_000);
        } finally {
            acceptor.stop().await();
        }
    }

    @Test
    void aFloodOfConnectionsLogonsAndOrdersStopsNeitherACancelNorAnotherUser() throws IOException {
        FixGroup acceptor = venue.startAnother(Map.of(
                "gateway.caller-rate", "10", "gateway.address-rate", "1", "gateway.max-connections-of-address", "5"));
        Member other = venue.trader();
        try (Strangers strangers = new Strangers(acceptor.port());
                FixWire neighbour = new FixWire(other)) {
            wire.logOn(acceptor.port(), "");
            for (int attempt = 0; attempt < 5; attempt++) {
                FixBody logon = FixText.body("35=A|98=0|108=30|553=nobody|554=wrong");
                Strangers.untilClosed(strangers.open(new FixFrames(new SessionID("FIX.4.4", "CLIENT", "BOURSE"))
                        .frame(logon, 1, Clock.SYSTEM.millis())));
            }
            Strangers.untilClosed(strangers.open(10, "").getFirst());
            for (int order = 0; order < 200; order++) {
                wire.send(buy("o" + order));
            }
            wire.send("35=q|11=all|530=7" + TIME);
            List<String> answers = new ArrayList<>();
            do {
                answers.add(wire.read());
            } while (!answers.getLast().isEmpty()
                    && !FixFrames.field(answers.getLast(), 35).equals("r"));
            assertThat(answers).anyMatch(answer -> answer.contains("58=too-many-requests"));
            FixText.assertHas(answers.getLast(), "531=7");

            neighbour.logOn(acceptor.port(), "");
            neighbour.send(buy("a")).expect("150=0");
            neighbour.send("35=H|11=a|54=1|55=" + symbol).expect("150=I");
            neighbour.send("35=F|11=b|41=a|54=1|38=10|55=" + symbol + TIME).expect("150=4");
        } finally {
            acceptor.stop().await();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSnapshotHasItsTimeIfTheDictionaryOfTheClientNeedsIt(boolean extended) throws IOException {
        try (FixWire client = new FixWire(buyer, new SessionID("FIXT.1.1", "BOOKS", "BOURSE"))) {
            client.logOn(venue.port(), extended ? "|1407=280" : "");
            String snapshot = await().until(
                            () -> client.send("35=V|262=b|263=0|264=1|267=1|269=0|146=1|55=" + symbol)
                                    .read(),
                            answer -> answer.contains("35=W"));
            assertThat(snapshot.contains("779=")).isEqualTo(extended);
        }
    }

    @Test
    void eachKindOfRequestRefusesAFieldThatItWouldNotObey() throws IOException {
        wire.logOn(venue.port(), "");
        wire.send(buy("a") + "|167=CS|114=N|63=0|21=1|581=1").expect("150=0");

        for (String request : List.of(
                buy("b") + "|453=1|448=desk|8999=1",
                "35=F|11=b|41=a|54=1|55=" + symbol + TIME + "|202=25",
                "35=q|11=b|530=7" + TIME + "|55=" + symbol,
                "35=q|11=b|530=7" + TIME + "|9999=" + buyer.account(),
                "35=H|11=a|54=1|55=X|167=OPT",
                "35=AF|584=b|585=7|336=1",
                "35=V|262=b|263=0|264=1|267=1|269=0|146=1|55=X|167=OPT",
                "35=x|320=b|559=4|55=X",
                "35=e|324=b|263=0|55=X|202=25",
                "35=g|335=b|263=0|338=1")) {
            String lastTag = request.substring(request.lastIndexOf('|') + 1, request.lastIndexOf('='));
            assertThat(wire.send(request).read()).contains("58=unknown-field: Tag " + lastTag);
        }
    }

    @Test
    void anotherSessionOfTheAccountCancelsAnOrderThatAStrangerCannotSee() throws IOException {
        wire.logOn(venue.port(), "");
        String id = FixFrames.field(wire.send(buy("a")).expect("150=0"), 37);
        String cancel = "35=F|11=b|41=NONE|54=1|37=" + id + "|55=" + symbol + TIME;
        try (FixWire stranger = new FixWire(venue.trader());
                FixWire desk = new FixWire(buyer, new SessionID("FIXT.1.1", "DESK", "BOURSE"))) {
            List.of(stranger, desk).forEach(client -> client.logOn(venue.port(), ""));
            stranger.send("35=AF|584=all|585=7|1=" + buyer.account()).expect("911=0");
            stranger.send(cancel).expect("35=9|37=NONE|39=8|102=1");

            desk.send("35=AF|584=all|585=7").expect("911=1|37=" + id);
            desk.send(cancel).expect("11=b|41=a|150=4");

            wire.expect("11=a|150=4");
        }
    }

    @Test
    void theReportsOfAnOrderRepeatItsPartiesAlsoAfterTheNextLogon() throws IOException {
        String parties = "|453=2|448=desk|447=D|452=1|448=ada|447=D|452=11|802=1|523=London|803=25";
        wire.logOn(venue.port(), "");
        wire.send(buy("long") + "|453=1|448=" + "x".repeat(512)).expect("150=8");
        wire.send(buy("try") + parties + "|8025=Y").expect("150=B" + parties);
        wire.send(buy("a") + parties).expect("150=0" + parties);
        wire.logOut();
        sell(1);

        wire.logOn(venue.port(), "");

        wire.expect("150=F" + parties);
    }

    /** Returns the number of messages that were sent. */
    private static int floodUntilLogout(FixWire client) throws IOException {
        try {
            do {
                for (int heartbeat = 0; heartbeat < 200; heartbeat++) {
                    client.send("35=0");
                }
            } while (client.send("35=1|112=more").read().contains("112=more"));
            return client.next;
        } catch (SocketException reset) {
            return client.next;
        }
    }

    private FixWire withScope(String scope) {
        JsonObject key = venue.call(
                buyer.token(), "POST", "/v1/keys", JsonObject.of("label", scope, "scopes", JsonArray.of(scope)));
        return new FixWire(new Member("", "", key.getString("key"), key.getString("secret"), 0));
    }

    private String buy(String id) {
        return "35=D|11=" + id + "|54=1|38=10|40=2|44=100|55=" + symbol + TIME;
    }

    private void sell(int quantity) {
        venue.call(
                venue.trader().token(),
                "POST",
                "/v1/order",
                JsonObject.of(
                        "symbol",
                        symbol,
                        "side",
                        "sell",
                        "orderType",
                        "limit",
                        "price",
                        "100",
                        "quantity",
                        "" + quantity));
    }
}
