package dev.bourse.platform.access;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Checks access tokens with the gateway's public key and its list of ended sessions. Without a new list for
 * {@link #MAX_AGE}, it accepts no token, because a session may have ended. The caller passes the time. Used by one
 * thread.
 */
public final class SessionReader {
    /** Maximum age of the newest list. With the time of a request, an ended session is rejected after 5 s. */
    public static final Duration MAX_AGE = Duration.ofSeconds(4);

    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofSeconds(10);
    private static final int MAX_VERIFIED = 10_000;
    /** Tokens expire after one hour at most, so ended sessions are removed after that time. */
    private static final long KEPT_MILLIS = Duration.ofHours(1).toMillis();

    private static final String BEARER = "Bearer ";

    private final Optional<VerifyingKey> pinned;
    private final LongBinaryOperator age;
    private final LinkedHashMap<String, Long> ended = new LinkedHashMap<>();
    /** Tokens with a valid signature. Checking a signature takes 100 us, and clients send the same token many times. */
    private final Map<String, AccessToken> verified = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, AccessToken> eldest) {
            return size() > MAX_VERIFIED;
        }
    };

    private @Nullable VerifyingKey key;
    private String issuer = "";
    private long number;
    private long listMillis;
    private long receivedMillis = Long.MIN_VALUE;
    private String fault = "no request was sent yet";

    /** The result of a token check. */
    public sealed interface Known {}

    /** The token belongs to an active session. */
    public record Live(AccessToken token) implements Known {}

    /** The token is invalid or has expired, or its session has ended. */
    public record Unauthenticated() implements Known {}

    /** The token cannot be checked now. */
    public record Unknown(String reason) implements Known {}

    /**
     * @param pinned the gateway's public key from the settings. If it is empty, the key that the gateway sends is
     *     trusted
     */
    public SessionReader(Optional<VerifyingKey> pinned) {
        this(pinned, (then, now) -> now - then);
    }

    /** @param age how old a time of day is at another, in milliseconds. A sandbox with a fast clock has its own rule */
    public SessionReader(Optional<VerifyingKey> pinned, LongBinaryOperator age) {
        this.age = age;
        this.pinned = pinned;
        key = pinned.orElse(null);
    }

    /** Number of the last known ended session. The next list should start after it. */
    public long number() {
        return number;
    }

    /** Notes why the last request to the gateway failed. */
    public void failed(String reason) {
        fault = reason;
    }

    /**
     * Takes a new list of ended sessions.
     *
     * @param gatewayKey the gateway's public key, as it was sent with the list
     * @throws IllegalArgumentException if the list cannot be trusted. Then nothing changes
     */
    public void update(String gatewayKey, String signedList, long nowMillis) {
        update(
                gatewayKey,
                EndedSessions.read(signedList, trusted(gatewayKey))
                        .orElseThrow(() ->
                                new IllegalArgumentException("the list of ended sessions has an invalid signature")),
                nowMillis);
    }

    /** The same for a list that is known to come from the gateway. */
    public void update(String gatewayKey, EndedSessions list, long nowMillis) {
        VerifyingKey known = trusted(gatewayKey);
        long ageMillis = age.applyAsLong(list.timeMillis(), nowMillis);
        if (Math.abs(ageMillis) > MAX_CLOCK_DIFFERENCE.toMillis()) {
            throw new IllegalArgumentException("the list of ended sessions is " + ageMillis
                    + " ms old: the clocks differ, or an old list was replayed");
        }
        if (nowMillis < receivedMillis) {
            // The clock was set back, so the next lists are older than the last one.
            listMillis = 0;
        }
        boolean same = list.issuer().equals(issuer);
        if (same && list.timeMillis() < listMillis) {
            throw new IllegalArgumentException("the list of ended sessions is older than the previous one");
        }
        if (!same || !known.equals(key)) {
            ended.clear();
            verified.clear();
        } else if (list.after() > number) {
            throw new IllegalArgumentException("the list of ended sessions is incomplete");
        }
        key = known;
        issuer = list.issuer();
        number = list.number();
        // Only a newer list proves that the gateway is running.
        receivedMillis = list.timeMillis() > listMillis || !same ? nowMillis : receivedMillis;
        listMillis = list.timeMillis();
        list.sessions().forEach(session -> ended.putIfAbsent(session, nowMillis + KEPT_MILLIS));
        removeExpired(nowMillis);
    }

    private VerifyingKey trusted(String gatewayKey) {
        VerifyingKey known = key != null && key.text().equals(gatewayKey) ? key : VerifyingKey.ofText(gatewayKey);
        if (pinned.isPresent() && !pinned.get().text().equals(gatewayKey)) {
            throw new IllegalArgumentException("the gateway signs with the key " + gatewayKey + ", not with "
                    + pinned.get().text() + " (sessions.gateway-key)");
        }
        return known;
    }

    /** Checks the token in an {@code Authorization} header. */
    public Known bearer(@Nullable String authorization, long nowMillis) {
        return authorization != null && authorization.startsWith(BEARER)
                ? token(authorization.substring(BEARER.length()), nowMillis)
                : new Unauthenticated();
    }

    /** Returns true if the token in an {@code Authorization} header was checked before, so that it is cheap now. */
    public boolean hasChecked(String authorization) {
        return authorization.startsWith(BEARER) && verified.containsKey(authorization.substring(BEARER.length()));
    }

    /** Checks a token. */
    public Known token(String text, long nowMillis) {
        if (!AccessToken.isLike(text)) {
            return new Unauthenticated();
        }
        VerifyingKey known = key;
        if (known == null) {
            return new Unknown("sessions cannot be checked, because the gateway has not responded: " + fault);
        }
        AccessToken token = verified.get(text);
        if (token == null) {
            token = AccessToken.read(text, known, nowMillis / 1_000).orElse(null);
            if (token == null) {
                return new Unauthenticated();
            }
            verified.put(text, token);
        }
        if (nowMillis / 1_000 >= token.expiresSeconds()) {
            verified.remove(text);
            return new Unauthenticated();
        }
        if (!isCurrent(nowMillis)) {
            return new Unknown("sessions cannot be checked, because the gateway has not responded for "
                    + MAX_AGE.toSeconds() + " s: " + fault);
        }
        return token.issuer().equals(issuer) && !ended.containsKey(token.session())
                ? new Live(token)
                : new Unauthenticated();
    }

    /** Whether the newest list is recent enough to check tokens. */
    public boolean isCurrent(long nowMillis) {
        return receivedMillis != Long.MIN_VALUE
                && Math.abs(age.applyAsLong(receivedMillis, nowMillis)) <= MAX_AGE.toMillis();
    }

    private void removeExpired(long nowMillis) {
        Iterator<Long> ends = ended.values().iterator();
        while (ends.hasNext() && ends.next() <= nowMillis) {
            ends.remove();
        }
    }
}
