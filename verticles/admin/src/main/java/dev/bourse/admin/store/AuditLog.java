package dev.bourse.admin.store;

import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.audit.AuditQuery;
import io.vertx.core.Future;
import java.util.List;

/**
 * Stores the audit log permanently. Entries are never changed. Used on the gateway's context, on which its futures
 * complete.
 */
public interface AuditLog {
    /** Adds an entry, and returns its number once it is stored. Fails if it cannot be stored now. */
    Future<Long> add(AuditEntry entry);

    /**
     * As {@link #add}, and leaves out numbers after the entry. A restored log does so, because its lost entries had
     * them.
     */
    Future<Long> addAndSkip(AuditEntry entry, long skipped);

    /**
     * Adds an entry, and completes once it is stored. While the database does not answer, it completes at once, and the
     * entry is stored later. Fails if too many entries wait.
     */
    Future<Void> addEventually(AuditEntry entry);

    /**
     * Adds the result of a call whose entry was added without one.
     *
     * @param entry the entry with its number and its result
     */
    void end(AuditEntry entry);

    /** Reads entries in the order of their numbers, including all that were added before. */
    Future<Page> read(AuditQuery query);

    /** Checks the chain of the entries after the one with the given number. */
    Future<Check> check(long after);

    /**
     * A page of entries.
     *
     * @param next number after which the next page starts, 0 if this is the last one
     */
    record Page(List<AuditEntry> entries, long next) {
        public Page {
            entries = List.copyOf(entries);
        }

        /**
         * Builds a page from the first {@code limit} entries found. A further entry means that another page follows.
         */
        public static Page first(int limit, List<AuditEntry> found) {
            return found.size() > limit
                    ? new Page(found.subList(0, limit), found.get(limit - 1).number())
                    : new Page(found, 0);
        }
    }

    /**
     * The result of a check.
     *
     * @param last number of the last entry that is as it was written
     * @param hash hash of this entry
     * @param next number after which the next check starts, 0 if there are no more entries
     * @param fault what is wrong with the following entry, empty if the chain is complete
     */
    record Check(long last, String hash, long next, String fault) {}
}
