package dev.bourse.admin.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.http.limit.Address;
import org.junit.jupiter.api.Test;

/** Guessing passwords is slow for the attacker, and does not lock the user. */
class LoginGuardTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final Address OWNER = Address.parse("192.0.2.1");

    private final LoginGuard guard = new LoginGuard(10_000);

    @Test
    void theWaitStartsWithASecondAfterThreeWrongPasswordsAndDoublesAfterEachFurtherOne() {
        Address attacker = Address.parse("198.51.100.1");
        for (int i = 0; i < 3; i++) {
            assertThat(guard.take(attacker, "ann", false, NOW)).isZero();
        }
        assertThat(guard.take(attacker, "ann", false, NOW)).isEqualTo(1_000);
        assertThat(guard.take(attacker, "ann", false, NOW + 1_000)).isZero();
        assertThat(guard.take(attacker, "ann", false, NOW + 1_000)).isEqualTo(2_000);
        assertThat(guard.take(attacker, "bob", false, NOW + 1_000)).isZero();
    }

    @Test
    void theUserCanLogInFromOtherAddressesWhileThousandsOfAddressesGuess() {
        int attempts = 0;
        for (int i = 0; i < 5_000; i++) {
            Address attacker = Address.parse("10.0." + i / 250 + "." + i % 250);
            for (int again = 0; again < 10; again++) {
                attempts += guard.take(attacker, "ann", false, NOW + i) == 0 ? 1 : 0;
            }
        }
        assertThat(attempts)
                .as("one per address, and three for the first addresses")
                .isLessThan(5_100);
        assertThat(guard.isAttacked("ann", NOW + 5_000)).isTrue();
        assertThat(guard.take(OWNER, "ann", false, NOW + 5_000)).isZero();
        assertThat(guard.take(Address.parse("192.0.2.77"), "ann", true, NOW + 5_000))
                .isZero();
    }

    @Test
    void theWaitOfAKnownAddressStaysShortAndEndsWithTheRightPassword() {
        long now = NOW;
        for (int i = 0; i < 30; i++) {
            long wait = guard.take(OWNER, "ann", true, now);
            assertThat(wait).isLessThanOrEqualTo(10_000);
            now += wait;
        }
        guard.succeeded(OWNER, "ann");
        for (int i = 0; i < 3; i++) {
            assertThat(guard.take(OWNER, "ann", true, now)).isZero();
        }
    }

    @Test
    void theTableIsBounded() {
        LoginGuard small = new LoginGuard(100);
        for (int i = 0; i < 10_000; i++) {
            small.take(OWNER, "user" + i, false, NOW);
        }
        assertThat(small.remembered()).isEqualTo(100);
    }
}
