package dev.bourse.admin.store.database;

import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.audit.AuditLink;
import dev.bourse.admin.audit.AuditQuery;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowIterator;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The audit log in the database. Gateways compete for the next entry number. The first to write it extends the chain,
 * and the others retry with the following number. Runs on the gateway's context.
 */
final class DatabaseAuditLog implements AuditLog {
    /** Entries that may wait while the database does not answer. */
    private static final int CAPACITY = 100_000;

    private static final String NEWEST = """
        SELECT number, hash, (SELECT hash FROM gateway.audit WHERE number = $1) AS written
        FROM gateway.audit ORDER BY number DESC LIMIT 1\
        """;

    private final Tables tables;
    private final Secret secret;
    private final WriteBehind<Pending> entries;
    private Head head = Head.UNKNOWN;
    /** The last link of the batch that is written. Its hash shows whether an earlier attempt has stored the batch. */
    private Head attempt = Head.UNKNOWN;
    /** Whether an attempt to store this batch got no answer from the database. */
    private boolean unanswered;

    /** The newest entry. */
    private record Head(long number, String hash) {
        static final Head UNKNOWN = new Head(-1, "");
    }

    /**
     * @param eventually whether the entry may be stored later
     * @param skipped numbers that are left out between the entry and its result, or 0 if it has no row for its result
     */
    private record Pending(AuditEntry entry, long resultOf, boolean eventually, long skipped, Promise<Long> stored) {
        Pending(AuditEntry entry, long resultOf, boolean eventually, Promise<Long> stored) {
            this(entry, resultOf, eventually, 0, stored);
        }

        /** How many entry numbers this entry uses up, including skipped ones. */
        long numbers() {
            return skipped == 0 ? 1 : skipped + 2;
        }
    }

    /** @param secret the gateway's secret, from which the key of the hashes is derived */
    DatabaseAuditLog(Tables tables, Secret secret) {
        this.tables = tables;
        this.secret = secret.derive("audit-log");
        entries = new WriteBehind<>("audit entries", CAPACITY, this::write);
    }

    @Override
    public Future<Long> add(AuditEntry entry) {
        return addAndSkip(entry, 0);
    }

    /** The entry still takes the next number, so that another gateway that tries to use it notices the new end. */
    @Override
    public Future<Long> addAndSkip(AuditEntry entry, long skipped) {
        return tables.isAvailable()
                ? add(new Pending(entry, 0, false, skipped, Promise.promise()))
                : Future.failedFuture(Problem.of(ErrorCode.AUDIT_UNAVAILABLE).retryAfter(1));
    }

    @Override
    public Future<Void> addEventually(AuditEntry entry) {
        Pending pending = new Pending(entry, 0, true, Promise.promise());
        Future<Long> added = add(pending);
        return tables.isAvailable() || added.failed() ? added.mapEmpty() : Future.succeededFuture();
    }

    @Override
    public void end(AuditEntry entry) {
        entries.add(new Pending(resultOf(entry), entry.number(), true, Promise.promise()));
    }

    private static AuditEntry resultOf(AuditEntry entry) {
        return new AuditEntry(0, entry.timeMillis(), entry.caller(), entry.call(), "{}", entry.outcome());
    }

    @Override
    public Future<Page> read(AuditQuery query) {
        return entries.flush()
                .compose(written -> tables.execute(AuditRows.select(query), AuditRows.of(query)))
                .map(rows -> {
                    List<AuditEntry> found = new ArrayList<>();
                    rows.forEach(row -> found.add(AuditRows.entry(row)));
                    return Page.first(query.paging().limit(), found);
                });
    }

    @Override
    public Future<Check> check(long after) {
        return new AuditCheck(tables, secret).after(after);
    }

    /** The entries that wait for the database, one in each line. */
    String unstored() {
        return entries.unstored().stream()
                .map(pending -> new UnstoredAudit(pending.entry(), pending.resultOf()).line())
                .collect(Collectors.joining());
    }

    /** Adds the entries of {@link #unstored}. Completes when they are stored, or when the database does not answer. */
    Future<Void> resume(String lines) {
        lines.lines()
                .map(UnstoredAudit::parse)
                .forEach(old -> entries.add(new Pending(old.entry(), old.resultOf(), true, Promise.promise())));
        return entries.flush();
    }

    WriteBehind<?> writes() {
        return entries;
    }

    private Future<Long> add(Pending pending) {
        if (entries.isFull()) {
            return Future.failedFuture(Problem.of(
                            ErrorCode.OVERLOADED, "Too many audit entries are waiting to be written. Retry the request")
                    .retryAfter(1));
        }
        entries.add(pending);
        return pending.stored().future();
    }

    private Future<?> write(List<Pending> batch) {
        return newest().compose(newest -> newest.equals(attempt) ? Future.succeededFuture() : append(batch, newest))
                .onSuccess(stored -> {
                    long next = attempt.number()
                            + 1
                            - batch.stream().mapToLong(Pending::numbers).sum();
                    for (Pending pending : batch) {
                        pending.stored().tryComplete(next);
                        next += pending.numbers();
                    }
                    head = attempt;
                    attempt = Head.UNKNOWN;
                    unanswered = false;
                })
                .recover(failure -> {
                    head = Head.UNKNOWN;
                    if (Tables.isDuplicate(failure)) {
                        // Another gateway wrote first. Its entry can have the same hash as ours, if it got the same
                        // request at the same time.
                        attempt = unanswered ? attempt : Head.UNKNOWN;
                        return write(batch).mapEmpty();
                    }
                    unanswered = true;
                    batch.forEach(DatabaseAuditLog::notStored);
                    return Future.failedFuture(failure);
                });
    }

    /** The newest entry of all gateways, or {@link #attempt} if the batch is in the log already. */
    private Future<Head> newest() {
        if (!head.equals(Head.UNKNOWN)) {
            return Future.succeededFuture(head);
        }
        return tables.probe(NEWEST, Tuple.of(attempt.number())).map(rows -> {
            RowIterator<Row> newest = rows.iterator();
            if (!newest.hasNext()) {
                return new Head(0, AuditLink.START);
            }
            Row row = newest.next();
            return attempt.hash().equals(row.getString("written"))
                    ? attempt
                    : new Head(row.getLong("number"), row.getString("hash"));
        });
    }

    private Future<?> append(List<Pending> batch, Head newest) {
        List<Tuple> rows = new ArrayList<>();
        long number = newest.number();
        String hash = newest.hash();
        for (Pending pending : batch) {
            number++;
            AuditLink link = AuditLink.after(hash, pending.entry().numbered(number), pending.resultOf(), secret);
            rows.add(AuditRows.of(link));
            if (pending.skipped() > 0) {
                long first = number;
                number += pending.skipped() + 1;
                link = AuditLink.after(link.hash(), resultOf(pending.entry()).numbered(number), first, secret);
                rows.add(AuditRows.of(link));
            }
            hash = link.hash();
        }
        attempt = new Head(number, hash);
        return tables.executeBatch(AuditRows.INSERT, rows);
    }

    private static void notStored(Pending pending) {
        if (pending.eventually()) {
            pending.stored().tryComplete(0L);
        } else {
            pending.stored().tryFail(Problem.of(ErrorCode.AUDIT_UNAVAILABLE).retryAfter(1));
        }
    }
}
