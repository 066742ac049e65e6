package dev.bourse.admin.call;

import dev.bourse.admin.access.CallPriority;
import dev.bourse.admin.identity.Users;
import dev.bourse.platform.http.PoolPermits;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.FairPool;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import io.vertx.core.Future;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Gives each {@link Party} a share of the calls that are not answered yet. A rate limit cannot do that: while the
 * exchange or the database is slow, even a small rate fills their queues. Cancels have a pool of their own. Runs on the
 * gateway's context.
 */
public final class CallsInProgress {
    /** One party may use at most 1/PARTS of a pool. */
    public static final int PARTS = 8;

    private static final int MAX_OF_DATABASE = 512;

    private static final Set<Call> OF_DATABASE = EnumSet.of(
            Call.PREFERENCES,
            Call.PREFERENCE,
            Call.SAVE_PREFERENCE,
            Call.MERGE_PREFERENCE,
            Call.DELETE_PREFERENCE,
            Call.PLACE_PARENT_ORDER,
            Call.CHANGE_PARENT_ORDER,
            Call.PARENT_ORDER,
            Call.PARENT_ORDERS,
            Call.ROUTING_DECISIONS,
            Call.TRANSFERS,
            Call.DESTINATIONS,
            Call.ADD_DESTINATION,
            Call.REMOVE_DESTINATION,
            Call.OPEN_ACCOUNT,
            Call.SEND_DOCUMENT);

    private final Users users;
    private final FairPool calls;
    private final FairPool cancels;
    private final FairPool database =
            new FairPool("database requests", FairPool.Shares.inParts(MAX_OF_DATABASE, PARTS));
    private final int maxPlaces;

    /**
     * @param maxCommands calls of all parties, and as many cancels
     * @param maxBatch commands in one request
     */
    public CallsInProgress(Users users, int maxCommands, int maxBatch) {
        this.users = users;
        FairPool.Shares shares = FairPool.Shares.inParts(maxCommands, PARTS);
        maxPlaces = Math.min(shares.ofUser(), maxBatch);
        calls = new FairPool("requests and commands", shares);
        cancels = new FairPool("cancels", shares);
    }

    /** Executes a call if its party is within its quota. Each command of a batch counts separately. */
    public Future<Reply> execute(Call call, Request request, Supplier<Future<Reply>> answer) {
        if (CallPriority.limitsItself(call)) {
            return answer.get();
        }
        FairPool pool = CallPriority.cancels(call, request.body().asMap())
                ? cancels
                : OF_DATABASE.contains(call) ? database : calls;
        int commands = call == Call.ORDER_BATCH
                        && new Body.OrderBatch(request.body()).commands().orNull() instanceof List<?> batch
                ? batch.size()
                : 1;
        return execute(pool, request, commands, answer);
    }

    private <T> Future<T> execute(FairPool pool, Request request, int commands, Supplier<Future<T>> answer) {
        int places = Math.clamp(commands, 1, maxPlaces);
        try {
            return during(pool, users.party(request.principal(), request.address()), places, answer);
        } catch (Problem refused) {
            return Future.failedFuture(refused);
        }
    }

    private static <T> Future<T> during(FairPool pool, Party party, int places, Supplier<Future<T>> answer) {
        return PoolPermits.during(pool, party, places == 1 ? answer : () -> during(pool, party, places - 1, answer));
    }
}
