package dev.bourse.admin.call;

import static dev.bourse.platform.api.ApiDocument.unlessEmpty;
import static dev.bourse.platform.api.ApiDocument.unlessZero;

import dev.bourse.admin.access.CallPriority;
import dev.bourse.admin.access.Principal;
import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.audit.AuditEntry.Outcome;
import dev.bourse.admin.audit.AuditQuery;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Scope;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.ReadLog;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Parameters;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records calls in the audit log: all calls of services, those of operators except monitoring, changes by members of
 * firms except orders, and calls of any user that concern credentials or withdrawals. An operator's call is on disk
 * before it is executed, and is rejected if it cannot be recorded. Runs on the gateway's context.
 */
public final class Audit {
    private static final Pattern SECRET = Pattern.compile("(?i)password|secret|token|signature|content|^code$|^url$");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
    private static final int MAX_NAME_LENGTH = 64;
    private static final int MAX_REMEMBERED = 100_000;
    private static final int BYTES_OF_TOKEN = 1_024;
    /** Public calls with these statuses are not recorded, because nothing was executed. Rate limits count them. */
    private static final Set<Integer> NOT_EXECUTED = Set.of(400, 413, 429, 503);

    /** These errors are not recorded, because an anonymous caller can cause any number of them. */
    private static final Set<String> CLOSED = Set.of(
            ErrorCode.REGISTRATION_CLOSED.wireName(),
            ErrorCode.DEMO_CLOSED.wireName(),
            ErrorCode.NOT_AUTHENTICATED.wireName());

    /** Calls that are executed while the log cannot be written. They are recorded afterwards. */
    private static final Set<Call> URGENT = EnumSet.of(
            Call.LOG_OUT,
            Call.KILL_SWITCH,
            Call.FREEZE_WITHDRAWALS,
            Call.FREEZE_MARKET_WITHDRAWALS,
            Call.HALT_MARKET,
            Call.CHANGE_PHASE,
            Call.CANCEL_ACCOUNT_ORDER,
            Call.CANCEL_INSTRUMENT);

    private static final List<String> READS = Stream.concat(
                    Stream.of(Call.values())
                            .filter(call -> call.scope() == Scope.READ)
                            .map(Call::operation),
                    ReadLog.CALLS.stream())
            .toList();
    /** Calls that concern only the look of the caller's own page. */
    private static final Set<Call> PERSONAL = EnumSet.of(
            Call.PREFERENCES, Call.PREFERENCE, Call.SAVE_PREFERENCE, Call.MERGE_PREFERENCE, Call.DELETE_PREFERENCE);

    /** Not recorded, because a page repeats them and they concern only the caller. Webhook calls are recorded. */
    private static final Set<Call> OF_ALERTS =
            EnumSet.of(Call.ALERTS, Call.SET_ALERT, Call.DELETE_ALERT, Call.MARK_FIRINGS_SEEN);
    /** A console repeats these calls each second. They read no data of users. */
    private static final Set<Call> MONITORING = EnumSet.of(
            Call.OVERVIEW,
            Call.GLOBAL_BOOK,
            Call.SYSTEM,
            Call.QUEUES,
            Call.LATENCY,
            Call.BURSTS,
            Call.BREACHES,
            Call.BREACH,
            Call.KILLS);

    /** Calls that are recorded if a member of a firm makes them. */
    private static final Set<Call> OF_FIRMS = EnumSet.of(
            Call.OPEN_FIRM_ACCOUNTS,
            Call.CLOSE_ACCOUNT,
            Call.SET_ACCOUNT_LIMITS,
            Call.KILL_SWITCH,
            Call.ALLOCATE,
            Call.END_GIVE_UP,
            Call.REQUEST_DEPOSIT,
            Call.CANCEL_TRANSFER);

    private final AuditLog log;
    private final ChangedValues values;
    private final Users users;
    private final Clock clock;
    /**
     * Limits the entries per user, because the log keeps them for years. An entry costs one token, plus one for each
     * kilobyte of its parameters.
     */
    private final TokenBuckets<String> ofVerified = new TokenBuckets<>(10, 2_000, MAX_REMEMBERED);

    private final TokenBuckets<String> ofUnverified = new TokenBuckets<>(0.01, 100, MAX_REMEMBERED);

    /** One for each session, so that an attacker with a stolen session cannot stop the owner from locking them out. */
    private final TokenBuckets<String> reserves = new TokenBuckets<>(0.01, 25, MAX_REMEMBERED);

    public Audit(AuditLog log, Users users, ExchangeView exchange, Clock clock) {
        this.log = log;
        values = new ChangedValues(users, exchange);
        this.clock = clock;
        this.users = users;
    }

    /** Rejects a logon of another protocol if the user has caused too many entries. */
    public void admitLogon(Principal principal) {
        admit(principal, "logon", 0);
    }

    /** @param lane entries of one lane do not use up the share of another one */
    private void admit(Principal principal, String lane, int bytes) {
        if (principal.role() != Role.OPERATOR && !principal.role().isService()) {
            TokenBuckets<String> rates = users.isVerified(principal.user()) ? ofVerified : ofUnverified;
            // A stolen key must not keep its owner from revoking it.
            String caller = principal.credential().startsWith("key:") ? " keys " : " sessions ";
            String key = principal.user() + caller + lane;
            rates.admit(key, clock.monotonicNanos());
            rates.charge(key, bytes / BYTES_OF_TOKEN, clock.monotonicNanos());
        }
    }

    private boolean takeReserve(Principal principal, AuditEntry entry) {
        return users.isVerified(principal.user())
                && entry.parameters().length() < BYTES_OF_TOKEN
                && reserves.take(principal.credential(), clock.monotonicNanos()) == 0;
    }

    /** Records that a client of another protocol has begun a session. */
    public void recordLogon(Principal principal, Address from, String call, String session) {
        AuditEntry.Caller caller = new AuditEntry.Caller(
                principal.user(), principal.role().wireName(), principal.credential(), from.toString());
        log.addEventually(new AuditEntry(
                0,
                clock.millis(),
                caller,
                call,
                new JsonObject().put("session", session).encode(),
                new Outcome(200, "", "", "")));
    }

    /** Records that another protocol has rejected a request, if such a request belongs in the log. Always fails. */
    public Future<Reply> recordRejection(Call call, Request request, Problem problem) {
        return record(call, request, () -> Future.failedFuture(problem));
    }

    /** Executes a call, and records it if it belongs in the log. */
    Future<Reply> record(Call call, Request request, Supplier<Future<Reply>> answer) {
        Principal principal = request.principal();
        if (PERSONAL.contains(call)
                || OF_ALERTS.contains(call)
                || call == Call.RECORD_READ
                || !isRecorded(call, principal)) {
            return answer.get();
        }
        AuditEntry entry = entry(call, request);
        if (principal.role() == Role.PUBLIC) {
            return recordAfterwards(entry, call, request, answer);
        }
        try {
            admit(
                    principal,
                    URGENT.contains(call) ? "urgent" : "",
                    entry.parameters().length());
        } catch (Problem tooMany) {
            if (!CallPriority.isProtective(call) || !takeReserve(principal, entry)) {
                return Future.failedFuture(tooMany);
            }
        }
        return log.add(entry).transform(added -> {
            if (added.succeeded()) {
                return execute(call, request, answer, outcome -> {
                    log.end(entry.numbered(added.result()).ended(outcome));
                    return Future.succeededFuture();
                });
            }
            return call.scope() == Scope.READ || URGENT.contains(call)
                    ? recordAfterwards(entry, call, request, answer)
                    : Future.failedFuture(added.cause());
        });
    }

    private Future<Reply> recordAfterwards(
            AuditEntry entry, Call call, Request request, Supplier<Future<Reply>> answer) {
        boolean open = request.principal().role() == Role.PUBLIC;
        return execute(
                call,
                request,
                answer,
                outcome -> open && (NOT_EXECUTED.contains(outcome.status()) || CLOSED.contains(outcome.code()))
                        ? Future.succeededFuture()
                        : log.addEventually(entry.ended(outcome)));
    }

    /** Completes with the answer after its outcome was recorded. */
    private Future<Reply> execute(
            Call call, Request request, Supplier<Future<Reply>> answer, Function<Outcome, Future<Void>> recorded) {
        Optional<JsonObject> before = values.of(call, request);
        return answer.get().transform(result -> {
            Reply reply = result.result();
            Future<Reply> same =
                    result.succeeded() ? Future.succeededFuture(reply) : Future.failedFuture(result.cause());
            Outcome outcome =
                    reply == null ? failure(result.cause()) : success(reply, before, values.of(call, request));
            return recorded.apply(outcome).compose(done -> same);
        });
    }

    /** Answers queries of the log. */
    Future<Reply> read(Request request) {
        return readSince(request.parameters(), request.parameters().startTime().wholeOr(0) / 1_000);
    }

    /** Answers a query of the entries from a time on. */
    public Future<Reply> readSince(Parameters parameters, long startMillis) {
        AuditQuery query = new AuditQuery(
                startMillis,
                parameters.endTime().wholeOr(Long.MAX_VALUE) / 1_000,
                parameters.user().textOr(""),
                parameters.call().textOr(""),
                parameters.show().textOr("all").equals("changes") ? READS : List.of(),
                new AuditQuery.Paging(
                        parameters.order().textOr("oldest").equals("newest"),
                        parameters.after().wholeOr(0),
                        Pages.limit(parameters)));
        return log.read(query).map(page -> {
            List<Api.AuditEntry> entries = new ArrayList<>();
            page.entries().forEach(entry -> entries.add(document(entry)));
            Api.Audit body = new Api.Audit().entries(entries);
            return Reply.ok(page.next() > 0 ? body.next(String.valueOf(page.next())) : body);
        });
    }

    /** Checks whether the log is as it was written. */
    Future<Reply> check(Request request) {
        return log.check(request.parameters().after().wholeOr(0)).map(check -> {
            Api.AuditCheck body = new Api.AuditCheck()
                    .intact(check.fault().isEmpty())
                    .last(check.last())
                    .hash(check.hash());
            if (!check.fault().isEmpty()) {
                body.broken(check.last() + 1).fault(check.fault());
            }
            return Reply.ok(check.next() > 0 ? body.next(String.valueOf(check.next())) : body);
        });
    }

    private boolean isRecorded(Call call, Principal principal) {
        // Refreshing a session is not recorded, because it adds no information.
        return (call.scope() == Scope.CREDENTIALS && call != Call.REFRESH)
                || principal.role().isService()
                || call == Call.FREEZE_WITHDRAWALS
                || call == Call.WITHDRAW
                || (OF_FIRMS.contains(call) && values.isMember(principal.user()))
                || (principal.role() == Role.OPERATOR && !call.allows(Role.PUBLIC) && !MONITORING.contains(call));
    }

    private AuditEntry entry(Call call, Request request) {
        JsonObject parameters = new JsonObject();
        add(parameters, request.parameters().asMap());
        add(parameters, request.body().asMap());
        Principal principal = request.principal();
        Object named = new Body.Credentials(request.body()).user().orNull();
        String user = principal.user().isEmpty() && named instanceof String name ? name : principal.user();
        return new AuditEntry(
                0,
                clock.millis(),
                new AuditEntry.Caller(
                        CONTROL.matcher(user.substring(0, Math.min(MAX_NAME_LENGTH, user.length())))
                                .replaceAll("?"),
                        principal.role().wireName(),
                        principal.credential(),
                        request.address().toString()),
                call.operation(),
                parameters.encode(),
                Outcome.UNKNOWN);
    }

    /** The fields as the log shows them. */
    public static JsonObject withoutSecrets(Map<String, ? extends @Nullable Object> fields) {
        JsonObject shown = new JsonObject();
        add(shown, fields);
        return shown;
    }

    private static void add(JsonObject to, Map<String, ? extends @Nullable Object> fields) {
        fields.forEach((name, value) -> to.put(name, SECRET.matcher(name).find() ? "not recorded" : shown(value)));
    }

    private static @Nullable Object shown(@Nullable Object value) {
        return switch (value) {
            case Map<?, ?> object -> {
                JsonObject shown = new JsonObject();
                object.forEach((name, field) -> add(shown, Map.of(String.valueOf(name), field == null ? "" : field)));
                yield shown;
            }
            case List<?> list -> {
                JsonArray shown = new JsonArray();
                list.forEach(item -> shown.add(shown(item)));
                yield shown;
            }
            case Boolean flag -> flag;
            case null -> null;
            default -> String.valueOf(value);
        };
    }

    private static Outcome success(Reply reply, Optional<JsonObject> before, Optional<JsonObject> after) {
        Object replied = reply.body().getValue("before");
        return replied instanceof JsonObject old && reply.body().getValue("after") instanceof JsonObject changed
                ? new Outcome(reply.status(), "", old.encode(), changed.encode())
                : new Outcome(
                        reply.status(),
                        "",
                        before.map(JsonObject::encode).orElse(""),
                        after.map(JsonObject::encode).orElse(""));
    }

    private static Outcome failure(Throwable fault) {
        return fault instanceof Problem problem
                ? new Outcome(problem.code().status(), problem.code().wireName(), "", "")
                : new Outcome(500, "internal", "", "");
    }

    private static Api.AuditEntry document(AuditEntry entry) {
        return new Api.AuditEntry()
                .number(entry.number())
                .time(entry.timeMillis() * 1_000)
                .user(entry.caller().user())
                .role(entry.caller().role())
                .credential(entry.caller().credential())
                .address(entry.caller().address())
                .call(entry.call())
                .parameters(new JsonObject(entry.parameters()))
                .status(unlessZero(entry.outcome().status()))
                .oldValue(parse(entry.outcome().oldValue()))
                .newValue(parse(entry.outcome().newValue()))
                .code(unlessEmpty(entry.outcome().code()));
    }

    private static @Nullable JsonObject parse(String json) {
        return json.isEmpty() ? null : new JsonObject(json);
    }
}
