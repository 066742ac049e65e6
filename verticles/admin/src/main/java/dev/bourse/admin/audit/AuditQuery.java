package dev.bourse.admin.audit;

import java.util.List;

/**
 * A query of the audit log.
 *
 * @param fromMillis first time, inclusive
 * @param toMillis last time, exclusive
 * @param user selects the entries of this user, empty for all users
 * @param call selects the entries of this call, empty for all calls
 * @param omittedCalls leaves out the entries of these calls
 * @param paging the part of the selected entries to read
 */
public record AuditQuery(
        long fromMillis, long toMillis, String user, String call, List<String> omittedCalls, Paging paging) {
    /**
     * A page of entries.
     *
     * @param after number of the last entry of the previous page, 0 for the first page
     * @param limit maximum number of entries
     */
    public record Paging(boolean newestFirst, long after, int limit) {}
}
