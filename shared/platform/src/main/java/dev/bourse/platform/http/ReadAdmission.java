package dev.bourse.platform.http;

import dev.bourse.platform.access.AccessToken;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.FairPool;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The checks for each call to reporting and to the history: authentication, the rates of its user and its address,
 * their shares of the server, and the audit log. Runs on the server's event loop.
 */
public final class ReadAdmission {
    /** The unverified users of an address share a rate limit that is this many times that of one user. */
    private static final int USERS_OF_ADDRESS = 4;

    private static final int MAX_REMEMBERED = 100_000;
    /** Time in which a client must read its answer. */
    private static final long READ_MILLIS = 60_000;

    private final SessionReader sessions;
    private final ReadLog log;
    private final Clock clock;
    private final TokenBuckets<String> byUser;
    private final TokenBuckets<Address> byAddress;
    private final FairPool unfinished;

    /** Reads {@code GROUP.max-requests}, the calls per second of a user. */
    public static int maxRequests(Settings settings, String group) {
        return settings.integer(group + ".max-requests", 100, 1, 1_000_000);
    }

    /** @param unfinished a pool without a queue, in which a call stays until the client has read its answer */
    public ReadAdmission(int requests, SessionReader sessions, ReadLog log, Clock clock, FairPool unfinished) {
        this.sessions = sessions;
        this.log = log;
        this.clock = clock;
        this.unfinished = unfinished;
        int ofAddress = USERS_OF_ADDRESS * requests;
        byUser = new TokenBuckets<>(requests, 2.0 * requests, MAX_REMEMBERED);
        byAddress = new TokenBuckets<>(ofAddress, 2.0 * ofAddress, MAX_REMEMBERED);
    }

    /** The caller's token. Throws a {@link Problem} without a valid one. */
    public AccessToken authenticate(@Nullable String authorization) {
        return BearerTokens.require(sessions, authorization, clock.millis());
    }

    /**
     * Answers the operations of a contract. No data leaves before the call is in the audit log. A report is recorded
     * with its status. A POST carries the user's own SQL, so it is recorded before it runs.
     *
     * @param work the pool in which an operation runs
     */
    public ContractRouter.Service guard(
            Contract contract, Function<String, FairPool> work, ContractRouter.Service service) {
        return (operation, context) -> {
            String authorization = context.request().getHeader(HttpHeaders.AUTHORIZATION);
            AccessToken caller = authenticate(authorization);
            String user = caller.user();
            Address address = ConnectionGuard.of(context).client();
            // The user's limit comes first, so that refused calls do not use up the limit of the address.
            byUser.admit(user, clock.monotonicNanos(), left -> RateLimitHeaders.report(left, context.response()));
            if (caller.verified()) {
                ConnectionGuard.usedBy(context, Party.of(user));
            } else {
                byAddress.admit(address.counted(), clock.monotonicNanos());
            }
            ApiRequest request = ApiRequest.of(context);
            contract.check(operation, request.parameters(), request.body());
            Api.ReportedRead read = new Api.ReportedRead().call(operation).parameters(parameters(request));

            if (operation.equals("queryHistory") && AccessPolicy.restrictsExport(context)) {
                read.export(true);
            }
            FairPool.Place place =
                    caller.verified() ? unfinished.takeVerified(address, user) : unfinished.take(address, user);
            Supplier<Future<Reply>> answer = () ->
                    inTurn(work.apply(operation), address, user, context, () -> service.answer(operation, context));
            Future<Reply> reply = context.request().method().equals(HttpMethod.POST)
                    ? attempt(() -> log.record(authorization, address, read)).compose(recorded -> answer.get())
                    : attempt(answer)
                            .transform(result -> log.record(authorization, address, ended(read, result.cause()))
                                    .compose(recorded -> result.succeeded()
                                            ? Future.succeededFuture(result.result())
                                            : Future.failedFuture(result.cause())));
            return reply.andThen(ready -> keepUntilRead(place, context));
        };
    }

    private static JsonObject parameters(ApiRequest request) {
        JsonObject all = new JsonObject();
        Map<String, @Nullable Object> body = request.body();
        (body == null ? request.parameters() : body).forEach((name, value) -> all.put(name, String.valueOf(value)));
        return all;
    }

    private static Api.ReportedRead ended(Api.ReportedRead read, @Nullable Throwable failure) {
        ErrorCode code = failure instanceof Problem problem ? problem.code() : ErrorCode.INTERNAL;
        return failure == null ? read.status(200) : read.status(code.status()).code(code.wireName());
    }

    /**
     * Running work keeps its permit until it ends, even if its client has disconnected. Work that has not started is
     * dropped.
     */
    private static Future<Reply> inTurn(
            FairPool pool, Address address, String user, RoutingContext context, Supplier<Future<Reply>> work) {
        Promise<FairPool.Place> turn = Promise.promise();
        pool.enter(address, user, turn::complete);
        return turn.future()
                .compose(place -> (context.response().closed()
                                ? Future.<Reply>failedFuture(
                                        Problem.of(ErrorCode.UNAVAILABLE, "The client disconnected"))
                                : attempt(work))
                        .andThen(ended -> place.close()));
    }

    private static <T> Future<T> attempt(Supplier<Future<T>> work) {
        return Future.succeededFuture().compose(now -> work.get());
    }

    /** Holds the place until the client has read the answer, because the answer takes memory until then. */
    private static void keepUntilRead(FairPool.Place place, RoutingContext context) {
        if (context.response().closed()) {
            place.close();
            return;
        }
        long timer = context.vertx().setTimer(READ_MILLIS, due -> {
            ConnectionGuard.of(context).abort();
            place.close();
        });
        Responses.afterWriting(context, () -> {
            context.vertx().cancelTimer(timer);
            place.close();
        });
    }
}
