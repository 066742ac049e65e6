package dev.bourse.gateway.backoffice.store.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bourse.admin.store.database.Tables;
import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.platform.access.EncryptionKey;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Proposals and the bookings of single operators in the database. Runs on the gateway's context. */
final class DatabaseProposalStore implements ProposalStore {
    /** How long proposals are kept. The audit log keeps them longer. */
    private static final Duration KEPT = Duration.ofDays(30);

    private static final String ADD = "SELECT gateway.propose($1, $2, $3, $4, $5, $6, $7, $8, $9)";
    private static final String FIND = "SELECT * FROM gateway.proposals WHERE id = $1";
    private static final String BEFORE = """
        SELECT * FROM gateway.proposals WHERE id < $1 AND (NOT $2 OR status = 'OPEN' AND created_millis > $3)
        ORDER BY id DESC LIMIT $4\
        """;
    private static final String APPROVE = """
        UPDATE gateway.proposals SET status = 'APPROVED', decider = $2
        WHERE id = $1 AND status = 'OPEN' AND created_millis > $3 RETURNING *\
        """;
    private static final String CLOSE = """
        UPDATE gateway.proposals SET status = $4, decider = $2, body = NULL
        WHERE id = $1 AND status = 'OPEN' AND created_millis > $3\
        """;
    private static final String DONE = "UPDATE gateway.proposals SET status = 'DONE', body = NULL WHERE id = $1";
    private static final String REOPEN = "UPDATE gateway.proposals SET status = 'OPEN', decider = '' WHERE id = $1";
    private static final String COUNT = "SELECT * FROM gateway.count_booking($1, $2, $3, $4, $5, $6, $7, $8)";
    private static final String UNCOUNT = "DELETE FROM gateway.bookings WHERE id = $1";
    private static final String CLEAN = """
        WITH bookings AS (DELETE FROM gateway.bookings WHERE time_millis <= $1),
            old AS (DELETE FROM gateway.proposals WHERE created_millis <= $2)
        UPDATE gateway.proposals SET body = NULL
        WHERE body IS NOT NULL AND created_millis <= $1 AND created_millis > $2\
        """;

    private final Tables tables;
    private final Clock clock;
    private final EncryptionKey key;
    private final SecureRandom random = new SecureRandom();

    DatabaseProposalStore(Tables tables, Secret secret, Clock clock) {
        this.tables = tables;
        this.clock = clock;
        key = EncryptionKey.of(secret, "proposals");
    }

    @Override
    public Future<Long> add(Proposal proposal, String body) {
        byte[] nonce = new byte[EncryptionKey.NONCE_BYTES];
        random.nextBytes(nonce);
        Tuple values = Tuple.of(
                proposal.proposer(),
                proposal.createdMillis(),
                proposal.method(),
                proposal.path(),
                proposal.shown(),
                Buffer.buffer(key.encrypt(body.getBytes(UTF_8), label(proposal), nonce)),
                dayAgo(),
                MAX_OPEN,
                proposal.facts());
        return tables.execute(ADD, values).map(rows -> rows.iterator().next().getLong(0));
    }

    @Override
    public Future<Optional<Proposal>> find(long id) {
        return tables.execute(FIND, Tuple.of(id))
                .map(rows -> rows.stream().map(this::proposal).findFirst());
    }

    @Override
    public Future<List<Proposal>> before(long id, boolean onlyOpen, int limit) {
        return tables.execute(BEFORE, Tuple.of(id, onlyOpen, dayAgo(), limit))
                .map(rows -> rows.stream().map(this::proposal).toList());
    }

    @Override
    public Future<Optional<String>> approve(long id, String decider) {
        return tables.execute(APPROVE, Tuple.of(id, decider, dayAgo()))
                .map(rows -> rows.stream().map(this::body).findFirst());
    }

    @Override
    public Future<Void> executed(long id, boolean done) {
        return tables.execute(done ? DONE : REOPEN, Tuple.of(id)).mapEmpty();
    }

    @Override
    public Future<Boolean> close(long id, Status status, String decider) {
        return tables.execute(CLOSE, Tuple.of(id, decider, dayAgo(), status.name()))
                .map(rows -> rows.rowCount() > 0);
    }

    @Override
    public Future<Count> count(Booking booking, long limitUnits) {
        Tuple values = Tuple.of(
                booking.operator(),
                booking.asset(),
                booking.request(),
                booking.units(),
                clock.millis(),
                dayAgo(),
                limitUnits,
                clock.millis() - REPEATS.toMillis());
        return tables.execute(COUNT, values).map(rows -> {
            Row row = rows.iterator().next();
            return new Count(row.getLong("added"), row.getBigDecimal("earlier").longValueExact());
        });
    }

    @Override
    public Future<Void> uncount(long id) {
        return tables.execute(UNCOUNT, Tuple.of(id)).mapEmpty();
    }

    /** Deletes what is no longer needed. */
    Future<?> clean() {
        return tables.execute(
                CLEAN, Tuple.of(clock.retentionMillis() - DAY.toMillis(), clock.retentionMillis() - KEPT.toMillis()));
    }

    private long dayAgo() {
        return clock.millis() - DAY.toMillis();
    }

    private Proposal proposal(Row row) {
        long created = row.getLong("created_millis");
        Status status = Status.valueOf(row.getString("status"));
        return new Proposal(
                row.getLong("id"),
                row.getString("proposer"),
                created,
                row.getString("method"),
                row.getString("path"),
                row.getString("shown"),
                row.getString("facts"),
                status == Status.OPEN && created <= dayAgo() ? Status.EXPIRED : status,
                row.getString("decider"));
    }

    private String body(Row row) {
        Proposal proposal = proposal(row);
        return new String(
                key.decrypt(row.getBuffer("body").getBytes(), label(proposal))
                        .orElseThrow(() -> new IllegalStateException(
                                "the proposal " + proposal.id() + " was changed in the database")),
                UTF_8);
    }

    /**
     * Covers everything that the second operator sees, so that the call that is executed cannot differ from the one
     * shown.
     */
    private static String label(Proposal proposal) {
        return String.join(
                "\n",
                proposal.proposer(),
                String.valueOf(proposal.createdMillis()),
                proposal.method(),
                proposal.path(),
                proposal.shown() + proposal.facts());
    }
}
