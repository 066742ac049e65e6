package dev.bourse.admin.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.http.problem.Problem;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Passwords are stored as Argon2id hashes in the PHC format. */
class PasswordTest {
    private static final Password.Cost CHEAP = new Password.Cost(64, 1);

    @Test
    void onlyThePasswordOfAHashMatchesIt() {
        String hash = Password.hash("correct horse battery", new byte[Password.SALT], CHEAP);
        assertThat(Password.matches("correct horse battery", hash)).isTrue();
        assertThat(Password.matches("correct horse batterx", hash)).isFalse();
        assertThat(Password.matches("", hash)).isFalse();
        assertThat(Password.matches("correct horse battery", Password.unmatchable(CHEAP)))
                .isFalse();
        assertThat(Password.matches("anything", "no hash")).isFalse();
    }

    @Test
    void aHashIsEqualToThatOfTheReferenceImplementation() {
        // echo -n password | argon2 somesalt -id -t 2 -m 16 -p 1 -l 32, from the reference implementation's tests
        byte[] salt = "somesalt".getBytes(StandardCharsets.UTF_8);
        assertThat(Password.hash("password", salt, new Password.Cost(65_536, 2)))
                .isEqualTo("$argon2id$v=19$m=65536,t=2,p=1$c29tZXNhbHQ$CTFhFdXPJO1aFaMaO6Mm5c8y7cJHAph8ArZWb2GRPPc");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password1234",
                "passwordpassword",
                "P@ssw0rd12345",
                "123456789012",
                "qwertyuiop[]",
                "!@#$%^&*()_+",
                "1q2w3e4r5t6y7u8i",
                "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa",
                "iloveyou1234",
                "administrator",
                "Summer2026!!",
                "thisisapassword",
                "bourse123456",
                "alexandra.k!",
                "K.ardnaxela1",
                "alexandra.k-is-me"
            })
    void aCommonPasswordOrTheNameOfItsUserIsRejected(String password) {
        assertThatThrownBy(() -> Password.checkUncommon("password", password, "alexandra.k"))
                .isInstanceOf(Problem.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"correct horse battery", "planning annual dinners", "x7#Lq9!vT2mw", "Grüezi wohl, Frau Stirnimaa"
            })
    void aPasswordNeedsNoSpecialKindsOfCharacters(String password) {
        Password.checkUncommon("password", password, "ann");
    }

    @Test
    void aPasswordThatIsTooShortOrTooLongIsRejected() {
        assertThatThrownBy(() -> Password.check("password", "x".repeat(11))).isInstanceOf(Problem.class);
        assertThatThrownBy(() -> Password.check("password", "x".repeat(129))).isInstanceOf(Problem.class);
        Password.check("password", "x".repeat(12));
    }
}
