package dev.bourse.admin.alerts;

import static dev.bourse.admin.alerts.AlertBook.Limits.UNVERIFIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.admin.alerts.AlertBook.Outcome;
import dev.bourse.market.bar.Split;
import dev.bourse.platform.access.Secret;
import java.math.BigDecimal;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlertBookTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final Firing.Cause TRADE = new Firing.Cause(7_000, "105.02", "");

    private AlertBook book = AlertBook.EMPTY.withWebhook("https://hooks.example/hidden", "whsec_a");

    @Test
    void anAlertFiresOnceAndNotAfterItWasChanged() {
        book = book.put(at("a", "105.00"), UNVERIFIED).put(at("a", "106.00"), UNVERIFIED);
        assertThat(book.fire(at("a", "105.00"), TRADE, "old", 0, UNVERIFIED)).isEqualTo(book);

        book = book.fire(at("a", "106.00"), TRADE, "one", 0, UNVERIFIED)
                .fire(at("a", "106.00"), TRADE, "two", 0, UNVERIFIED);

        assertThat(book.firings()).extracting(Firing::id).containsExactly("one");
        assertThat(book.alerts()).isEmpty();
    }

    @Test
    void anAlertThatRepeatsWaitsAgainFromAMinuteAfterItsSignal() {
        Alert alert = new Alert("s", "ACME", new Alert.OnSignal("", "NEW_HIGH", true), 0, 0);

        book = book.put(alert, UNVERIFIED)
                .fire(alert, TRADE, "one", 0, UNVERIFIED)
                .fire(alert, TRADE, "two", 0, UNVERIFIED);

        assertThat(book.firings()).hasSize(1);
        assertThat(book.alerts()).containsExactly(alert.startingAt(60_007_000));
    }

    @Test
    void afterARestoreNoNumberOfTheLostTimeIsGivenAgain() {
        fire("before");
        for (String id : List.of("a", "b")) {
            book = book.put(at(id, "1"), UNVERIFIED).fire(at(id, "1"), TRADE, id, 1_000, UNVERIFIED);
        }

        assertThat(book.firings()).extracting(Firing::number).containsExactly(1_002L, 1_001L, 1L);
    }

    @Test
    void aSplitConvertsThePriceAndKeepsItsDecimals() {
        assertThat(at("a", "90.00").after(new Split(5, 2, 1)).condition())
                .isEqualTo(at("a", "45.00").condition());
        assertThat(at("a", "100").after(new Split(5, 3, 1)).condition())
                .isEqualTo(at("a", "33.333333").condition());
    }

    @Test
    void alertsFiringsAndRequestsOfAMinuteAreBounded() {
        for (int number = 0; number < 30; number++) {
            fire("f" + number);
        }
        for (int number = 0; number < 20; number++) {
            book = book.put(at("a" + number, "1"), UNVERIFIED).beginAttempt(NOW, UNVERIFIED);
        }

        assertThatThrownBy(() -> book.put(at("more", "1"), UNVERIFIED))
                .hasMessage("You have 20 alerts, and the limit is 20. Remove one first");
        assertThat(book.firings())
                .hasSize(20)
                .filteredOn(firing -> firing.delivery().attempts() > 0)
                .hasSize(5);
        assertThatThrownBy(() -> book.beginTest(NOW + 59_000, UNVERIFIED)).hasMessageContaining("5 requests");
        assertThat(book.due(NOW + 60_000, UNVERIFIED)).isPresent();
    }

    @Test
    void aWebhookIsTriedSixTimesWithGrowingPauses() {
        fire("f");
        List<Long> seconds = new ArrayList<>();

        for (long now = NOW; book.firings().stream().anyMatch(Firing::isPending); now += 1_000) {
            if (book.due(now, UNVERIFIED).isPresent()) {
                seconds.add((now - NOW) / 1_000);
                book = book.beginAttempt(now, UNVERIFIED);
                book = book.endAttempt(
                        book.firings().getFirst(), book.webhook().orElseThrow(), new Outcome(now, false, "Status 500"));
            }
        }

        assertThat(seconds).containsExactly(0L, 5L, 35L, 155L, 755L, 4_355L);
        assertThat(book.firings().getFirst().delivery())
                .isEqualTo(new Firing.Delivery(Firing.Status.FAILED, 6, 0, "Status 500"));
    }

    @Test
    void theAttemptOfAGatewayThatDiesIsRepeatedButNotForEver() {
        fire("f");
        assertThat(book.beginAttempt(NOW, UNVERIFIED).due(NOW + AlertBook.LEASE_MILLIS - 1, UNVERIFIED))
                .isEmpty();

        for (int attempt = 0; attempt < 7; attempt++) {
            book = book.beginAttempt(NOW + attempt * AlertBook.LEASE_MILLIS, UNVERIFIED);
        }

        assertThat(book.firings().getFirst().delivery())
                .isEqualTo(new Firing.Delivery(Firing.Status.FAILED, 6, 0, "No response"));
    }

    @Test
    void theStoredFormHidesTheWebhookAndAnotherSecretLosesOnlyThat() {
        fire("f");
        book = book.put(at("a", "-0.50"), UNVERIFIED)
                .put(new Alert("s", "ACME", new Alert.OnSignal("range", "", true), 3, 4), UNVERIFIED)
                .withOutcome(book.webhook().orElseThrow(), new Outcome(NOW, true, "Status 200"))
                .seenUpTo(9);
        Secret secret = Secret.of(new byte[32]);

        String stored = new AlertJson(secret, new SecureRandom()).write(book);

        assertThat(stored).doesNotContain("hidden", "whsec_");
        assertThat(new AlertJson(secret, new SecureRandom()).read(stored)).isEqualTo(book);
        assertThat(new AlertJson(secret.derive("other"), new SecureRandom()).read(stored))
                .isEqualTo(book.withoutWebhook());
    }

    private void fire(String id) {
        book = book.put(at(id, "105.00"), UNVERIFIED).fire(at(id, "105.00"), TRADE, id, 0, UNVERIFIED);
    }

    private static Alert at(String id, String price) {
        return new Alert(id, "ACME", new Alert.OnPrice(Alert.Direction.RISES, new BigDecimal(price)), 0, 0);
    }
}
