package dev.bourse.standalone.services;

import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.request.OpenRequests;
import dev.bourse.exchange.request.Provider;
import dev.bourse.exchange.request.RequestHost;
import dev.bourse.exchange.request.ServiceRequest;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Group;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the simulated payment service and the simulated identity service on one thread. */
public final class SimulatedServicesGroup implements Group {
    private static final String PAYMENTS = "payments";
    private static final String IDENTITY = "identity";

    private final Supplier<ExchangeConnection> connections;
    private volatile @Nullable RequestHost host;
    private volatile @Nullable Node node;

    /** @param connections opens a connection to the exchange that may send commands. Blocks */
    public SimulatedServicesGroup(Supplier<ExchangeConnection> connections) {
        this.connections = connections;
    }

    @Override
    public String name() {
        return "services";
    }

    @Override
    public void check(Settings settings) {
        ServiceOptions.from(settings, PAYMENTS);
        ServiceOptions.from(settings, IDENTITY);
        snapshots(settings);
    }

    @Override
    public Future<?> deploy(Node owner, Settings settings) {
        node = owner;
        Provider payments = new SimulatedService(ServiceOptions.from(settings, PAYMENTS), "refused by the bank");
        Provider identity = new SimulatedService(ServiceOptions.from(settings, IDENTITY), "identity not confirmed");
        RequestHost created = new RequestHost(
                connections,
                snapshots(settings),
                (request, waited) -> switch (request) {
                    case ServiceRequest.Payment payment -> payments.answer(payment, waited);
                    case ServiceRequest.IdentityCheck check -> identity.answer(check, waited);
                },
                owner.clock());
        host = created;
        created.measure(owner.telemetry());
        created.start();
        return Future.succeededFuture();
    }

    @Override
    public Optional<String> announcement() {
        return host == null
                ? Optional.empty()
                : Optional.of("Simulated services pay transfers (--payments.answer) and check identities");
    }

    @Override
    public Future<?> stop() {
        RequestHost running = host;
        Node owner = node;
        host = null;
        return running == null || owner == null
                ? Future.succeededFuture()
                : owner.vertx().executeBlocking(() -> {
                    running.close();
                    return true;
                });
    }

    private static ModelSnapshots snapshots(Settings settings) {
        return new ModelSnapshots(
                "services",
                OpenRequests.LAYOUT,
                SnapshotOptions.from(
                        settings,
                        "services",
                        settings.path("services.snapshot-folder", Path.of("data", "services", "snapshots"))));
    }
}
