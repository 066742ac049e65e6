package dev.bourse.bench.cluster;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.bridge.PermittedOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.sockjs.SockJSBridgeOptions;
import io.vertx.ext.web.handler.sockjs.SockJSHandler;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/**
 * Vert.x's own event bus bridge on one event loop, without Bourse. It publishes the same 310 bytes to all browsers ten
 * times a second. The message has a single row, which carries the time of publication.
 */
public final class BareBridge {
    static final String ADDRESS = "prices";

    private static final String FILLER = "x".repeat(238);

    private BareBridge() {}

    /** Prints its port, and begins to publish after any input. */
    public static void main(String[] arguments) throws IOException {
        // The bridge logs an error for each connection that ends.
        ((Logger) LoggerFactory.getLogger("io.vertx.ext.web.handler.sockjs")).setLevel(Level.OFF);
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        SockJSBridgeOptions options = new SockJSBridgeOptions()
                .addOutboundPermitted(new PermittedOptions().setAddress(ADDRESS))
                .setPingTimeout(Duration.ofDays(1).toMillis());
        Router router = Router.router(vertx);
        router.route("/eventbus/*").subRouter(SockJSHandler.create(vertx).bridge(options));
        int port = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        System.out.println("port " + port);
        if (System.in.read() >= 0) {
            vertx.setPeriodic(100, due -> {
                JsonArray row = JsonArray.of(1, Clock.SYSTEM.millis(), FILLER);
                vertx.eventBus().publish(ADDRESS, JsonObject.of("rows", JsonArray.of(row)));
            });
        }
    }
}
