package dev.bourse.admin.identity;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.admin.access.Principal;
import dev.bourse.platform.access.AccessToken;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.access.SigningKey;
import dev.bourse.platform.http.problem.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The tokens of sessions, and when they are rejected. */
class SessionsTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final Secret SECRET = Secret.of(new byte[32]);

    private static final Sessions.Terms TERMS = new Sessions.Terms(Duration.ofMinutes(5), Duration.ofHours(1), 3);

    private final Users users = new Users(false);
    /** The changes that other gateways get. */
    private final List<SessionState> changes = new ArrayList<>();

    private final Sessions sessions = new Sessions(SECRET, users, TERMS, changes::add);
    private final String ann = user("ann", Role.TRADER);

    @Test
    void anAccessTokenIdentifiesItsUserUntilItExpires() {
        String token = sessions.begin(ann, "s1", NOW).accessToken();
        assertThat(sessions.principal(token, NOW + 299_999)).contains(Principal.ofSession("ann", Role.TRADER, "s1-0"));
        assertThat(sessions.principal(token, NOW + 300_000)).isEmpty();
    }

    @Test
    void theSessionOfADemoUserLastsForMonthsButNotBeyondItsEnd() {
        users.put(User.created("demo-1", Role.TRADER, 0, Password.unmatchable(Password.Cost.DEFAULT), false));
        String cookie = sessions.reusable(sessions.begin("demo-1", "s1", NOW).refreshToken());
        long later = NOW + Duration.ofDays(90).toMillis();
        Sessions restarted = new Sessions(SECRET, users, TERMS, change -> {});
        restarted.apply(changes.getFirst(), 1);
        restarted.expire(later);
        SessionState resumed = restarted.refresh(cookie, later);

        restarted.end(Principal.ofSession("demo-1", Role.TRADER, resumed.id()), later);
        long endForgotten = later + Duration.ofDays(1).toMillis();
        restarted.expire(endForgotten);

        assertThatThrownBy(() -> restarted.refresh(cookie, endForgotten)).isInstanceOf(Problem.class);
    }

    @Test
    void aFullTableEndsASessionOfTheUserWithTheMost() {
        String oldest = sessions.begin(ann, "s1", NOW).accessToken();
        String eve = user("eve", Role.TRADER);
        for (int session = 0; session < 10; session++) {
            sessions.begin(eve, "e" + session, NOW);
        }

        assertThat(sessions.principal(oldest, NOW)).isPresent();
        assertThat(sessions.size()).isEqualTo(3);
    }

    @Test
    void forgedTokensUseUpTheChecksOfSignaturesButNotThoseOfOtherUsers() {
        String token = sessions.begin(ann, "s1", NOW).accessToken();
        Sessions other = new Sessions(SECRET, users, TERMS, change -> {});
        other.apply(changes.getFirst(), 1);
        String forged = token.substring(0, token.indexOf('.')) + ".AAAA.AAAA";

        assertThatThrownBy(() -> IntStream.range(0, 1_000).forEach(attempt -> other.principal(forged, NOW)))
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.code().status()).isEqualTo(429));
        assertThat(other.principal(token, NOW)).isPresent();
    }

    @Test
    void tokensAreStillCheckedAfterTheClockWasSetBack() {
        String token = sessions.begin(ann, "s1", NOW).accessToken();
        String forged = token.substring(0, token.indexOf('.')) + ".AAAA.AAAA";
        sessions.principal(forged, NOW + 259_200_000);

        for (int second = 0; second < 300; second++) {
            assertThat(sessions.principal(forged, NOW + second * 1_000L)).isEmpty();
        }
    }

    @Test
    void aTokenWithAnotherSecretClaimOrAlgorithmIsRejected() {
        String token = sessions.begin(ann, "s1", NOW).accessToken();
        String[] parts = token.split("\\.");
        String claims = new String(Base64.getUrlDecoder().decode(parts[1]), US_ASCII).replace("trader", "operator");
        String forged = Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(US_ASCII));
        String none = Base64.getUrlEncoder().withoutPadding().encodeToString("{\"alg\":\"none\"}".getBytes(US_ASCII));
        byte[] other = new byte[32];
        other[0] = 1;
        String ofOther = new Sessions(Secret.of(other), users, TERMS, changes::add)
                .begin(ann, "s1", NOW)
                .accessToken();
        for (String wrong : new String[] {
            parts[0] + "." + forged + "." + parts[2],
            none + "." + parts[1] + ".",
            none + "." + parts[1] + "." + parts[2],
            ofOther,
            token + "A",
            token.substring(0, token.length() - 1),
            parts[0] + "." + parts[1],
            "",
            "..",
            "x".repeat(5_000)
        }) {
            assertThat(sessions.principal(wrong, NOW)).as(wrong).isEmpty();
        }
        assertThat(sessions.principal(token, NOW)).isPresent();
    }

    @Test
    void aRefreshTokenIsAcceptedOnce() {
        Sessions.Tokens first = sessions.begin(ann, "s1", NOW);
        Sessions.Tokens second = refresh(first.refreshToken(), NOW + 1_000);
        assertThat(sessions.principal(second.accessToken(), NOW + 300_500)).isPresent();
        assertThat(refresh(second.refreshToken(), NOW + 2_000).refreshToken()).isNotEqualTo(second.refreshToken());
    }

    @Test
    void aRefreshTokenThatIsUsedTwiceEndsTheSession() {
        Sessions.Tokens first = sessions.begin(ann, "s1", NOW);
        Sessions.Tokens second = refresh(first.refreshToken(), NOW);
        assertThatThrownBy(() -> refresh(first.refreshToken(), NOW)).isInstanceOf(Problem.class);
        assertThatThrownBy(() -> refresh(second.refreshToken(), NOW)).isInstanceOf(Problem.class);
        assertThat(sessions.principal(second.accessToken(), NOW)).isEmpty();
        assertThat(sessions.reused()).isEqualTo(1);
    }

    @Test
    void aForgedRefreshTokenIsRejectedAndTheSessionGoesOn() {
        Sessions.Tokens tokens = sessions.begin(ann, "s1", NOW);
        for (String forged : new String[] {"s1.0.AAAA", "s1.1.", "s1", "", "a.b.c.d", "s1.99999999999999999999.x"}) {
            assertThatThrownBy(() -> refresh(forged, NOW)).isInstanceOf(Problem.class);
        }
        assertThat(refresh(tokens.refreshToken(), NOW)).isNotNull();
    }

    @Test
    void anEndedOrExpiredSessionIsRejected() {
        Sessions.Tokens ended = sessions.begin(ann, "s1", NOW);
        sessions.end(Principal.ofSession("ann", Role.TRADER, "s1-0"), NOW);
        assertThat(sessions.principal(ended.accessToken(), NOW)).isEmpty();
        Sessions.Tokens idle = sessions.begin(ann, "s2", NOW);
        assertThatThrownBy(() -> refresh(idle.refreshToken(), NOW + 3_600_000)).isInstanceOf(Problem.class);
    }

    @Test
    void aTokenCannotBeForgedWithThePublicKey() {
        String token = sessions.begin(ann, "s1", NOW).accessToken();
        AccessToken read =
                AccessToken.read(token, sessions.verifying(), NOW / 1_000).orElseThrow();
        AccessToken operator =
                new AccessToken("ann", Role.OPERATOR, true, "s1-0", read.issuer(), NOW / 1_000, NOW / 1_000 + 300);
        SigningKey ofPublicKey =
                SigningKey.of(Secret.ofText(sessions.verifying().text()), "access-token");
        assertThat(sessions.principal(operator.write(ofPublicKey), NOW)).isEmpty();
        // Even with the gateway's own signature, the role is that of the session and not that of the token.
        assertThat(sessions.principal(operator.write(SigningKey.of(SECRET, "access-token")), NOW))
                .contains(Principal.ofSession("ann", Role.TRADER, "s1-0"));
    }

    @Test
    void readersAreInformedOfEachSessionThatEnds() {
        SessionReader reader = new SessionReader(Optional.empty());
        Sessions.Tokens first = sessions.begin(ann, "s1", NOW);
        Sessions.Tokens second = sessions.begin(ann, "s2", NOW);
        update(reader, NOW);
        assertThat(reader.token(first.accessToken(), NOW)).isInstanceOf(SessionReader.Live.class);
        sessions.end(Principal.ofSession("ann", Role.TRADER, "s1-0"), NOW + 10);
        update(reader, NOW + 10);
        assertThat(reader.token(first.accessToken(), NOW + 10)).isInstanceOf(SessionReader.Unauthenticated.class);
        assertThat(reader.token(second.accessToken(), NOW + 10)).isInstanceOf(SessionReader.Live.class);
        refresh(second.refreshToken(), NOW + 20);
        assertThatThrownBy(() -> refresh(second.refreshToken(), NOW + 20)).isInstanceOf(Problem.class);
        String third = sessions.begin(ann, "s3", NOW + 20).accessToken();
        update(reader, NOW + 20);
        assertThat(reader.token(second.accessToken(), NOW + 20)).isInstanceOf(SessionReader.Unauthenticated.class);
        assertThat(reader.token(third, NOW + 20)).isInstanceOf(SessionReader.Live.class);
        users.put(users.user("ann").orElseThrow().withoutSessions());
        sessions.endEarlier("ann", NOW + 30);
        update(reader, NOW + 30);
        assertThat(reader.token(third, NOW + 30)).isInstanceOf(SessionReader.Unauthenticated.class);
    }

    private void update(SessionReader reader, long now) {
        reader.update(sessions.verifying().text(), sessions.ended(reader.number(), now), now);
    }

    @Test
    void theOldestSessionEndsIfThereAreTooMany() {
        Sessions.Tokens oldest = sessions.begin(ann, "s1", NOW);
        for (int i = 2; i <= 4; i++) {
            sessions.begin(user("user" + i, Role.TRADER), "s" + i, NOW);
        }
        assertThat(sessions.size()).isEqualTo(3);
        assertThat(sessions.principal(oldest.accessToken(), NOW)).isEqualTo(Optional.empty());
    }

    @Test
    void theTokenOfADisabledUserIsRejected() {
        String token = sessions.begin(ann, "s1", NOW).accessToken();
        users.put(users.user("ann").orElseThrow().withEnabled(false));
        assertThat(sessions.principal(token, NOW)).isEmpty();
    }

    @Test
    void anotherGatewayAcceptsASessionAtOnceAndKnowsWhenItEnds() {
        Sessions other = new Sessions(SECRET, users, TERMS, changes::add);
        Sessions.Tokens tokens = sessions.begin(ann, "s1", NOW);

        assertThat(other.principal(tokens.accessToken(), NOW))
                .contains(Principal.ofSession("ann", Role.TRADER, "s1-0"));
        SessionState next = other.refresh(tokens.refreshToken(), NOW + 1);
        sessions.apply(next, 1);
        assertThatThrownBy(() -> refresh(tokens.refreshToken(), NOW + 2)).isInstanceOf(Problem.class);
        other.apply(changes.getLast(), 2);

        assertThat(other.principal(tokens.accessToken(), NOW + 3)).isEmpty();
        assertThatThrownBy(() -> other.refresh(other.tokens(next, NOW + 3).refreshToken(), NOW + 3))
                .isInstanceOf(Problem.class);
    }

    @Test
    void aNewUserDoesNotGetTheSessionsOfARemovedOneWithTheSameName() {
        Sessions.Tokens tokens = sessions.begin(ann, "s1", NOW);
        users.remove("ann");
        users.put(User.created("ann", Role.TRADER, NOW, "", false));

        assertThat(sessions.principal(tokens.accessToken(), NOW)).isEmpty();
        assertThatThrownBy(() -> refresh(tokens.refreshToken(), NOW)).isInstanceOf(Problem.class);
    }

    private Sessions.Tokens refresh(String token, long now) {
        return sessions.tokens(sessions.refresh(token, now), now);
    }

    private String user(String name, Role role) {
        users.put(User.created(name, role, 0, "", false));
        return name;
    }
}
