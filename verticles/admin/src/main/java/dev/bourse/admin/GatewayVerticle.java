package dev.bourse.admin;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Gives a gateway its context. The gateway's timers and listeners end when the verticle is undeployed. */
public final class GatewayVerticle extends VerticleBase {
    private final Function<GatewayVerticle, Future<?>> wiring;
    private final List<Supplier<Future<Void>>> stops = new ArrayList<>();

    private GatewayVerticle(Function<GatewayVerticle, Future<?>> wiring) {
        this.wiring = wiring;
    }

    /** @param wiring creates and starts the gateway, on the new context */
    public static <T> Future<T> deploy(Vertx vertx, Function<GatewayVerticle, Future<T>> wiring) {
        Promise<T> started = Promise.promise();
        return vertx.deployVerticle(
                        new GatewayVerticle(verticle -> wiring.apply(verticle).onComplete(started)))
                .compose(deployed -> started.future());
    }

    public Context context() {
        return context;
    }

    /** Adds a step that runs when the verticle stops, after the steps that were added before. */
    public void onStop(Supplier<Future<Void>> step) {
        stops.add(step);
    }

    @Override
    public Future<?> start() {
        return wiring.apply(this);
    }

    @Override
    public Future<?> stop() {
        Future<Void> stopped = Future.succeededFuture();
        for (Supplier<Future<Void>> step : stops) {
            stopped = stopped.compose(previous -> step.get());
        }
        return stopped;
    }

    /**
     * Undeploys the verticles first, because Vert.x closes its pool of connections before its verticles, which need the
     * pool for their last changes.
     */
    public static Future<Void> close(Vertx vertx) {
        // A plain promise, because a future of this Vert.x could not call its listeners after the close.
        return Future.future(closed -> Future.join(
                        vertx.deploymentIDs().stream().map(vertx::undeploy).toList())
                .onComplete(undeployed -> vertx.close().onComplete(closed)));
    }
}
