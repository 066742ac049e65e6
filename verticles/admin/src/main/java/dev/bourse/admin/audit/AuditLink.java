package dev.bourse.admin.audit;

import dev.bourse.platform.access.Secret;
import java.util.List;

/**
 * An entry as a link of the log's chain. Its hash covers the entry and the hash of the previous one. So an entry cannot
 * be changed, removed or added later without the gateway's secret.
 *
 * @param entry the entry, or the result of an earlier one
 * @param resultOf number of the entry whose result this is, 0 for an entry
 * @param hash the hash, which no other entry has
 */
public record AuditLink(AuditEntry entry, long resultOf, String hash) {
    /** The hash before the first entry. */
    public static final String START = "";

    /**
     * Returns the next link in the chain.
     *
     * @param secret the key of the hashes
     * @param previous hash of the previous link
     */
    public static AuditLink after(String previous, AuditEntry entry, long resultOf, Secret secret) {
        return new AuditLink(entry, resultOf, secret.sign(text(previous, entry, resultOf)));
    }

    /** Returns true if the hash belongs to the entry and the previous hash. */
    public boolean follows(String previous, Secret secret) {
        return secret.verifies(text(previous, entry, resultOf), hash);
    }

    /** Each part starts with its length, so that different entries never have the same text. */
    private static String text(String previous, AuditEntry entry, long resultOf) {
        StringBuilder text = new StringBuilder();
        for (Object part : List.of(
                previous,
                entry.number(),
                entry.timeMillis(),
                entry.caller().user(),
                entry.caller().role(),
                entry.caller().credential(),
                entry.caller().address(),
                entry.call(),
                entry.parameters(),
                entry.outcome().status(),
                entry.outcome().code(),
                entry.outcome().oldValue(),
                entry.outcome().newValue(),
                resultOf)) {
            String value = part.toString();
            text.append(value.length()).append(':').append(value);
        }
        return text.toString();
    }
}
