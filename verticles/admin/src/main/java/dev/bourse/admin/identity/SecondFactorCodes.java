package dev.bourse.admin.identity;

import dev.bourse.admin.identity.SecondFactor.FailedAttempts;
import dev.bourse.platform.access.EncryptionKey;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The rules of second factors: how one is made, and whether a code belongs to it. A code is six digits of an
 * authenticator app, or a recovery code. Each works once. The caller gives the time, and stores the results.
 *
 * <p>Six digits can be guessed, so wrong ones slow down their source: the session, the key or the kind of sign-in. An
 * attacker who has stolen a session or a key therefore cannot lock the owner out. A recovery code has 80 bits, so it is
 * never throttled.
 */
public final class SecondFactorCodes {
    /** The header in which a request has its code. */
    public static final String HEADER = "Bourse-Code";

    private static final Pattern DIGITS = Pattern.compile("[0-9]{6}");
    private static final Pattern RECOVERY = Pattern.compile("[A-Z2-7]{16}");
    private static final Pattern SEPARATORS = Pattern.compile("[ -]");
    private static final int RECOVERY_CODES = 10;
    private static final int RECOVERY_BYTES = 10;
    private static final int FREE_GUESSES = 5;
    private static final long MAX_WAIT_MILLIS = 86_400_000;
    private static final long ENROLMENT_MILLIS = 15 * 60_000;
    private static final long REPEAT_MILLIS = 10 * 60_000;

    private final EncryptionKey key;
    private final Secret hashes;
    private final IntFunction<byte[]> random;

    /**
     * A secret that a user is about to put into an app. The gateway stores nothing until the user confirms it.
     *
     * @param secret in base32
     * @param uri for a QR code
     * @param token has the secret for {@link #confirm}, encrypted
     */
    public record Enrolment(String secret, String uri, String token) {}

    /**
     * A code that somebody has sent.
     *
     * @param code as it was sent, empty if there is none
     * @param source who is slowed down if it is wrong
     * @param request the whole request if it has its effect only once and may therefore be repeated, otherwise empty
     */
    public record Attempt(String code, String source, String request) {}

    /**
     * The result of an attempt. It must be stored before it is returned, or parallel guesses would not be counted.
     *
     * @param next the factor after the attempt
     */
    public record Verdict(boolean right, SecondFactor next) {}

    /**
     * @param secret the gateways' secret, from which the keys are derived
     * @param random gives the requested number of random bytes
     */
    public SecondFactorCodes(Secret secret, IntFunction<byte[]> random) {
        key = EncryptionKey.of(secret, "second-factors");
        hashes = secret.derive("recovery-codes");
        this.random = random;
    }

    /** Makes a new secret. Its token is valid for 15 minutes, and only until the sessions of the user end. */
    public Enrolment enrol(User user, long nowMillis) {
        byte[] secret = random.apply(Totp.SECRET_BYTES);
        byte[] content = ByteBuffer.allocate(Totp.SECRET_BYTES + Long.BYTES)
                .put(secret)
                .putLong(nowMillis + ENROLMENT_MILLIS)
                .array();
        return new Enrolment(Totp.text(secret), Totp.uri(user.name(), secret), encrypt(content, enrolmentLabel(user)));
    }

    private static Problem badEnrolment(String fault) {
        return Problem.of(ErrorCode.INVALID_FIELD, "The enrolment " + fault + ". Start the 2FA setup again")
                .field("enrolmentToken");
    }

    /** The factor of an enrolment, if the code shows that the app has its secret. That code is then used. */
    public SecondFactor confirm(User user, String token, String code, List<String> recoveryCodes, long nowMillis) {
        byte[] content = decrypt(token, enrolmentLabel(user)).orElseThrow(() -> badEnrolment("is not valid"));
        if (nowMillis >= ByteBuffer.wrap(content).getLong(Totp.SECRET_BYTES)) {
            throw badEnrolment("has expired");
        }
        byte[] secret = Arrays.copyOf(content, Totp.SECRET_BYTES);
        long step = step(secret, plain(code), nowMillis).orElseThrow(() -> wrong().field("code"));
        return new SecondFactor(
                encrypt(secret, user.name()), hashes(user.name(), recoveryCodes), Set.of(), step, Map.of(), Map.of());
    }

    /** New recovery codes, such as {@code k3vq-7mzd-a2xw-p5ne}. */
    public List<String> recoveryCodes() {
        return Stream.generate(() -> Totp.text(random.apply(RECOVERY_BYTES)).toLowerCase(Locale.ROOT))
                .map(code -> code.replaceAll("(.{4})(?!$)", "$1-"))
                .limit(RECOVERY_CODES)
                .toList();
    }

    /** The hashes that are stored in place of the recovery codes. */
    public List<String> hashes(String user, List<String> recoveryCodes) {
        return recoveryCodes.stream().map(code -> hash(user, plain(code))).toList();
    }

    /**
     * Checks a code.
     *
     * @throws Problem if the code is refused and is not a six-digit guess, or if its source is throttled
     */
    public Verdict check(String user, SecondFactor factor, Attempt attempt, long nowMillis) {
        String code = plain(attempt.code());
        boolean digits = DIGITS.matcher(code).matches();
        if (!digits && !RECOVERY.matcher(code).matches()) {
            throw code.isEmpty()
                    ? Problem.of(ErrorCode.CODE_REQUIRED).field(HEADER)
                    : wrong("A code has six digits, and a recovery code has 16 letters and digits");
        }
        FailedAttempts before = factor.guesses().getOrDefault(attempt.source(), FailedAttempts.NONE);
        if (digits) {
            rejectIfEarly(before, nowMillis);
        }
        String request = hash(user, code + "\n" + attempt.request());
        if (nowMillis < factor.repeatable().getOrDefault(request, 0L)) {
            return new Verdict(true, factor);
        }
        return (digits ? useDigits(user, factor, code, nowMillis) : Optional.of(useRecovery(user, factor, code)))
                .map(used -> attempt.request().isEmpty()
                        ? used
                        : used.withRepeatable(request, nowMillis + REPEAT_MILLIS, nowMillis))
                .map(used -> new Verdict(true, used.withGuesses(attempt.source(), new FailedAttempts(0, nowMillis))))
                .orElseGet(() -> new Verdict(
                        false,
                        factor.withGuesses(attempt.source(), new FailedAttempts(before.wrong() + 1, nowMillis))));
    }

    /** The error for six digits that are not right. */
    public static Problem wrong() {
        return wrong("The code is incorrect. Check your device's clock");
    }

    /** The error for a code that is refused for the given reason. */
    public static Problem wrong(String reason) {
        return Problem.of(ErrorCode.WRONG_CODE, reason).field(HEADER);
    }

    private Optional<SecondFactor> useDigits(String user, SecondFactor factor, String code, long nowMillis) {
        byte[] secret = decrypt(factor.secret(), user)
                .orElseThrow(
                        () -> new IllegalStateException("the 2FA secret of " + user + " was changed in the database"));
        OptionalLong step = step(secret, code, nowMillis);
        if (step.isPresent() && step.getAsLong() <= factor.lastStep()) {
            throw wrong("The code has already been used. Wait for the next one");
        }
        return step.stream().mapToObj(factor::withStep).findFirst();
    }

    private SecondFactor useRecovery(String user, SecondFactor factor, String code) {
        String hash = hash(user, code);
        if (!factor.recoveryCodes().contains(hash) || factor.spent().contains(hash)) {
            throw wrong("The recovery code is incorrect or has already been used");
        }
        return factor.withSpent(hash);
    }

    /**
     * Finds the time step of a code. The previous and the next step count too, to allow for slow typing and clock skew.
     */
    private static OptionalLong step(byte[] secret, String code, long nowMillis) {
        long now = Totp.step(nowMillis);
        return LongStream.rangeClosed(now - 1, now + 1)
                .filter(step -> MessageDigest.isEqual(
                        Totp.code(secret, step).getBytes(StandardCharsets.UTF_8),
                        code.getBytes(StandardCharsets.UTF_8)))
                .max();
    }

    private static void rejectIfEarly(FailedAttempts guesses, long nowMillis) {
        int beyond = guesses.wrong() - FREE_GUESSES;
        if (beyond < 0) {
            return;
        }
        long wait = Math.min(MAX_WAIT_MILLIS, Totp.STEP_MILLIS << Math.min(beyond, 20));
        long seconds = Math.ceilDiv(guesses.lastMillis() + wait - nowMillis, 1_000);
        if (seconds > 0) {
            throw Problem.of(
                            ErrorCode.TOO_MANY_ATTEMPTS,
                            guesses.wrong() + " incorrect codes were entered. Wait " + seconds
                                    + " s, or use a recovery code")
                    .field(HEADER)
                    .retryAfter(seconds);
        }
    }

    private static String plain(String code) {
        return SEPARATORS.matcher(code).replaceAll("").toUpperCase(Locale.ROOT);
    }

    private String hash(String user, String text) {
        return hashes.sign(user + "\n" + text);
    }

    private static String enrolmentLabel(User user) {
        return user.name() + "/" + user.credentials().generation();
    }

    private String encrypt(byte[] content, String label) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(key.encrypt(content, label, random.apply(EncryptionKey.NONCE_BYTES)));
    }

    private Optional<byte[]> decrypt(String text, String label) {
        try {
            return key.decrypt(Base64.getUrlDecoder().decode(text), label);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }
}
