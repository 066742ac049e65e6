package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceOperation;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.binance.trading.OrderDirectory;
import dev.bourse.dialect.Caller;
import dev.bourse.dialect.DialectHttp;
import dev.bourse.dialect.DialectSocket;
import dev.bourse.dialect.market.MarketBroadcast;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.socket.SocketClients;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.Json;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The routes of the listener: REST, and the handshakes of both kinds of WebSocket. */
public final class BinanceRoutes {

    /** ccxt puts the number of its connection where the name of a stream would be. */
    private static final Pattern STREAMS = Pattern.compile("/(ws|stream)(?:/[0-9]*|/(.+))?");

    private final OperationReaders readers;
    private final RequestAdmission admission;
    private final MarketBroadcast broadcast;
    private final OrderDirectory directory;
    private final SocketClients<DialectSocket> sockets;
    private final StreamShares shares = new StreamShares();

    public BinanceRoutes(
            OperationReaders readers,
            MarketBroadcast broadcast,
            OrderDirectory directory,
            SocketClients<DialectSocket> sockets) {
        this.readers = readers;
        this.broadcast = broadcast;
        this.directory = directory;
        admission = readers.admission();
        this.sockets = sockets;
    }

    /** Creates the router, which answers every failure in Binance's form. */
    public Router router(Vertx vertx) {
        Router router = Router.router(vertx);
        router.route()
                .handler(this::route)
                .failureHandler(context -> fail(
                        context.response(),
                        context.failure() instanceof BinanceError error
                                ? error
                                : Responses.problem(context.failure(), context.statusCode())));
        return router;
    }

    private void route(RoutingContext context) {
        String path = context.request().path();
        Caller caller = admission.anonymous(context);
        Matcher streams = STREAMS.matcher(path);
        if (streams.matches()) {
            BinanceParameters parameters = handshake(context, caller, /* toApi= */ false);
            List<String> names = Stream.of(
                            Objects.requireNonNullElse(streams.group(2), ""), parameters.textOrEmpty("streams"))
                    // Stream names have no spaces, so a space is the decoded plus sign of a time zone.
                    .flatMap(list -> Stream.of(
                            BinanceParameters.unescape(list).replace(' ', '+').split("/", -1)))
                    .filter(name -> !name.isEmpty())
                    .toList();
            parameters.requireAllRead();
            broadcast.check(ListenKeys.marketStreams(names));
            readers.listenKeys().check(names);
            boolean combined = streams.group(1).equals("stream");
            sockets.accept(
                    context,
                    caller.machine(),
                    connection -> new StreamSocket(
                            connection,
                            admission.streamMessages(caller),
                            broadcast,
                            readers.listenKeys(),
                            shares,
                            caller.machine(),
                            combined,
                            names));
        } else if (path.equals("/ws-api/v3")) {
            BinanceParameters parameters = handshake(context, caller, /* toApi= */ true);
            boolean showsLimits = parameters.flag("returnRateLimits", true);
            parameters.requireAllRead();
            sockets.accept(
                    context,
                    caller.machine(),
                    connection -> new ApiSocket(connection, caller, readers, directory, showsLimits));
        } else {
            DialectHttp.readBody(context, body -> answer(context, caller, body));
        }
    }

    private BinanceParameters handshake(RoutingContext context, Caller caller, boolean toApi) {
        admission.admitConnection(caller, toApi);
        BinanceParameters parameters = BinanceParameters.ofForms(query(context), "");
        BinanceParameters.requireMillis(parameters.text("timeUnit", "MILLISECOND"));
        return parameters;
    }

    private void answer(RoutingContext context, Caller caller, Buffer body) {
        RequestAdmission.Attempt attempt = admission.begin(caller, /* overRest= */ true);
        Future<?> answer = attempt.run(() -> parse(context, body), readers::read);
        if (attempt.isSigned()) {
            ConnectionGuard.of(context).usedBy(attempt.party());
        }
        answer.map(Json::encode).onComplete(result -> {
            HttpServerResponse response = context.response();
            attempt.putUsedLimits(response.headers());
            if (result.succeeded()) {
                attempt.answered(result.result().length());
                DialectHttp.end(response, result.result());
            } else {
                fail(response, result.cause());
            }
        });
    }

    private static RequestAdmission.Received parse(RoutingContext context, Buffer body) {
        HttpServerRequest request = context.request();
        BinanceOperation operation = BinanceOperation.ofRoute(request.method() + " " + request.path());
        DialectHttp.requireShort(body);
        if (request.headers().contains("X-MBX-SBE")) {
            throw BinanceError.of(-1155, "SBE is not enabled.").lacking("SBE");
        }
        BinanceParameters.requireMillis(request.getHeader("X-MBX-TIME-UNIT"));
        String form = body.toString();
        return new RequestAdmission.Received(
                operation,
                BinanceParameters.ofForms(query(context), form),
                Objects.requireNonNullElse(request.getHeader("X-MBX-APIKEY"), ""),
                RequestSignature.payload(query(context), form),
                Optional.empty());
    }

    private static String query(RoutingContext context) {
        return Objects.requireNonNullElse(context.request().query(), "");
    }

    private static void fail(HttpServerResponse response, Throwable failure) {
        BinanceError error = BinanceError.from(failure);
        if (error.retryAfterSeconds() > 0) {
            response.putHeader("Retry-After", String.valueOf(error.retryAfterSeconds()));
        }
        DialectHttp.end(response.setStatusCode(error.status()), error.body().encode());
    }
}
