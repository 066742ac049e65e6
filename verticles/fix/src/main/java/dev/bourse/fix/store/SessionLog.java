package dev.bourse.fix.store;

import dev.bourse.exchange.message.SessionCommands;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.SessionChangedDecoder;
import dev.bourse.exchange.protocol.SessionDataDecoder;
import dev.bourse.exchange.protocol.SessionResult;
import dev.bourse.exchange.session.Messages;
import dev.bourse.gateway.call.ExchangeService;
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

    /** The exchange has not granted a claim. */
    static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final SessionResult result;

        RefusedException(SessionResult result) {
            super("the exchange has answered " + result);
            this.result = result;
        }

        static boolean is(Throwable failure, SessionResult result) {
            return failure instanceof RefusedException refused && refused.result == result;
        }
    }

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
        return claim(user, name, 0, maxOfUser).map(claim -> claim);
    }

    Future<LogClaim> claim(String user, String name, int importedId, int maxOfUser) {
        byte[] command = SessionCommands.claim(nextId(), hash(user), hash(user + " " + name), importedId, maxOfUser);
        return exchange.submitAndApply(command).compose(answer -> {
            SessionChangedDecoder result = answer.lastOf(SessionChangedDecoder::new);
            return switch (result.result()) {
                case CLAIMED ->
                    Future.<byte[]>future(done -> read(result, new ByteArrayOutputStream(), done))
                            .map(kept -> new LogClaim(this, user, result, kept));
                case TOO_MANY -> Future.failedFuture(tooMany(maxOfUser));
                case FULL ->
                    Future.failedFuture(Problem.of(
                            ErrorCode.NOT_ALLOWED,
                            "The user's sessions have used up their memory in the exchange."
                                    + " Use an earlier SenderCompID(49)"));
                default -> Future.failedFuture(new RefusedException(result.result()));
            };
        });
    }

    static Problem tooMany(int maxOfUser) {
        return Problem.of(
                ErrorCode.NOT_ALLOWED, "A user can have " + maxOfUser + " sessions. Use an earlier SenderCompID(49)");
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
            throw new RefusedException(SessionResult.FENCED);
        }
        outputs.forEach(output -> kept.writeBytes(SessionCommands.bytesOf(output)));
    }

    /**
     * Whether the sessions of version 2 still have to be imported. If {@code done} is set, first marks the import as
     * finished.
     */
    Future<Boolean> isImportDue(boolean done) {
        return exchange.execute(SessionCommands.importSessions(nextId(), done))
                .map(answer -> !answer.allOf(SessionChangedDecoder::new).isEmpty());
    }

    /** Resends the writes that may have been lost. */
    public void passTime() {
        writers.values().forEach(LogClaim::passTime);
    }

    /** Completes when no scan uses the exchange. */
    Future<?> stop() {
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
            (later ? other : claim).lose("another connection has taken the session");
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
            LOG.error("cannot write the entry of a FIX session", fault);
            counts.failed().increment();
            claim.lose("its entry cannot be written");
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
