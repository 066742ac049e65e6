package dev.bourse.admin.call;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.ReadLog;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Records the reads that reporting and the history report through a {@link ReadLog}. The user is that of the token. The
 * log keeps its entries for years, so each user has a number of bytes a day. Runs on the gateway's context.
 */
public final class ReportedReads {
    /** What the database needs for an entry beside its parameters, with the indexes. */
    private static final int ENTRY_BYTES = 400;
    /** Anybody can register, so the bytes of a user who is not verified count this many times. */
    private static final int UNVERIFIED_WEIGHT = 8;

    private static final int MAX_REMEMBERED = 100_000;
    private static final long REPEAT_MILLIS = 60_000;
    private static final int MAX_RECENT = 10_000;
    private static final int MAX_RECENT_LENGTH = 500;

    private final AuditLog log;
    private final Users users;
    private final Clock clock;
    private final int megabytes;
    private final TokenBuckets<String> byUser;
    private final TokenBuckets<Address> unverifiedByAddress;
    /** The times of the last reads of reports, the oldest first. */
    private final SequencedMap<List<?>, Long> recent = new LinkedHashMap<>();

    /** @param megabytes what the reads of a verified user may add to the log in a day */
    public ReportedReads(AuditLog log, Users users, Clock clock, int megabytes) {
        this.log = log;
        this.users = users;
        this.clock = clock;
        this.megabytes = megabytes;
        double bytes = megabytes * 1e6;
        byUser = new TokenBuckets<>(bytes / TimeUnit.DAYS.toSeconds(1), bytes, MAX_REMEMBERED);
        unverifiedByAddress = new TokenBuckets<>(bytes / TimeUnit.DAYS.toSeconds(1), bytes, MAX_REMEMBERED);
    }

    /** Answers {@code recordRead}. */
    public Future<Reply> record(Request request) {
        if (new Body.ReportedRead(request.body()).export().flag()
                && users.user(request.principal().user())
                        .filter(User::mayExport)
                        .isEmpty()) {
            throw Problem.of(
                    ErrorCode.PERMISSION_MISSING, "SQL queries require the export permission. Ask an operator");
        }
        AuditEntry entry = entry(request);
        List<?> read = List.of(entry.caller(), entry.call(), entry.parameters(), entry.outcome());
        // A page that shows a report repeats its call.
        Long last = recent.get(read);
        if (last != null && Math.abs(entry.timeMillis() - last) < REPEAT_MILLIS) {
            return Future.succeededFuture(recorded(last));
        }
        Role role = request.principal().role();
        int bytes = ENTRY_BYTES + entry.parameters().getBytes(StandardCharsets.UTF_8).length;
        if (role != Role.OPERATOR) {
            charge(request, bytes);
        }
        // Staff must still see the live reports while the database is down, so their entries may be queued. Traders
        // must not fill that queue, which sign-ins need too.
        Future<?> stored = role == Role.TRADER ? log.add(entry) : log.addEventually(entry);
        return stored.onSuccess(done -> remember(read, entry))
                .onFailure(refused -> take(request, -bytes))
                .map(recorded(entry.timeMillis()));
    }

    private static Reply recorded(long millis) {
        return Reply.ok(new Api.RecordedRead().time(millis * 1_000));
    }

    private AuditEntry entry(Request request) {
        var body = new Body.ReportedRead(request.body());
        String call = body.call().text();
        if (!ReadLog.CALLS.contains(call)) {
            throw body.call().invalid("one of " + ReadLog.CALLS);
        }
        String code = body.code().textOr("");
        if (!code.isEmpty()
                && Arrays.stream(ErrorCode.values())
                        .noneMatch(known -> known.wireName().equals(code))) {
            throw body.code().invalid("an error code");
        }
        JsonObject parameters = new JsonObject();
        body.parameters().fields().asMap().forEach((name, value) -> parameters.put(name, String.valueOf(value)));
        Principal user = request.principal();
        return new AuditEntry(
                0,
                clock.millis(),
                new AuditEntry.Caller(
                        user.user(),
                        user.role().wireName(),
                        user.credential(),
                        request.address().toString()),
                call,
                parameters.encode(),
                new AuditEntry.Outcome(body.status().intOr(0), code, "", ""));
    }

    private void charge(Request request, int bytes) {
        String user = request.principal().user();
        long wait = byUser.take(user, clock.monotonicNanos());
        if (wait == 0 && !users.isVerified(user)) {
            wait = unverifiedByAddress.take(request.address().counted(), clock.monotonicNanos());
        }
        if (wait > 0) {
            throw Problem.of(
                            ErrorCode.TOO_MANY_REQUESTS,
                            ("A user's reads can add at most %d MB per day to the audit log"
                                            + " (gateway.audit-reads). Unverified users are limited to an"
                                            + " eighth of that each, and share %d MB per IP address")
                                    .formatted(megabytes, megabytes))
                    .retryAfter(TokenBuckets.refusal(wait).retryAfterSeconds());
        }
        take(request, bytes);
    }

    private void take(Request request, long bytes) {
        String user = request.principal().user();
        if (users.isVerified(user)) {
            byUser.charge(user, bytes, clock.monotonicNanos());
        } else {
            byUser.charge(user, bytes * UNVERIFIED_WEIGHT, clock.monotonicNanos());
            unverifiedByAddress.charge(request.address().counted(), bytes, clock.monotonicNanos());
        }
    }

    /** Queries have no status, and are recorded each time. */
    private void remember(List<?> read, AuditEntry entry) {
        if (entry.outcome().status() != 0 && entry.parameters().length() <= MAX_RECENT_LENGTH) {
            recent.putLast(read, entry.timeMillis());
            if (recent.size() > MAX_RECENT) {
                recent.pollFirstEntry();
            }
        }
    }
}
