package dev.bourse.gateway.backoffice.store.memory;

import static io.vertx.core.Future.succeededFuture;

import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.audit.AuditLink;
import dev.bourse.admin.audit.AuditQuery;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.platform.access.Secret;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The newest entries of the audit log. They cannot be reached from outside, so their chain is always intact. */
final class MemoryAuditLog implements AuditLog {
    private static final int KEPT = 10_000;

    private final Secret secret;
    private final NavigableMap<Long, AuditEntry> entries = new TreeMap<>();
    private long last;
    private String hash = AuditLink.START;

    MemoryAuditLog(Secret secret) {
        this.secret = secret.derive("audit-log");
    }

    void copyFrom(MemoryAuditLog other) {
        entries.putAll(other.entries);
        last = other.last;
        hash = other.hash;
    }

    @Override
    public Future<Long> add(AuditEntry entry) {
        return addAndSkip(entry, 0);
    }

    @Override
    public Future<Long> addAndSkip(AuditEntry entry, long skipped) {
        AuditEntry numbered = entry.numbered(last + 1);
        last = numbered.number() + skipped;
        hash = AuditLink.after(hash, numbered, 0, secret).hash();
        entries.put(numbered.number(), numbered);
        if (entries.size() > KEPT) {
            entries.pollFirstEntry();
        }
        return succeededFuture(numbered.number());
    }

    @Override
    public Future<Void> addEventually(AuditEntry entry) {
        return add(entry).mapEmpty();
    }

    @Override
    public void end(AuditEntry entry) {
        entries.computeIfPresent(entry.number(), (number, begun) -> begun.ended(entry.outcome()));
    }

    @Override
    public Future<Page> read(AuditQuery query) {
        AuditQuery.Paging paging = query.paging();
        NavigableMap<Long, AuditEntry> ordered = paging.newestFirst() ? entries.descendingMap() : entries;
        Map<Long, AuditEntry> rest = paging.after() == 0 ? ordered : ordered.tailMap(paging.after(), false);
        List<AuditEntry> found = rest.values().stream()
                .filter(entry -> selects(query, entry))
                .limit(paging.limit() + 1L)
                .toList();
        return succeededFuture(Page.first(paging.limit(), found));
    }

    @Override
    public Future<Check> check(long after) {
        return succeededFuture(new Check(last, hash, 0, ""));
    }

    private static boolean selects(AuditQuery query, AuditEntry entry) {
        return entry.timeMillis() >= query.fromMillis()
                && entry.timeMillis() < query.toMillis()
                && (query.user().isEmpty() || query.user().equals(entry.caller().user()))
                && (query.call().isEmpty() || query.call().equals(entry.call()))
                && !query.omittedCalls().contains(entry.call());
    }
}
