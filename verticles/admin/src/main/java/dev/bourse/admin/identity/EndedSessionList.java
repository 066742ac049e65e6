package dev.bourse.admin.identity;

import dev.bourse.platform.access.EndedSessions;
import dev.bourse.platform.access.SigningKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The sessions that have ended, until all of their tokens expire. Services that verify access tokens get a signed list
 * of the ended sessions whose access tokens are still valid. Entries are numbered like the changes that all gateways
 * share, so the services can ask any gateway. Not thread-safe.
 */
final class EndedSessionList {
    /** The number of a session that ended here, while the change is not stored yet. */
    static final long NOT_STORED = 0;
    /** How long a signed text is reused. */
    private static final long REUSE_MILLIS = 500;

    private final String issuer;
    private final SigningKey key;
    private final long accessMillis;
    private final long lifetimeMillis;
    private final Map<String, Ended> sessions = new LinkedHashMap<>();
    private final Map<Long, String> statements = new HashMap<>();
    private long statementMillis;
    private long highest;

    private record Ended(long untilMillis, long number) {}

    EndedSessionList(String issuer, SigningKey key, Sessions.Terms terms) {
        this.issuer = issuer;
        this.key = key;
        accessMillis = terms.access().toMillis();
        lifetimeMillis = Math.max(accessMillis, terms.refresh().toMillis());
    }

    /** When all tokens of a session that ends now have expired. */
    long untilMillis(long nowMillis) {
        return nowMillis + lifetimeMillis;
    }

    boolean has(String session) {
        return sessions.containsKey(session);
    }

    void put(String session, long untilMillis, long number) {
        sessions.put(session, new Ended(untilMillis, number));
        highest = Math.max(highest, number);
        statements.clear();
    }

    void expire(long nowMillis) {
        sessions.values().removeIf(session -> session.untilMillis() <= nowMillis);
    }

    String statement(long after, long nowMillis) {
        if (nowMillis - statementMillis >= REUSE_MILLIS || nowMillis < statementMillis) {
            statements.clear();
            statementMillis = nowMillis;
        }
        return statements.computeIfAbsent(
                after > highest ? 0 : after, from -> list(from, nowMillis).write(key));
    }

    EndedSessions list(long after, long nowMillis) {
        long from = after > highest ? 0 : after;
        return new EndedSessions(
                issuer,
                from,
                highest,
                nowMillis,
                sessions.entrySet().stream()
                        .filter(session -> isNews(session.getValue(), from, nowMillis))
                        .map(Map.Entry::getKey)
                        .toList());
    }

    private boolean isNews(Ended session, long after, long nowMillis) {
        boolean hasAccess = nowMillis < session.untilMillis() - lifetimeMillis + accessMillis;
        return hasAccess && (session.number() == NOT_STORED || session.number() > after);
    }
}
