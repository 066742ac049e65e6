package dev.bourse.admin.identity;

/**
 * A session as the gateways share it.
 *
 * @param id identifies the session. It ends with the user's generation of sessions
 * @param user the user's name
 * @param refreshes how often the session was refreshed
 * @param expiresMillis when the session ends unless it is refreshed. For an ended session, when its tokens expire
 * @param ended whether the session has ended
 */
public record SessionState(String id, String user, int refreshes, long expiresMillis, boolean ended) {
    /** The user's generation of sessions to which a session belongs, -1 if the id is not valid. */
    static long generation(String id) {
        try {
            return Long.parseLong(id.substring(id.lastIndexOf('-') + 1));
        } catch (NumberFormatException invalid) {
            return -1;
        }
    }
}
