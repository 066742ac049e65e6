package dev.bourse.platform.access;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.access.SessionReader.Live;
import dev.bourse.platform.access.SessionReader.Unauthenticated;
import dev.bourse.platform.access.SessionReader.Unknown;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Access tokens are checked with a public key and the list of ended sessions")
class SessionReaderTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final SigningKey KEY = SigningKey.of(Secret.of(new byte[32]), "tokens");
    private static final SigningKey OTHER = SigningKey.of(Secret.of(new byte[32]), "others");
    private static final AccessToken OPERATOR =
            new AccessToken("ann", Role.OPERATOR, true, "s1", "run-1", NOW / 1_000, NOW / 1_000 + 300);

    private final SessionReader reader = new SessionReader(Optional.empty());

    @Test
    @DisplayName("A token identifies its user until it expires")
    void tokenUntilItExpires() {
        receive("run-1", 0, 0, NOW);
        String token = OPERATOR.write(KEY);

        assertThat(reader.bearer("Bearer " + token, NOW)).isEqualTo(new Live(OPERATOR));
        receive("run-1", 0, 0, NOW + 299_000);
        assertThat(reader.token(token, NOW + 299_999)).isEqualTo(new Live(OPERATOR));
        assertThat(reader.token(token, NOW + 300_000)).isEqualTo(new Unauthenticated());
    }

    @Test
    @DisplayName("After the clock was set back, the last list is not current for ever, and the next one is taken")
    void clockSetBack() {
        receive("run-1", 0, 0, NOW);
        long earlier = NOW - 3_600_000;
        assertThat(reader.isCurrent(earlier)).isFalse();
        receive("run-1", 0, 1, earlier, "s1");
        assertThat(reader.isCurrent(earlier)).isTrue();
        assertThat(reader.token(OPERATOR.write(KEY), earlier)).isEqualTo(new Unauthenticated());
    }

    @Test
    @DisplayName("The public key and the list of ended sessions are not enough to forge a token")
    void publicDataMakesNoToken() {
        receive("run-1", 0, 0, NOW);
        String[] parts = OPERATOR.write(KEY).split("\\.");
        Secret ofPublicKey = Secret.ofText(KEY.verifying().text());
        String hmac = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString("{\"alg\":\"HS256\",\"typ\":\"JWT\"}".getBytes(US_ASCII));
        String list = new EndedSessions("run-1", 0, 0, NOW, List.of()).write(KEY);

        for (String forged : new String[] {
            OPERATOR.write(SigningKey.of(ofPublicKey, "access-token")),
            hmac + "." + parts[1] + "." + ofPublicKey.sign(hmac + "." + parts[1]),
            parts[0] + "." + parts[1] + "." + ofPublicKey.sign(parts[0] + "." + parts[1]),
            parts[0] + "." + parts[1] + "." + list.substring(list.lastIndexOf('.') + 1),
            parts[0] + "." + parts[1] + ".",
            parts[0] + "." + parts[1],
            list
        }) {
            assertThat(reader.token(forged, NOW)).as(forged).isEqualTo(new Unauthenticated());
        }
    }

    @Test
    @DisplayName("Tokens are rejected after their session has ended or the gateway has restarted")
    void endedSessions() {
        String token = OPERATOR.write(KEY);
        receive("run-1", 0, 0, NOW);
        assertThat(reader.token(token, NOW)).isInstanceOf(Live.class);
        receive("run-1", 0, 1, NOW + 1_000, "s1");
        assertThat(reader.token(token, NOW + 1_000)).isEqualTo(new Unauthenticated());
        receive("run-1", 1, 1, NOW + 2_000);
        assertThat(reader.token(token, NOW + 2_000)).isEqualTo(new Unauthenticated());

        receive("run-2", 0, 0, NOW + 3_000);
        String other =
                new AccessToken("bob", Role.TRADER, true, "s2", "run-1", NOW / 1_000, NOW / 1_000 + 300).write(KEY);
        assertThat(reader.token(other, NOW + 3_000)).isEqualTo(new Unauthenticated());
    }

    @Test
    @DisplayName("Without a recent list from the gateway no token is accepted, and the reason is given")
    void withoutAnswerOfTheGateway() {
        String token = OPERATOR.write(KEY);
        reader.failed("connection refused");
        assertThat(reader.token(token, NOW))
                .isInstanceOfSatisfying(
                        Unknown.class,
                        unknown -> assertThat(unknown.reason())
                                .contains("has not responded")
                                .contains("connection refused"));
        assertThat(reader.token("an API key", NOW)).isEqualTo(new Unauthenticated());

        receive("run-1", 0, 0, NOW);
        assertThat(reader.token(token, NOW + 4_000)).isInstanceOf(Live.class);
        assertThat(reader.token(token, NOW + 4_001)).isInstanceOf(Unknown.class);
    }

    @Test
    @DisplayName("A list that is repeated, old, incomplete or not signed is not trusted")
    void listsThatAreNotTrusted() {
        String old = new EndedSessions("run-1", 0, 0, NOW, List.of()).write(KEY);
        String key = KEY.verifying().text();
        reader.update(key, old, NOW);
        reader.update(key, old, NOW + 3_000);
        assertThat(reader.isCurrent(NOW + 4_001)).as("the same list again").isFalse();

        assertThatThrownBy(() -> reader.update(key, old, NOW + 10_001)).hasMessageContaining("clocks differ");
        String forged = new EndedSessions("run-1", 0, 0, NOW + 4_000, List.of()).write(OTHER);
        assertThatThrownBy(() -> reader.update(key, forged, NOW + 4_000)).hasMessageContaining("invalid signature");
        String hole = new EndedSessions("run-1", 5, 6, NOW + 4_000, List.of("s9")).write(KEY);
        assertThatThrownBy(() -> reader.update(key, hole, NOW + 4_000)).hasMessageContaining("is incomplete");
        assertThat(reader.isCurrent(NOW + 4_001)).isFalse();
    }

    @Test
    @DisplayName("A reader with a configured key trusts no other key")
    void pinnedKey() {
        SessionReader pinned = new SessionReader(
                Optional.of(VerifyingKey.ofText(KEY.verifying().text())));
        String other = new EndedSessions("run-1", 0, 0, NOW, List.of()).write(OTHER);

        assertThatThrownBy(() -> pinned.update(OTHER.verifying().text(), other, NOW))
                .hasMessageContaining("sessions.gateway-key");
        pinned.update(KEY.verifying().text(), new EndedSessions("run-1", 0, 0, NOW, List.of()).write(KEY), NOW);
        assertThat(pinned.token(OPERATOR.write(KEY), NOW)).isInstanceOf(Live.class);
        assertThat(pinned.token(OPERATOR.write(OTHER), NOW)).isEqualTo(new Unauthenticated());
    }

    private void receive(String issuer, long after, long number, long now, String... ended) {
        String list = new EndedSessions(issuer, after, number, now, List.of(ended)).write(KEY);
        reader.update(KEY.verifying().text(), list, now);
    }
}
