package dev.bourse.admin.alerts;

import static dev.bourse.admin.alerts.AlertBook.Limits.UNVERIFIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** When an alert on a scan fires. */
class ScanAlertTest {
    private Alert alert = onScan("s");

    @Test
    void itFiresForNewcomersAndThoseOfTheNextMinuteComeTogetherAfterIt() {
        assertThat(check(1, "A")).isEmpty();
        assertThat(check(2, "B", "A")).containsExactly("B");
        assertThat(check(3, "A", "B", "C")).isEmpty();
        assertThat(check(62, "D", "A", "B", "C")).containsExactly("D", "C");
    }

    @Test
    void anInstrumentAtTheEdgeFiresAgainOnlyAfterItWasForgotten() {
        assertThat(check(1)).isEmpty();
        assertThat(alert).isEqualTo(onScan("s"));
        assertThat(check(2, "A")).isEmpty();

        check(60);

        assertThat(check(61, "A")).containsExactly("A");
    }

    @Test
    void aNewSymbolIsNoNewcomer() {
        assertThat(alert.scanned(List.of("NEW"), 1, symbol -> symbol.equals("A") ? "NEW" : symbol))
                .isEmpty();
    }

    @Test
    void aTenthOfTheAlertsCanBeOnScans() {
        AlertBook book = AlertBook.EMPTY.put(onScan("a"), UNVERIFIED).put(onScan("b"), UNVERIFIED);

        assertThat(book.put(onScan("a"), UNVERIFIED)).isEqualTo(book);
        assertThatThrownBy(() -> book.put(onScan("c"), UNVERIFIED)).hasMessageContaining("2 scan alerts");
    }

    private List<String> check(long second, String... symbols) {
        Alert.Scanned step = alert.scanned(List.of(symbols), second * 1_000_000, symbol -> symbol)
                .orElse(new Alert.Scanned(alert, List.of()));
        alert = step.next();
        return step.entered();
    }

    private static Alert onScan(String id) {
        return new Alert(id, "", new Alert.OnScan("change > 2", "", List.of("A")), 0, 0);
    }
}
