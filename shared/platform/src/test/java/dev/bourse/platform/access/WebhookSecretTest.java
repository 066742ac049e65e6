package dev.bourse.platform.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The example is the one with which the libraries of Standard Webhooks are tested. */
class WebhookSecretTest {
    private static final String ID = "msg_p5jXN8AQM9LWM0D4loKWxJek";
    private static final long TIME = 1_614_265_330;
    private static final String BODY = "{\"test\": 2432232314}";
    private static final String SIGNATURE = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";

    private final WebhookSecret secret =
            WebhookSecret.of("whsec_" + "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw").orElseThrow();

    @Test
    void signsThePublishedExample() {
        assertThat(secret.sign(ID, TIME, BODY)).isEqualTo(SIGNATURE);
    }

    @Test
    void acceptsOneOfSeveralSignaturesButNoOldOrChangedMessage() {
        String time = String.valueOf(TIME);
        assertThat(secret.verifies(ID, time, "v1,b2xk " + SIGNATURE, BODY, TIME + 300))
                .isTrue();
        assertThat(secret.verifies(ID, time, SIGNATURE, BODY, TIME + 301)).isFalse();
        assertThat(secret.verifies(ID, time, SIGNATURE, BODY + " ", TIME)).isFalse();
        assertThat(secret.verifies(ID, "", SIGNATURE, BODY, TIME)).isFalse();
    }

    @Test
    void refusesWhatIsNoSecret() {
        assertThat(List.of("whsec_c2hvcnQ=", "whsec_%", "A".repeat(32)))
                .allMatch(text -> WebhookSecret.of(text).isEmpty());
    }
}
