package dev.bourse.bench.gateway;

import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractRouter;
import dev.bourse.platform.http.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.concurrent.Executor;

/**
 * The HTTP server, router and body handler of the gateway, with a handler that always gives the same answer. This is
 * the minimum cost of a gateway with these libraries.
 */
final class NullServer {
    private static final int MAX_BODY = 16_384;
    private static final JsonObject BODY = new JsonObject(
            "{\"id\":\"1\",\"clientOrderId\":\"1\",\"symbol\":\"S0\",\"side\":\"buy\",\"orderType\":\"limit\","
                    + "\"timeInForce\":\"gtc\",\"status\":\"open\",\"price\":\"100.00\",\"quantity\":\"1\","
                    + "\"remainingQuantity\":\"1\",\"executions\":[],\"sequence\":1,\"time\":1700000000000000}");

    private NullServer() {}

    /** Starts a server on a free port of the loopback address. */
    static Future<Integer> start(Vertx vertx, Executor journal) {
        Router router = Router.router(vertx);
        router.route().handler(BodyHandler.create(false).setBodyLimit(MAX_BODY));
        return Contract.read(vertx, GatewayApi.GROUP)
                .compose(contract -> {
                    router.route()
                            .subRouter(ContractRouter.create(
                                    vertx,
                                    contract,
                                    (operation, context) -> Future.future(
                                            reply -> journal.execute(() -> reply.complete(Reply.created(BODY))))));
                    return vertx.createHttpServer(
                                    new HttpServerOptions().setHost("127.0.0.1").setTcpNoDelay(true))
                            .webSocketHandler(socket -> socket(socket, journal))
                            .requestHandler(router)
                            .listen(0);
                })
                .map(HttpServer::actualPort);
    }

    private static void socket(ServerWebSocket socket, Executor journal) {
        socket.textMessageHandler(text -> journal.execute(() -> socket.writeTextMessage(new JsonObject()
                .put("type", "answer")
                .put("id", new JsonObject(text).getString("id"))
                .put("status", 201)
                .put("body", BODY)
                .encode())));
    }
}
