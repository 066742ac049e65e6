package dev.bourse.admin.identity;

import dev.bourse.admin.access.Principal;
import dev.bourse.platform.access.AccessToken;
import dev.bourse.platform.access.EndedSessions;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.access.SigningKey;
import dev.bourse.platform.access.VerifyingKey;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of users. A session has a short-lived access token, and a refresh token for its next tokens. User and
 * role are those of the session, whatever a token contains. A refresh token is valid once. If it is used again, it was
 * copied, so the session ends. If there are too many sessions, the user with the most sessions loses the oldest one.
 * Unverified users lose theirs first.
 *
 * <p>All gateways with the same secret accept the tokens. They share the changes of sessions, and a token is accepted
 * before its session is known here. The caller gives the time. Not thread-safe.
 */
public final class Sessions {
    /** How long the session of a demo user lasts without a refresh. It may be the only way to the account. */
    public static final Duration DEMO_LIFETIME = Duration.ofDays(365);

    private static final int MAX_OF_USER = 20;
    private static final int CHECKS_PER_SECOND = 10;
    private static final int CHECK_BURST = 200;
    private static final int MAX_CHECKED_USERS = 10_000;

    private final SigningKey access;
    private final Secret refresh;
    private final Secret reusable;
    private final Users users;
    private final Terms terms;
    private final Consumer<SessionState> changes;
    private final String issuer;
    private final EndedSessionList ended;
    private final LinkedHashMap<String, SessionState> sessions = new LinkedHashMap<>();
    /** Tokens with a valid signature. Checking a signature takes 100 us, and clients send the same token many times. */
    private final Map<String, AccessToken> verified;

    private final TokenBuckets<String> checks = new TokenBuckets<>(CHECKS_PER_SECOND, CHECK_BURST, MAX_CHECKED_USERS);

    private long reused;
    private long checkedMillis;
    /**
     * The total time by which the clock was set back. Without it, signature checks would be blocked until the clock has
     * caught up.
     */
    private long setBackMillis;

    /**
     * Lifetimes and limits.
     *
     * @param access lifetime of an access token
     * @param refresh time after which a session ends unless it is refreshed
     * @param maxSessions maximum number of sessions
     */
    public record Terms(Duration access, Duration refresh, int maxSessions) {}

    /**
     * The tokens of a session after a login or a refresh.
     *
     * @param accessToken authenticates requests
     * @param refreshToken gets the next tokens, once
     * @param expiresInSeconds lifetime of the access token
     */
    public record Tokens(String accessToken, String refreshToken, long expiresInSeconds) {}

    /**
     * @param secret the keys of all kinds of tokens are derived from it
     * @param users the users to whom the sessions belong
     * @param changes receives each change that is made here, for the other gateways
     */
    public Sessions(Secret secret, Users users, Terms terms, Consumer<SessionState> changes) {
        this.users = users;
        this.terms = terms;
        this.changes = changes;
        access = SigningKey.of(secret, "access-token");
        refresh = secret.derive("refresh-token");
        reusable = secret.derive("reusable-refresh-token");
        // All gateways with the same secret are one issuer.
        issuer = secret.derive("issuer").text().substring(0, 22);
        ended = new EndedSessionList(issuer, access, terms);
        verified = new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<String, AccessToken> eldest) {
                return size() > terms.maxSessions();
            }
        };
    }

    /** Starts a session of a user whose password was right. The id is random. */
    public Tokens begin(String user, String id, long nowMillis) {
        makeRoom(user, nowMillis);
        long generation = users.user(user).orElseThrow().credentials().generation();
        SessionState session =
                new SessionState(id + "-" + generation, user, 0, nowMillis + lifetimeMillis(user), false);
        sessions.put(session.id(), session);
        changes.accept(session);
        return tokens(session, nowMillis);
    }

    /**
     * Uses a refresh token. The returned session gets its next tokens from {@link #tokens} if no other gateway has used
     * the token. Otherwise {@link #reused} ends it.
     */
    public SessionState refresh(String token, long nowMillis) {
        SessionState before = read(token)
                .filter(read -> nowMillis < read.expiresMillis() && isLive(read.id(), read.user(), nowMillis))
                .filter(read -> sessions.containsKey(read.id()) || isRecent(read, nowMillis))
                .orElseThrow(() -> invalid("The refresh token is invalid, or its session has ended. Log in again"));
        SessionState known = sessions.getOrDefault(before.id(), before);
        if (before.refreshes() < known.refreshes() && !isReusable(token)) {
            throw reused(known, nowMillis);
        }
        SessionState next = new SessionState(
                before.id(),
                before.user(),
                Math.max(before.refreshes(), known.refreshes()) + 1,
                nowMillis + lifetimeMillis(before.user()),
                false);
        sessions.put(next.id(), next);
        return next;
    }

    private long lifetimeMillis(String user) {
        return (users.user(user).filter(User::isDemo).isPresent() ? DEMO_LIFETIME : terms.refresh()).toMillis();
    }

    /**
     * Whether the gateway would still know if the token's session had ended. Ended sessions are remembered for the
     * usual lifetime only, so an older token needs a session that is known to be live.
     */
    private boolean isRecent(SessionState token, long nowMillis) {
        long issuedMillis = token.expiresMillis() - lifetimeMillis(token.user());
        return nowMillis < issuedMillis + terms.refresh().toMillis();
    }

    /** The id of the session to which a genuine refresh token belongs. */
    public Optional<String> sessionOf(String refreshToken) {
        return read(refreshToken).map(SessionState::id);
    }

    private Optional<SessionState> read(String refreshToken) {
        return RefreshToken.read(refreshToken, refresh).or(() -> RefreshToken.read(refreshToken, reusable));
    }

    /** Makes a new refresh token work many times, for a cookie that all windows of a browser share. */
    public String reusable(String refreshToken) {
        return RefreshToken.write(RefreshToken.read(refreshToken, refresh).orElseThrow(), reusable);
    }

    /** Returns true if a token comes from {@link #reusable}. */
    public boolean isReusable(String refreshToken) {
        return RefreshToken.read(refreshToken, reusable).isPresent();
    }

    /** Ends a session whose refresh token was used twice, and returns the error for the client. */
    public Problem reused(SessionState session, long nowMillis) {
        reused++;
        end(session.id(), session.user(), nowMillis);
        return invalid("The refresh token was reused, so its session has been revoked. Log in again");
    }

    /** The next tokens of a session. */
    public Tokens tokens(SessionState session, long nowMillis) {
        long now = nowMillis / 1_000;
        User user = users.user(session.user()).orElseThrow();
        // Other groups trust the token, so staff without a second factor gets only the rights of a newly registered
        // user there.
        boolean mustEnrol = users.mustEnrol(user);
        AccessToken token = new AccessToken(
                session.user(),
                mustEnrol ? Role.TRADER : user.role(),
                !mustEnrol && users.isVerified(session.user()),
                session.id(),
                issuer,
                now,
                now + terms.access().toSeconds());
        String text = token.write(access);
        verified.put(text, token);
        return new Tokens(
                text, RefreshToken.write(session, refresh), terms.access().toSeconds());
    }

    /** The caller with the given access token, empty if the token is not valid. */
    public Optional<Principal> principal(String token, long nowMillis) {
        return verified(token, nowMillis)
                .flatMap(read -> users.user(read.user())
                        .filter(User::enabled)
                        .map(user -> Principal.ofSession(user.name(), user.role(), read.session())));
    }

    /** When an access token expires, in milliseconds since 1970 UTC. 0 if the token is not valid. */
    public long expiryMillis(String token, long nowMillis) {
        return verified(token, nowMillis)
                .map(read -> read.expiresSeconds() * 1_000)
                .orElse(0L);
    }

    /** Ends the session of a caller. */
    public void end(Principal principal, long nowMillis) {
        if (principal.credential().startsWith("session:")) {
            end(principal.credential().substring("session:".length()), principal.user(), nowMillis);
        }
    }

    /** Returns false if the caller's session has ended. A caller without a session is always live. */
    public boolean isLive(Principal principal, long nowMillis) {
        return !principal.credential().startsWith("session:")
                || isLive(principal.credential().substring("session:".length()), principal.user(), nowMillis);
    }

    /** Ends the sessions of a user that are not of the newest generation. All of them, if the user was removed. */
    public void endEarlier(String user, long nowMillis) {
        long newest = generation(user);
        endIf(session -> session.user().equals(user) && SessionState.generation(session.id()) != newest, nowMillis);
    }

    /** Ends the sessions that were not refreshed in time. */
    public void expire(long nowMillis) {
        endIf(session -> session.expiresMillis() <= nowMillis, nowMillis);
        ended.expire(nowMillis);
    }

    /**
     * Applies a change that a gateway has stored.
     *
     * @param number the change's number, which increases
     */
    public void apply(SessionState session, long number) {
        if (session.ended()) {
            sessions.remove(session.id());
            ended.put(session.id(), session.expiresMillis(), number);
            return;
        }
        SessionState known = sessions.get(session.id());
        if (!ended.has(session.id()) && (known == null || known.refreshes() < session.refreshes())) {
            sessions.put(session.id(), session);
        }
    }

    /** The public key that verifies access tokens. */
    public VerifyingKey verifying() {
        return access.verifying();
    }

    /**
     * The sessions that ended after the change with the given number, as a signed text for other services. If the
     * number is unknown, the text has all sessions that still matter.
     */
    public String ended(long after, long nowMillis) {
        return ended.statement(after, nowMillis);
    }

    /** The same without a signature, for services in this process. */
    public EndedSessions endedList(long after, long nowMillis) {
        return ended.list(after, nowMillis);
    }

    /** The number of a user's sessions. */
    public int of(String user) {
        return (int) sessions.values().stream()
                .filter(session -> session.user().equals(user))
                .count();
    }

    /** The number of sessions. */
    public int size() {
        return sessions.size();
    }

    /** How often a refresh token was used twice. */
    public long reused() {
        return reused;
    }

    private Optional<AccessToken> verified(String text, long nowMillis) {
        AccessToken known = verified.get(text);
        if (known == null) {
            admitCheck(text, nowMillis);
        }
        Optional<AccessToken> read = known == null
                ? AccessToken.read(text, access.verifying(), nowMillis / 1_000)
                : Optional.of(known).filter(token -> nowMillis / 1_000 < token.expiresSeconds());
        if (known == null) {
            read.ifPresent(token -> verified.put(text, token));
        }
        return read.filter(token -> isLive(token.session(), token.user(), nowMillis));
    }

    /**
     * Limits the checks of signatures, so that forged tokens cannot keep the thread busy. Only the owner knows the id
     * of a session, so nobody else can use up a verified user's checks.
     */
    private void admitCheck(String text, long nowMillis) {
        setBackMillis += Math.max(0, checkedMillis - nowMillis);
        checkedMillis = nowMillis;
        AccessToken.claimedSession(text)
                .map(sessions::get)
                .map(SessionState::user)
                .filter(users::isVerified)
                .or(() -> Optional.of("").filter(strangers -> AccessToken.isLike(text)))
                .ifPresent(user -> checks.admit(user, (nowMillis + setBackMillis) * 1_000_000));
    }

    private boolean isLive(String id, String user, long nowMillis) {
        SessionState known = sessions.get(id);
        return !ended.has(id)
                && SessionState.generation(id) == generation(user)
                && (known == null || nowMillis < known.expiresMillis());
    }

    /** The newest generation of a user's sessions, -2 if there is no such user. */
    private long generation(String user) {
        return users.user(user).map(known -> known.credentials().generation()).orElse(-2L);
    }

    private void endIf(Predicate<SessionState> condition, long nowMillis) {
        List<SessionState> found = sessions.values().stream().filter(condition).toList();
        found.forEach(session -> end(session.id(), session.user(), nowMillis));
    }

    private void end(String id, String user, long nowMillis) {
        SessionState last = sessions.remove(id);
        if (!ended.has(id)) {
            long until = ended.untilMillis(nowMillis);
            ended.put(id, until, EndedSessionList.NOT_STORED);
            changes.accept(new SessionState(id, user, last == null ? 0 : last.refreshes(), until, true));
        }
    }

    private void makeRoom(String user, long nowMillis) {
        @Nullable SessionState oldestOfUser = null;
        int ofUser = 0;
        for (SessionState session : sessions.values()) {
            if (session.user().equals(user)) {
                oldestOfUser = oldestOfUser == null ? session : oldestOfUser;
                ofUser++;
            }
        }
        if (oldestOfUser != null && ofUser >= MAX_OF_USER) {
            end(oldestOfUser.id(), user, nowMillis);
        } else if (sessions.size() >= terms.maxSessions()) {
            Map<String, Long> counts = sessions.values().stream()
                    .collect(Collectors.groupingBy(SessionState::user, Collectors.counting()));
            SessionState oldest = Collections.min(
                    sessions.values(),
                    Comparator.comparing((SessionState session) -> users.isVerified(session.user()))
                            .thenComparingLong(session -> -counts.getOrDefault(session.user(), 0L)));
            end(oldest.id(), oldest.user(), nowMillis);
        }
    }

    private static Problem invalid(String detail) {
        return Problem.of(ErrorCode.INVALID_REFRESH_TOKEN, detail).field("refreshToken");
    }
}
