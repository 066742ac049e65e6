package dev.bourse.admin.identity;

import dev.bourse.admin.access.Principal;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.LongBinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Authenticates requests that are signed with an API key: HMAC-SHA256 over method, target, timestamp, nonce and the
 * hash of the body. A request is accepted once, and only near its timestamp. The caller gives the time. Only the
 * methods that use no nonce are thread-safe.
 */
public final class Signatures {
    private static final Pattern NONCE = Pattern.compile("[A-Za-z0-9_-]{8,64}");
    private static final Pattern DIGITS = Pattern.compile("\\d{1,18}");

    private final Users users;
    private final Secret secret;
    private final Map<String, Secret> given;
    private final long windowMillis;
    private final LongBinaryOperator ages;
    private final Nonces nonces;
    private final SeenSignatures seen;

    /**
     * The signature of a request, and what it needs.
     *
     * @param key the id of the API key
     * @param timestamp microseconds since 1970 UTC, as text
     * @param nonce never used before with that key
     * @param signature covers the whole request
     */
    public record Signed(String key, String timestamp, String nonce, String signature) {}

    /**
     * @param secret the secrets of keys are derived from it
     * @param given the secrets that are not derived, by key
     * @param window largest difference between a request's timestamp and the clock
     * @param maxNonces maximum number of nonces in memory
     * @param seen signatures that other gateways or earlier runs have accepted
     * @param ages how old a timestamp is at a time of day, all in milliseconds
     */
    public Signatures(
            Users users,
            Secret secret,
            Map<String, Secret> given,
            Duration window,
            int maxNonces,
            SeenSignatures seen,
            LongBinaryOperator ages) {
        this.users = users;
        this.secret = secret;
        this.given = given;
        windowMillis = window.toMillis();
        // A timestamp can be one window ahead of the clock, so the request is valid for two windows.
        nonces = new Nonces(2 * windowMillis, maxNonces);
        this.seen = seen;
        this.ages = ages;
    }

    /** The secret of a key. Its owner gets it once. */
    public Secret secretOf(String key) {
        return given.getOrDefault(key, secret.derive("api-key:" + key));
    }

    /** The text that is signed. */
    public static String text(String method, String target, String timestamp, String nonce, byte[] body) {
        return method + "\n" + target + "\n" + timestamp + "\n" + nonce + "\n" + sha256(body);
    }

    /**
     * The caller that signed a request. Rejects a request whose signature, timestamp, nonce or address is not accepted.
     *
     * @param target path and query as they were sent
     * @param from address of the client
     */
    public Principal principal(Signed signed, String method, String target, byte[] body, Address from, long nowMillis) {
        if (!DIGITS.matcher(signed.timestamp()).matches()) {
            throw invalid("Bourse-Timestamp", "Bourse-Timestamp must be microseconds since 1970 UTC");
        }
        if (!NONCE.matcher(signed.nonce()).matches()) {
            throw invalid("Bourse-Nonce", "Bourse-Nonce must have 8 to 64 letters, digits, - and _");
        }
        long signedMillis = Long.parseLong(signed.timestamp()) / 1_000;
        long age = ages.applyAsLong(signedMillis, nowMillis);
        if (Math.abs(age) > windowMillis) {
            throw invalid(
                    "Bourse-Timestamp",
                    "Bourse-Timestamp must be within " + windowMillis + " ms of the server's time, but is " + age
                            + " ms behind. The timestamp is in microseconds");
        }
        // An unknown key takes as long as a known one, so that the time does not show which keys exist.
        String text = text(method, target, signed.timestamp(), signed.nonce(), body);
        boolean right = secretOf(signed.key()).verifies(text, signed.signature());
        Principal principal = owner(signed.key(), right, "signature", from, nowMillis);
        rejectReplay(principal.user(), signed, nowMillis - age, nowMillis);
        return principal;
    }

    /** The caller that shows the secret of a key itself, as the password of a FIX logon. */
    public Principal principal(String key, String shownSecret, Address from, long nowMillis) {
        boolean right = MessageDigest.isEqual(
                secretOf(key).text().getBytes(StandardCharsets.UTF_8), shownSecret.getBytes(StandardCharsets.UTF_8));
        return owner(key, right, "secret", from, nowMillis);
    }

    /**
     * The caller of a protocol that has its own kind of signature.
     *
     * @param proof tells whether the request was signed with the text of a secret
     */
    public Principal prove(String key, Predicate<String> proof, Address from, long nowMillis) {
        return owner(key, proof.test(secretOf(key).text()), "signature", from, nowMillis);
    }

    /**
     * Whether this gateway has never issued a key. A revoked key is stored nowhere, but its secret gives it away.
     *
     * @param proof tells whether the request was signed with the text of a secret
     */
    public boolean isForeign(String key, Predicate<String> proof) {
        return users.ofKey(key).isEmpty()
                && !given.containsKey(key)
                && !proof.test(secretOf(key).text());
    }

    /**
     * Uses up a signature that was {@linkplain #prove proved}. Returns false if a gateway has accepted it before.
     *
     * @param untilMillis time after which the request is too old anyway
     */
    public boolean useOnce(Principal caller, byte[] signature, long untilMillis, long nowMillis) {
        String nonce = HexFormat.of().formatHex(signature);
        return isFirstUse(
                signature,
                untilMillis,
                () -> nonces.add(caller.user(), caller.credential(), nonce, nowMillis, untilMillis + 1));
    }

    private Principal owner(String id, boolean right, String proof, Address from, long nowMillis) {
        User user = users.ofKey(id).filter(User::enabled).orElse(null);
        Key key = user == null
                ? null
                : user.key(id).filter(known -> known.isCurrent(nowMillis)).orElse(null);
        if (!right || user == null || key == null) {
            throw invalid("Bourse-Signature", "The key is unknown or has expired, or the " + proof + " is wrong");
        }
        if (!key.admits(from)) {
            throw Problem.of(ErrorCode.ADDRESS_NOT_ALLOWED, "The key may not be used from " + from)
                    .field("Bourse-Key");
        }
        users.requireEnrolled(user);
        return new Principal(user.name(), user.role(), "key:" + key.id(), key.scopes(), key.limits());
    }

    /** Returns false if the caller's API key has expired or was revoked. A caller without a key is always live. */
    public boolean isLive(Principal principal, long nowMillis) {
        return !principal.credential().startsWith("key:")
                || users.keyOf(principal)
                        .filter(key -> key.isCurrent(nowMillis))
                        .isPresent();
    }

    /** Whether the caller's key works only from certain networks. */
    public boolean isBoundToNetworks(Principal principal) {
        String id = principal.credential().replaceFirst("^key:", "");
        return users.ofKey(id)
                .flatMap(user -> user.key(id))
                .filter(key -> !key.networks().isEmpty())
                .isPresent();
    }

    /** The number of nonces in memory. */
    public int remembered() {
        return nonces.size();
    }

    private void rejectReplay(String user, Signed signed, long signedMillis, long nowMillis) {
        byte[] signature = Base64.getUrlDecoder().decode(signed.signature());
        if (!isFirstUse(
                signature,
                signedMillis + windowMillis,
                () -> nonces.add(user, signed.key(), signed.nonce(), nowMillis))) {
            throw invalid("Bourse-Nonce", "Bourse-Nonce has already been used with this key");
        }
    }

    private boolean isFirstUse(byte[] signature, long untilMillis, Supplier<Nonces.Verdict> storeNonce) {
        ByteBuffer bytes = ByteBuffer.wrap(signature);
        long high = bytes.getLong();
        long low = bytes.getLong();
        return switch (seen.contains(high, low) ? Nonces.Verdict.REPLAYED : storeNonce.get()) {
            case NEW -> {
                seen.add(high, low, untilMillis);
                yield true;
            }
            case REPLAYED -> false;
            case NO_ROOM ->
                throw Problem.of(ErrorCode.TOO_MANY_REQUESTS, "Too many signed requests. Reduce the request rate")
                        .retryAfter(Math.max(1, windowMillis / 1_000));
        };
    }

    private static Problem invalid(String header, String detail) {
        return Problem.of(ErrorCode.INVALID_SIGNATURE, detail).field(header);
    }

    private static String sha256(byte[] body) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(body));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JVM has SHA-256", missing);
        }
    }
}
