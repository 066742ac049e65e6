package dev.bourse.admin.store.database;

import dev.bourse.admin.audit.AuditLink;
import dev.bourse.admin.store.AuditLog.Check;
import dev.bourse.platform.access.Secret;
import io.vertx.core.Future;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;

/** Checks the chain of the audit log, one page at a time. Runs on the gateway's context. */
final class AuditCheck {
    private static final int PAGE = 2_000;
    /** The call in the log that says which entries were deleted because of their age. */
    static final String DELETED = "deleteAudit";

    private static final String HASH = "SELECT hash FROM gateway.audit WHERE number = $1";
    /** The hash before the oldest entry, if the entries before it were deleted because of their age. */
    private static final String HASH_OF_DELETED = "SELECT parameters->>'hash' AS hash FROM gateway.audit WHERE call = '"
            + DELETED + "' AND parameters->>'last' = $1::bigint::text ORDER BY number DESC LIMIT 1";

    private final Tables tables;
    private final Secret secret;

    AuditCheck(Tables tables, Secret secret) {
        this.tables = tables;
        this.secret = secret;
    }

    Future<Check> after(long number) {
        return tables.execute(AuditRows.LINKS, Tuple.of(number, PAGE)).compose(links -> {
            if (links.size() == 0) {
                return hash(HASH, number).map(hash -> new Check(number, hash, 0, ""));
            }
            long first = links.iterator().next().getLong("number");
            if (number > 0 || first == 1) {
                return hash(HASH, number).map(hash -> check(number, hash, links));
            }
            return hash(HASH_OF_DELETED, first - 1).map(hash -> check(first - 1, hash, links));
        });
    }

    private Future<String> hash(String sql, long number) {
        return number == 0
                ? Future.succeededFuture(AuditLink.START)
                : tables.execute(sql, Tuple.of(number))
                        .map(rows -> rows.size() == 0
                                ? AuditLink.START
                                : String.valueOf(rows.iterator().next().getString("hash")));
    }

    private Check check(long before, String hashBefore, RowSet<Row> links) {
        long last = before;
        String hash = hashBefore;
        for (Row row : links) {
            AuditLink link = AuditRows.link(row);
            long number = link.entry().number();
            boolean follows = link.follows(hash, secret);
            // A gap in the numbers is valid if the hashes still chain, because a restore skips numbers.
            if (number != last + 1 && !follows) {
                return new Check(last, hash, 0, "Entries " + (last + 1) + " to " + (number - 1) + " are missing");
            }
            if (!follows) {
                return new Check(last, hash, 0, "Entry " + number + " was modified, or an earlier entry was removed");
            }
            last = number;
            hash = link.hash();
        }
        return new Check(last, hash, links.size() == PAGE ? last : 0, "");
    }
}
