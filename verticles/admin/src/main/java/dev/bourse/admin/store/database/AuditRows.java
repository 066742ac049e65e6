package dev.bourse.admin.store.database;

import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.audit.AuditLink;
import dev.bourse.admin.audit.AuditQuery;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/** Converts the entries of the audit log to rows and back. */
final class AuditRows {
    static final String INSERT = """
        INSERT INTO gateway.audit (number, time, user_name, role, credential, address, call, parameters,
            old_value, status, code, new_value, result_of, hash)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8::text::json, $9::text::json, $10, $11, $12::text::json, $13, $14)\
        """;

    /** The links after $1. */
    static final String LINKS = """
        SELECT number, time, user_name, role, credential, address, call, parameters::text, old_value::text,
            status, code, new_value::text, result_of, hash
        FROM gateway.audit WHERE number > $1 ORDER BY number LIMIT $2\
        """;

    /** Selects the entries with their results. The comparison operator and the sort direction are placeholders. */
    private static final String ENTRIES = """
        SELECT entry.number, entry.time, entry.user_name, entry.role, entry.credential, entry.address, entry.call,
            entry.parameters::text, coalesce(result.status, entry.status) AS status,
            coalesce(result.code, entry.code) AS code,
            coalesce(result.old_value, entry.old_value)::text AS old_value,
            coalesce(result.new_value, entry.new_value)::text AS new_value
        FROM gateway.audit AS entry LEFT JOIN gateway.audit AS result ON result.result_of = entry.number
        WHERE entry.result_of IS NULL AND entry.number %s $1 AND entry.time >= $2 AND entry.time < $3
            AND ($4 = '' OR entry.user_name = $4) AND ($5 = '' OR entry.call = $5) AND entry.call <> ALL ($7)
        ORDER BY entry.number %s LIMIT $6\
        """;

    /** The end of the year 9999. */
    private static final long MAX_MILLIS = 253_402_300_799_000L;

    private AuditRows() {}

    static Tuple of(AuditLink link) {
        AuditEntry entry = link.entry();
        return Tuple.of(
                entry.number(),
                time(entry.timeMillis()),
                entry.caller().user(),
                entry.caller().role(),
                entry.caller().credential(),
                entry.caller().address(),
                entry.call(),
                entry.parameters(),
                orNull(entry.outcome().oldValue()),
                entry.outcome().status(),
                entry.outcome().code(),
                orNull(entry.outcome().newValue()),
                link.resultOf() == 0 ? null : link.resultOf(),
                link.hash());
    }

    static String select(AuditQuery query) {
        return query.paging().newestFirst() ? ENTRIES.formatted("<", "DESC") : ENTRIES.formatted(">", "ASC");
    }

    static Tuple of(AuditQuery query) {
        AuditQuery.Paging paging = query.paging();
        return Tuple.of(
                paging.newestFirst() && paging.after() == 0 ? Long.MAX_VALUE : paging.after(),
                time(query.fromMillis()),
                time(query.toMillis()),
                query.user(),
                query.call(),
                paging.limit() + 1,
                query.omittedCalls().toArray(String[]::new));
    }

    static AuditLink link(Row row) {
        Long resultOf = row.getLong("result_of");
        return new AuditLink(entry(row), resultOf == null ? 0 : resultOf, row.getString("hash"));
    }

    static AuditEntry entry(Row row) {
        return new AuditEntry(
                row.getLong("number"),
                row.getOffsetDateTime("time").toInstant().toEpochMilli(),
                new AuditEntry.Caller(
                        row.getString("user_name"),
                        row.getString("role"),
                        row.getString("credential"),
                        row.getString("address")),
                row.getString("call"),
                row.getString("parameters"),
                new AuditEntry.Outcome(
                        row.getInteger("status"),
                        row.getString("code"),
                        orEmpty(row.getString("old_value")),
                        orEmpty(row.getString("new_value"))));
    }

    static OffsetDateTime time(long millis) {
        return Instant.ofEpochMilli(Math.clamp(millis, 0, MAX_MILLIS)).atOffset(ZoneOffset.UTC);
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }
}
