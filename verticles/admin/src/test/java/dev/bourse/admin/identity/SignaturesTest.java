package dev.bourse.admin.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.identity.Signatures.Signed;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Scope;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Network;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A signed request is accepted once, unchanged, and near its timestamp. */
class SignaturesTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final byte[] BODY = "{\"side\":\"buy\"}".getBytes(StandardCharsets.UTF_8);

    private static final Address HERE = Address.parse("192.0.2.1");

    private final Users users = new Users(false);
    private final Seen seen = new Seen();
    private final Signatures signatures = signatures();

    SignaturesTest() {
        User ann = User.created("ann", Role.TRADER, 0, "", false);
        users.put(ann);
        users.put(ann.withKey(new Key("k1", "bot", 0, Set.of(Scope.READ), List.of(), 0)));
    }

    /** The signatures that one gateway has accepted, for the others. */
    private static final class Seen implements SeenSignatures {
        final Set<List<Long>> accepted = new HashSet<>();
        final Set<List<Long>> before = new HashSet<>();

        @Override
        public boolean contains(long high, long low) {
            return before.contains(List.of(high, low));
        }

        @Override
        public void add(long high, long low, long untilMillis) {
            accepted.add(List.of(high, low));
        }
    }

    private Signatures signatures() {
        return new Signatures(
                users, Secret.of(new byte[32]), Map.of(), Duration.ofSeconds(10), 100, seen, (then, now) -> now - then);
    }

    @Test
    void aRequestThatAnotherGatewayAcceptedIsRejected() {
        Signed accepted = signed("nonce-01", NOW);
        send(accepted, NOW);
        seen.before.addAll(seen.accepted);
        Signatures next = signatures();
        Problem error = catchThrowableOfType(
                Problem.class, () -> next.principal(accepted, "POST", "/v1/order", BODY, HERE, NOW + 1_000));
        assertThat(error.field()).isEqualTo("Bourse-Nonce");
        assertThat(next.principal(signed("nonce-02", NOW), "POST", "/v1/order", BODY, HERE, NOW + 1_000))
                .isNotNull();
    }

    @Test
    void aKeyIsAcceptedFromItsAddressesAndUntilItExpires() {
        User ann = users.user("ann").orElseThrow();
        Key narrow = new Key("k1", "bot", 0, Set.of(Scope.READ), List.of(Network.parse("192.0.2.0/31")), NOW + 5_000);
        users.put(ann.withoutKey("k1"));
        users.put(users.user("ann").orElseThrow().withKey(narrow));
        Principal principal = send(signed("nonce-01", NOW), NOW);
        assertThat(principal.scopes()).containsExactly(Scope.READ);
        assertThat(signatures.isLive(principal, NOW + 4_999)).isTrue();
        assertThat(signatures.isLive(principal, NOW + 5_000)).isFalse();
        assertThat(fieldOfError(signed("nonce-02", NOW), "POST", "/v1/order", BODY, NOW + 5_000))
                .isEqualTo("Bourse-Signature");
        Problem elsewhere = catchThrowableOfType(
                Problem.class,
                () -> signatures.principal(
                        signed("nonce-03", NOW), "POST", "/v1/order", BODY, Address.parse("192.0.2.2"), NOW));
        assertThat(elsewhere.code()).isEqualTo(ErrorCode.ADDRESS_NOT_ALLOWED);
    }

    @Test
    void theOwnerOfTheKeyIsTheCallerOfASignedRequest() {
        assertThat(send(signed("nonce-01", NOW), NOW))
                .isEqualTo(new Principal("ann", Role.TRADER, "key:k1", Set.of(Scope.READ)));
    }

    @Test
    void aReplayedRequestIsRejected() {
        Signed signed = signed("nonce-01", NOW);
        send(signed, NOW);
        assertThat(fieldOfError(signed, "POST", "/v1/order", BODY, NOW + 9_000)).isEqualTo("Bourse-Nonce");
    }

    @Test
    void aRequestIsRejectedBeforeAndAfterItsWindow() {
        assertThat(fieldOfError(signed("nonce-01", NOW), "POST", "/v1/order", BODY, NOW + 10_001))
                .isEqualTo("Bourse-Timestamp");
        assertThat(fieldOfError(signed("nonce-01", NOW), "POST", "/v1/order", BODY, NOW - 10_001))
                .isEqualTo("Bourse-Timestamp");
        assertThat(send(signed("nonce-01", NOW), NOW - 10_000)).isNotNull();
    }

    @Test
    void theNonceOfATimestampAheadOfTheClockIsStoredUntilItIsTooOld() {
        Signed early = signed("nonce-01", NOW + 10_000);
        send(early, NOW);
        assertThat(fieldOfError(early, "POST", "/v1/order", BODY, NOW + 19_999)).isEqualTo("Bourse-Nonce");
        assertThat(fieldOfError(early, "POST", "/v1/order", BODY, NOW + 20_001)).isEqualTo("Bourse-Timestamp");
    }

    @Test
    void aRequestThatWasChangedAfterSigningIsRejected() {
        Signed right = signed("nonce-01", NOW);
        byte[] other = "{\"side\":\"sell\"}".getBytes(StandardCharsets.UTF_8);
        String wrong = "Bourse-Signature";
        assertThat(fieldOfError(right, "PUT", "/v1/order", BODY, NOW)).isEqualTo(wrong);
        assertThat(fieldOfError(right, "POST", "/v1/order?x=1", BODY, NOW)).isEqualTo(wrong);
        assertThat(fieldOfError(right, "POST", "/v1/order", other, NOW)).isEqualTo(wrong);
        Signed otherNonce = new Signed("k1", right.timestamp(), "nonce-02", right.signature());
        assertThat(fieldOfError(otherNonce, "POST", "/v1/order", BODY, NOW)).isEqualTo(wrong);
        Signed otherTime = new Signed("k1", String.valueOf(NOW * 1_000 + 1), "nonce-01", right.signature());
        assertThat(fieldOfError(otherTime, "POST", "/v1/order", BODY, NOW)).isEqualTo(wrong);
        Signed otherKey = new Signed("k2", right.timestamp(), "nonce-01", right.signature());
        assertThat(fieldOfError(otherKey, "POST", "/v1/order", BODY, NOW)).isEqualTo(wrong);
        assertThat(send(right, NOW))
                .as("a forged request does not use up the nonce")
                .isNotNull();
    }

    @Test
    void aRevokedKeyIsRejected() {
        users.put(users.user("ann").orElseThrow().withoutKey("k1"));
        assertThat(fieldOfError(signed("nonce-01", NOW), "POST", "/v1/order", BODY, NOW))
                .isEqualTo("Bourse-Signature");
    }

    @Test
    void aRequestIsRejectedIfThereIsNoRoomForItsNonce() {
        for (int i = 0; i < 10; i++) {
            send(signed("nonce-" + (100 + i), NOW), NOW);
        }
        Problem error = catchThrowableOfType(Problem.class, () -> send(signed("nonce-999", NOW), NOW));
        assertThat(error.code().status()).isEqualTo(429);
        assertThat(signatures.remembered()).isEqualTo(10);
        assertThat(send(signed("nonce-999", NOW + 20_000), NOW + 20_000)).isNotNull();
        assertThat(signatures.remembered()).isEqualTo(1);
    }

    private Principal send(Signed signed, long now) {
        return signatures.principal(signed, "POST", "/v1/order", BODY, HERE, now);
    }

    private String fieldOfError(Signed signed, String method, String target, byte[] body, long now) {
        Problem error = catchThrowableOfType(
                Problem.class, () -> signatures.principal(signed, method, target, body, HERE, now));
        assertThat(error.code().status()).isEqualTo(401);
        return String.valueOf(error.field());
    }

    private Signed signed(String nonce, long millis) {
        String text = Signatures.text("POST", "/v1/order", String.valueOf(millis * 1_000), nonce, BODY);
        return new Signed(
                "k1",
                String.valueOf(millis * 1_000),
                nonce,
                signatures.secretOf("k1").sign(text));
    }
}
