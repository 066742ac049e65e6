package dev.bourse.platform.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Base64;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SecretTest {
    @Test
    @DisplayName("A secret that is read from its text gives the same signatures")
    void isReadFromItsText() {
        Secret secret = Secret.of(new byte[32]).derive("a purpose");

        assertThat(Secret.ofText(secret.text()).verifies("text", secret.sign("text")))
                .isTrue();
    }

    @Test
    @DisplayName("a secret of less than 32 bytes is rejected, as bytes and as text")
    void rejectsShortSecrets() {
        byte[] bytes = new byte[31];

        assertThatThrownBy(() -> Secret.of(bytes)).hasMessageContaining("31");
        assertThatThrownBy(() -> Secret.ofText(Base64.getUrlEncoder().encodeToString(bytes)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at least 32 bytes long, but has 31");
        assertThatThrownBy(() -> Secret.ofText("")).hasMessageContaining("but has 0");
    }
}
