package dev.bourse.dialect;

import dev.bourse.admin.AdminOptions;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Group;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds to the gateway of this process the dialects that its settings enable. */
public final class DialectGroup implements Group {
    private static final Logger LOG = LoggerFactory.getLogger(DialectGroup.class);

    private final GatewayGroup gateway;
    private final boolean ownGateway;
    private final List<DialectServer> servers = new CopyOnWriteArrayList<>();

    private DialectGroup(GatewayGroup gateway, boolean ownGateway) {
        this.gateway = gateway;
        this.ownGateway = ownGateway;
    }

    /** For a gateway that is deployed before this group and stopped after it. */
    public static Group after(GatewayGroup gateway) {
        return new DialectGroup(gateway, false);
    }

    /** Takes the place of a gateway, which it starts and stops. */
    public static Group including(GatewayGroup gateway) {
        return new DialectGroup(gateway, true);
    }

    @Override
    public String name() {
        return ownGateway ? gateway.name() : "dialects";
    }

    @Override
    public void check(Settings settings) {
        if (ownGateway) {
            gateway.check(settings);
        }
        Dialects.ALL.forEach(dialect -> api(dialect, settings));
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        Future<?> ready = ownGateway ? gateway.deploy(node, settings) : Future.succeededFuture();
        Map<String, Dialect.Api> apis = new TreeMap<>();
        Dialects.ALL.forEach(dialect -> apis.put(dialect.name(), api(dialect, settings)));
        apis.values().removeIf(api -> !api.enabled());
        return apis.isEmpty() ? ready : ready.compose(before -> open(node, apis, VenueFacts.of(settings)));
    }

    @Override
    public Optional<String> announcement() {
        return ownGateway ? gateway.announcement() : Optional.empty();
    }

    @Override
    public Future<?> stop() {
        Future<?> closed = Future.join(servers.stream().map(DialectServer::stop).toList());
        servers.clear();
        return ownGateway ? closed.transform(ended -> gateway.stop().mapEmpty()) : closed;
    }

    private static Dialect.Api api(Dialect dialect, Settings settings) {
        Dialect.Api api = dialect.api(settings);
        if (api.enabled()) {
            AdminOptions.requireTls(
                    settings, dialect.name() + ".host", api.address().host());
        }
        return api;
    }

    private Future<?> open(Node node, Map<String, Dialect.Api> apis, VenueFacts facts) {
        DialectServer server = DialectServer.start(apis, gateway.services(), node.clock(), facts, node.telemetry());
        servers.add(server);
        List<Future<?>> opened = new ArrayList<>(List.of(node.news().follow(server.news()::changed)));
        apis.forEach((name, api) -> opened.add(server.port(name)
                .onSuccess(port -> LOG.info(
                        "listening for {} clients at {}", name, api.address().withPort(port)))));
        return Future.all(opened);
    }
}
