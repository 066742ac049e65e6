package dev.bourse.standalone.services;

import dev.bourse.admin.GatewayEndpoint;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.HttpListener;
import dev.bourse.platform.http.HttpOptions;
import dev.bourse.platform.launch.Group;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs the simulated bank and the simulated identity service on a free port of this machine. It starts before the
 * gateway, which finds them in its settings. A service for which the user has set a key is not simulated.
 */
public final class SimulatedServicesGroup implements Group {
    private static final List<String> SERVICES = List.of("payments", "identity");
    private static final int MAX_BODY_BYTES = 1 << 16;

    private final Supplier<Optional<GatewayEndpoint>> gateway;
    private volatile Supplier<Future<?>> undeploy = Future::succeededFuture;
    private volatile boolean pays;

    /** @param gateway where the answers go, empty while it starts */
    public SimulatedServicesGroup(Supplier<Optional<GatewayEndpoint>> gateway) {
        this.gateway = gateway;
    }

    @Override
    public String name() {
        return "services";
    }

    @Override
    public void check(Settings settings) {
        SERVICES.forEach(service -> SimulationOptions.from(settings, service));
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        Vertx vertx = node.vertx();
        Map<String, SimulatedService> services = new HashMap<>();
        for (String name : SERVICES) {
            SimulationOptions options = SimulationOptions.from(settings, name);
            if (options.answer() != SimulationOptions.Answer.NONE
                    && settings.secret(name + ".key").isEmpty()) {
                services.put(name, new SimulatedService(vertx, node.clock(), options, gateway));
            }
        }
        pays = services.containsKey(SERVICES.getFirst());
        return services.isEmpty()
                ? Future.succeededFuture()
                : vertx.deployVerticle(context -> listen(vertx, services, settings))
                        .onSuccess(id -> undeploy = () -> vertx.undeploy(id));
    }

    private static Future<?> listen(Vertx vertx, Map<String, SimulatedService> services, Settings settings) {
        Router router = Router.router(vertx);
        router.route().handler(BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES));
        services.forEach((name, service) -> router.post("/" + name).handler(service::receive));
        return new HttpListener(
                        vertx,
                        "services",
                        HttpListener.bounded(new HostPort("127.0.0.1", 0)),
                        HttpOptions.from(settings))
                .start(router)
                .onSuccess(server -> services.forEach((name, service) ->
                        service.connect(settings, name, "http://127.0.0.1:" + server.actualPort() + "/" + name)));
    }

    @Override
    public Optional<String> announcement() {
        return pays
                ? Optional.of("Simulated services handle payments (--payments.answer) and identity checks")
                : Optional.empty();
    }

    @Override
    public Future<?> stop() {
        return undeploy.get();
    }
}
