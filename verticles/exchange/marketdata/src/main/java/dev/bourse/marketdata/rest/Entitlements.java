package dev.bourse.marketdata.rest;

import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides how many levels of a book a client may read. More than five levels need a key or an access token of the
 * gateway. Only SHA-256 hashes of the keys are known. One thread.
 */
public final class Entitlements {
    /** Levels on each side that everybody may read. */
    public static final int PUBLIC_DEPTH = 5;

    private static final String BEARER = "Bearer ";

    private final List<byte[]> hashes;
    private final SessionReader sessions;
    private final Clock clock;
    private final int maxDepth;
    private final boolean open;

    /**
     * @param hashes SHA-256 of each key in hexadecimal
     * @param maxDepth levels on each side for clients with a key or an access token
     * @param open whether everybody may read these levels
     */
    public Entitlements(List<String> hashes, SessionReader sessions, Clock clock, int maxDepth, boolean open) {
        this.open = open;
        this.sessions = sessions;
        this.clock = clock;
        this.hashes = hashes.stream().map(HexFormat.of()::parseHex).toList();
        this.maxDepth = maxDepth;
    }

    /**
     * The rights of a client.
     *
     * @param depth maximum number of levels on each side
     * @param unknownReason reason why the client's session could not be checked, empty if it was
     */
    public record Grant(int depth, Optional<String> unknownReason) {
        /** The rights without a key or an access token. */
        public static final Grant PUBLIC = new Grant(PUBLIC_DEPTH, Optional.empty());

        /**
         * Rejects a depth above the allowed one.
         *
         * @throws Problem if the depth is not allowed
         */
        public void check(int wanted) {
            if (wanted <= depth) {
                return;
            }
            if (unknownReason.isPresent()) {
                throw Problem.of(ErrorCode.SESSIONS_UNKNOWN, unknownReason.get());
            }
            throw Problem.of(
                            ErrorCode.NOT_ENTITLED,
                            "A depth of " + wanted
                                    + " requires an entitlement: a key or an access token in the Authorization header")
                    .field("depth")
                    .allowed("1 to " + depth);
        }
    }

    /** The rights that the {@code Authorization} header of a request gives. */
    public Grant of(@Nullable String authorization) {
        if (open) {
            return new Grant(maxDepth, Optional.empty());
        }
        return authorization != null && authorization.startsWith(BEARER)
                ? ofKey(authorization.substring(BEARER.length()))
                : Grant.PUBLIC;
    }

    /**
     * The rights that a key or an access token gives. The check takes equally long for wrong and right keys. A token is
     * valid while its session exists.
     */
    public Grant ofKey(String key) {
        byte[] hash = hash(key);
        boolean matches = open;
        for (byte[] known : hashes) {
            matches |= MessageDigest.isEqual(known, hash);
        }
        if (matches) {
            return new Grant(maxDepth, Optional.empty());
        }
        return switch (sessions.token(key, clock.millis())) {
            case SessionReader.Live live -> new Grant(maxDepth, Optional.empty());
            case SessionReader.Unknown unknown -> new Grant(PUBLIC_DEPTH, Optional.of(unknown.reason()));
            case SessionReader.Unauthenticated nobody -> Grant.PUBLIC;
        };
    }

    /** The party of the verified user to whom an access token belongs. */
    public Optional<Party> party(String token) {
        return party(sessions.token(token, clock.millis()));
    }

    /** The party of a token's user, empty unless the user is verified. */
    public static Optional<Party> party(SessionReader.Known token) {
        return token instanceof SessionReader.Live live && live.token().verified()
                ? Optional.of(Party.of(live.token().user()))
                : Optional.empty();
    }

    private static byte[] hash(String key) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("this Java runtime has no SHA-256", impossible);
        }
    }
}
