package dev.bourse.platform.http;

import dev.bourse.platform.http.limit.FairPool;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Routes HTTP requests to the operations of a contract, and writes the responses. Serves the contract itself at
 * {@code /openapi.json}.
 */
public final class ContractRouter {
    private static final String CALLS = "/v1/*";
    /** An empty segment or a dot segment. It can turn a path into that of another operation. */
    private static final Pattern AMBIGUOUS_PATH = Pattern.compile("(?i)//|.+/$|/(\\.|%2e){1,2}(/|$)");

    private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");

    private ContractRouter() {}

    /** Executes the operations of a contract. */
    @FunctionalInterface
    public interface Service {
        /**
         * Executes an operation. An error is a failed future or a thrown {@link Problem}.
         *
         * @param operation id of the operation in the contract
         */
        Future<Reply> answer(String operation, RoutingContext context);
    }

    /**
     * Wraps a service so that each call holds a place in the pool until it is answered.
     *
     * @param party returns the party to which a call is charged
     */
    public static Service sharing(FairPool pool, Function<RoutingContext, Party> party, Service service) {
        return (operation, context) ->
                PoolPermits.during(pool, party.apply(context), () -> service.answer(operation, context));
    }

    /** Creates a router for all operations of a contract. */
    public static Router create(Vertx vertx, Contract contract, Service service) {
        Router router = Router.router(vertx);
        router.route(CALLS).handler(ContractRouter::rejectAmbiguousPath);
        addTo(router, contract, service);
        // Added last, so that a contract that lists this path can apply its own roles and limits to it.
        router.get("/openapi.json").handler(Responses.constant(contract.document()));
        return router;
    }

    /** Adds only the operations, to a router that has other paths too. */
    public static void addTo(Router router, Contract contract, Service service) {
        // Fixed paths come first, because a path with parameters could match them, too.
        List<Contract.Operation> operations = contract.operations().stream()
                .sorted(Comparator.comparing(operation -> operation.path().contains("{")))
                .toList();
        Map<String, Set<String>> methods = new TreeMap<>();
        for (Contract.Operation operation : operations) {
            String path = routePath(operation);
            methods.computeIfAbsent(path, fresh -> new TreeSet<>()).add(operation.method());
            router.route(HttpMethod.valueOf(operation.method()), path)
                    .handler(context -> answer(context, operation.id(), service));
        }
        methods.forEach((path, allowed) ->
                router.route(path).handler(context -> rejectMethod(context, String.join(", ", allowed))));
    }

    /** Adds a handler for each operation, which gets the operation's ID. Add the operations themselves afterwards. */
    public static void before(Router router, Contract contract, BiConsumer<String, RoutingContext> handler) {
        for (Contract.Operation operation : contract.operations()) {
            router.route(HttpMethod.valueOf(operation.method()), routePath(operation))
                    .handler(context -> handler.accept(operation.id(), context));
        }
    }

    private static String routePath(Contract.Operation operation) {
        return PARAMETER.matcher(operation.path()).replaceAll(":$1");
    }

    private static void answer(RoutingContext context, String operation, Service service) {
        Future<Reply> reply;
        try {
            reply = service.answer(operation, context);
        } catch (RuntimeException refused) {
            reply = Future.failedFuture(refused);
        }
        reply.onComplete(result -> Responses.send(context, result), failure -> Responses.fail(context, failure));
    }

    private static void rejectAmbiguousPath(RoutingContext context) {
        if (AMBIGUOUS_PATH.matcher(context.request().path()).find()) {
            Responses.fail(
                    context, Problem.of(ErrorCode.UNKNOWN_PATH, "The path has an empty segment or a dot segment"));
        } else {
            context.next();
        }
    }

    private static void rejectMethod(RoutingContext context, String allowed) {
        context.response().putHeader(HttpHeaders.ALLOW, allowed);
        Responses.fail(context, Problem.of(ErrorCode.METHOD_NOT_ALLOWED).allowed(allowed));
    }
}
