package dev.bourse.admin.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.admin.identity.SecondFactorCodes.Attempt;
import dev.bourse.admin.identity.SecondFactorCodes.Enrolment;
import dev.bourse.admin.identity.SecondFactorCodes.Verdict;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.http.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.bouncycastle.util.encoders.Base32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which codes of a second factor are accepted, and how fast they can be guessed. */
class SecondFactorCodesTest {
    private static final long START = 1_700_000_010_000L;
    private static final long STEP = Totp.STEP_MILLIS;
    private static final long DAY = 86_400_000;
    private static final User ANN = User.created("ann", Role.TRADER, 0, "hash", false);

    private final Random random = new Random(1);
    private final SecondFactorCodes codes = new SecondFactorCodes(Secret.of(new byte[32]), length -> {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    });
    private final Enrolment enrolment = codes.enrol(ANN, START);
    private final List<String> recovery = codes.recoveryCodes();
    private long now = START;
    private SecondFactor factor = codes.confirm(ANN, enrolment.token(), code(0), recovery, START);

    /** RFC 6238, appendix B. Its codes have eight digits, of which ours are the last six. */
    @ParameterizedTest
    @CsvSource({
        "59, 94287082",
        "1111111109, 07081804",
        "1111111111, 14050471",
        "1234567890, 89005924",
        "2000000000, 69279037",
        "20000000000, 65353130"
    })
    void codesAreThoseOfTheRfc(long seconds, String expected) {
        byte[] secret = "12345678901234567890".getBytes(StandardCharsets.US_ASCII);
        assertThat(Totp.code(secret, Totp.step(seconds * 1_000))).isEqualTo(expected.substring(2));
    }

    @Test
    void aCodeWorksOnceAndOnlyWithinOneStepOfItsTime() {
        assertThat(use(code(0))).as("the code of the enrolment").isEqualTo("wrong-code");
        now += 10 * STEP;

        assertThat(List.of(use(code(-2)), use(code(2)), use(code(-1)), use(code(-1)), use(code(1)), use(code(0))))
                .containsExactly("guess", "guess", "right", "wrong-code", "right", "wrong-code");
    }

    @Test
    void aRecoveryCodeWorksOnceHoweverItIsWritten() {
        String first = recovery.getFirst();

        assertThat(recovery).hasSize(10).doesNotHaveDuplicates().allMatch(code -> code.matches("(\\w{4}-){3}\\w{4}"));
        assertThat(List.of(use(first.toUpperCase(Locale.ROOT).replace('-', ' ')), use(first), use("a".repeat(16))))
                .containsExactly("right", "wrong-code", "wrong-code");
        assertThat(factor.recoveryCodesLeft()).isEqualTo(9);
        assertThat(List.of(use(""), use("12345"))).containsExactly("code-required", "wrong-code");
    }

    @Test
    void aThiefHasFewerThan400GuessesInAYear() {
        int guesses = 0;
        for (; now < START + 365 * DAY; now += now < START + DAY ? 10_000 : DAY / 24) {
            while (use(code(5), "thief", "").equals("guess")) {
                guesses++;
            }
        }
        assertThat(guesses).isBetween(300, 399);
    }

    @Test
    void wrongCodesStopTheirSourceButNeitherAnotherOneNorARecoveryCode() {
        for (int guess = 0; guess < 5; guess++) {
            assertThat(use(code(5), "thief", "")).isEqualTo("guess");
        }
        for (int other = 0; other < 100; other++) {
            factor = factor.withGuesses("session " + other, new SecondFactor.FailedAttempts(0, now + 1));
        }

        assertThat(factor.guesses()).hasSize(50);
        assertThat(use(code(1), "thief", "")).isEqualTo("too-many-attempts");
        assertThat(use(code(1), "owner", "")).isEqualTo("right");
        assertThat(use(code(5), "thief", "")).isEqualTo("too-many-attempts");
        assertThat(use(recovery.getFirst(), "thief", "")).isEqualTo("right");
    }

    @Test
    void onlyTheSameRequestCanComeAgainWithItsCodeForTenMinutes() {
        String code = code(1);
        assertThat(List.of(use(code, "key", "withdraw 5"), use(code, "key", "withdraw 6"), use(code, "key", "")))
                .containsExactly("right", "wrong-code", "wrong-code");
        now += 599_999;
        assertThat(use(code, "key", "withdraw 5")).isEqualTo("right");
        now += 1;
        assertThat(use(code, "key", "withdraw 5")).isEqualTo("guess");
    }

    @Test
    void anEnrolmentBelongsToItsUserAndEndsWithTheSessionsOrAfter15Minutes() {
        User bob = User.created("bob", Role.TRADER, 0, "hash", false);
        assertThatThrownBy(() -> confirm(bob, enrolment.token(), code(0))).hasMessageContaining("not valid");
        assertThatThrownBy(() -> confirm(ANN.withoutSessions(), enrolment.token(), code(0)))
                .hasMessageContaining("not valid");
        assertThatThrownBy(() -> confirm(ANN, "no token!", code(0))).hasMessageContaining("not valid");
        assertThatThrownBy(() -> confirm(ANN, factor.secret(), code(0))).hasMessageContaining("not valid");
        assertThatThrownBy(() -> confirm(ANN, enrolment.token(), code(5))).hasMessageContaining("code is incorrect");
        now += 15 * 60_000;
        assertThatThrownBy(() -> confirm(ANN, enrolment.token(), code(0))).hasMessageContaining("expired");
    }

    @Test
    void whatTwoCopiesOfAFactorHaveUsedStaysUsed() {
        SecondFactor stored = factor;
        use(code(1));
        use(recovery.get(0));
        SecondFactor unstored = factor;
        factor = stored;
        use(recovery.get(1));

        factor = factor.merge(unstored);

        assertThat(List.of(use(code(1)), use(recovery.get(0)), use(recovery.get(1)), use(recovery.get(2))))
                .containsExactly("wrong-code", "wrong-code", "wrong-code", "right");
        SecondFactor renewed = factor.withRecoveryCodes(codes.hashes("ann", codes.recoveryCodes()));
        assertThat(renewed.merge(unstored).recoveryCodesLeft()).isEqualTo(10);
    }

    private SecondFactor confirm(User user, String token, String code) {
        return codes.confirm(user, token, code, recovery, now);
    }

    private String code(int steps) {
        return Totp.code(Base32.decode(enrolment.secret()), Totp.step(now) + steps);
    }

    private String use(String code) {
        return use(code, "owner", "");
    }

    private String use(String code, String source, String request) {
        try {
            Verdict verdict = codes.check("ann", factor, new Attempt(code, source, request), now);
            factor = verdict.next();
            return verdict.right() ? "right" : "guess";
        } catch (Problem refused) {
            return refused.code().wireName();
        }
    }
}
