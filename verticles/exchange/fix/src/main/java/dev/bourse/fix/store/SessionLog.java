package dev.bourse.fix.store;

import dev.bourse.exchange.message.SessionCommands;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.SessionChangedDecoder;
import dev.bourse.exchange.protocol.SessionDataDecoder;
import dev.bourse.exchange.protocol.SessionResult;
import dev.bourse.exchange.protocol.Store;
import dev.bourse.exchange.session.Messages;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The journals of sessions in the log of the exchange. Runs on the gateway's context. */
public final class SessionLog {
    private static final Logger LOG = LoggerFactory.getLogger(SessionLog.class);
    private static final int PAGES_AT_ONCE = 8;
    private static final long RETRY_MILLIS = 5;

    final ExchangeService exchange;
    final Exchange commands;
    final MessageScans scans;
    final StoreCounts counts;
    final Clock clock;
    final Duration retention;

    private final Context context;
    private final Map<Integer, LogClaim> writers = new LinkedHashMap<>();
    private final Set<LogClaim> due = new LinkedHashSet<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionChangedDecoder changed = new SessionChangedDecoder();
    private boolean scheduled;

    /** @param retention how long messages can be sent again */
    public SessionLog(ExchangeLink link, Duration retention, Clock clock, Telemetry telemetry) {
        context = link.context();
        exchange = link.exchange();
        commands = link.commands();
        scans = new MessageScans(context, link.outputs());
        counts = new StoreCounts(telemetry);
        this.retention = retention;
        this.clock = clock;
        exchange.onOutputs((number, buffer, offset, length) -> onOutput(buffer, offset));
        exchange.onReplaced(
                () -> List.copyOf(writers.values()).forEach(claim -> claim.lose("the gateway has missed outputs")));
    }

    /** Claims a session, and creates it if it is new. No other process can add to its journal afterwards. */
    public Future<SessionClaim> claim(String user, String name, int maxOfUser) {

        byte[] command = SessionCommands.claim(nextId(), hash(user), hash(user + " " + name), 0, maxOfUser);
        return exchange.submitAndApply(command).compose(answer -> {
            SessionChangedDecoder result = answer.lastOf(SessionChangedDecoder::new);
            return switch (result.result()) {
                case CLAIMED ->
                    Future.<byte[]>future(done -> read(result, new ByteArrayOutputStream(), done))
                            .<SessionClaim>map(kept -> new LogClaim(this, user, result, kept));
                case IMPORT_DUE -> skipImport().compose(skipped -> claim(user, name, maxOfUser));
                case TOO_MANY -> Future.failedFuture(tooMany(maxOfUser));
                case FULL ->
                    Future.failedFuture(Problem.of(
                            ErrorCode.NOT_ALLOWED,
                            "The user's sessions have exhausted their memory quota in the exchange."
                                    + " Reuse an existing SenderCompID(49)"));
                default -> Future.failedFuture(rejected(result.result()));
            };
        });
    }

    private static Problem tooMany(int maxOfUser) {
        return Problem.of(
                ErrorCode.NOT_ALLOWED,
                "A user can have at most " + maxOfUser + " sessions. Reuse an existing SenderCompID(49)");
    }

    private void read(SessionChangedDecoder claimed, ByteArrayOutputStream kept, Promise<byte[]> done) {
        SessionCommands session = new SessionCommands(claimed.sessionId(), claimed.epoch());
        List<Future<CommittedAnswer>> pages = IntStream.iterate(
                        kept.size() / Long.BYTES, at -> at < claimed.kept(), at -> at + SessionCommands.PAGE_WORDS)
                .limit(PAGES_AT_ONCE)
                .mapToObj(at -> exchange.execute(session.read(nextId(), at)))
                .toList();
        if (pages.isEmpty()) {
            done.complete(kept.toByteArray());
            return;
        }
        Future.all(pages)
                .andThen(all -> {
                    if (all.succeeded()) {
                        pages.forEach(page -> copy(page.result(), kept));
                    }
                })
                .onFailure(done::fail)
                .onSuccess(copied -> read(claimed, kept, done));
    }

    private void copy(CommittedAnswer page, ByteArrayOutputStream kept) {
        assert page.complete() : "a page fits into an answer";
        List<SessionDataDecoder> outputs = page.allOf(SessionDataDecoder::new);
        if (outputs.isEmpty()) {
            throw rejected(SessionResult.FENCED);
        }
        outputs.forEach(output -> kept.writeBytes(SessionCommands.bytesOf(output)));
    }

    private static IllegalStateException rejected(SessionResult result) {
        return new IllegalStateException("the exchange responded with " + result);
    }

    /**
     * An exchange from release 0.2.0 rejects all claims until a FIX process has imported its sessions from PostgreSQL.
     * Only release 0.3.0 can do that, but there is nothing to import if the exchange never knew such a store.
     */
    private Future<?> skipImport() {
        byte[] withoutTables = exchange.commands().declareStore(Store.FIX, 0, 0, 0, /* replace= */ false);
        return exchange.submit(withoutTables).compose(answer -> {
            if (CommandOutcome.of(answer, 0).rejection().isEmpty()) {
                return exchange.execute(SessionCommands.importSessions(nextId(), /* done= */ true));
            }
            LOG.error(
                    "the FIX sessions of release 0.2.0 are still in PostgreSQL. Run a FIX process of release 0.3.0 with"
                            + " fix.database-url until it logs 'the FIX sessions are in the exchange now'");
            return Future.failedFuture(
                    Problem.of(ErrorCode.UPGRADE_INCOMPLETE, "The operator has not imported the FIX sessions yet"));
        });
    }

    /** Resends the writes that may have been lost. */
    public void passTime() {
        writers.values().forEach(LogClaim::passTime);
    }

    /** Completes when no scan uses the exchange. */
    public Future<?> stop() {
        due.clear();
        return scans.cancel(session -> true);
    }

    /**
     * Routes the session's results to this claim from now on. If there are two claims, the earlier one loses the
     * session.
     */
    void addWriter(int session, LogClaim claim) {
        LogClaim other = writers.get(session);
        boolean later = other == null || other.epoch < claim.epoch;
        if (later) {
            writers.put(session, claim);
        }
        if (other != null) {
            (later ? other : claim).lose("another connection has taken over the session");
        }
    }

    void removeWriter(int session, LogClaim claim) {
        writers.remove(session, claim);
        due.remove(claim);
    }

    /** Schedules a claim's write for after the current event, so that one entry contains all changes of that event. */
    void flushSoon(LogClaim claim) {
        due.add(claim);
        if (!scheduled) {
            scheduled = true;
            context.runOnContext(later -> flush());
        }
    }

    /** If the queue to the exchange is full, the sessions take turns. */
    private void flush() {
        while (!due.isEmpty()) {
            LogClaim claim = due.iterator().next();
            due.remove(claim);
            if (!flush(claim)) {
                due.add(claim);
                context.owner().setTimer(RETRY_MILLIS, later -> flush());
                return;
            }
        }
        scheduled = false;
    }

    /** A session whose entry cannot be written must not hold up the others. */
    private boolean flush(LogClaim claim) {
        try {
            return claim.flush();
        } catch (RuntimeException fault) {
            LOG.error("cannot persist a FIX session's state", fault);
            counts.failed().increment();
            claim.lose("its state cannot be persisted");
            return true;
        }
    }

    private void onOutput(DirectBuffer buffer, int offset) {
        if (Messages.templateId(buffer, offset) == SessionChangedDecoder.TEMPLATE_ID) {
            LogClaim claim = writers.get(
                    changed.wrapAndApplyHeader(buffer, offset, header).sessionId());
            if (claim != null) {
                claim.onResult(changed);
            }
        }
    }

    private long nextId() {
        return exchange.commands().nextCorrelationId();
    }

    /** Names are personal data, which the journal could never erase. */
    private static long hash(String name) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8)))
                    .getLong();
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
