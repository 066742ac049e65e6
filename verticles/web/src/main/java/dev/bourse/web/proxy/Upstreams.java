package dev.bourse.web.proxy;

import dev.bourse.market.simulation.Simulation;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.launch.StartStep;
import java.util.Map;
import java.util.Optional;

/** The addresses of the groups that answer API calls. Called for each request, on the server's thread. */
@FunctionalInterface
public interface Upstreams {
    /** No groups. */
    Upstreams NONE = upstream -> Optional.empty();

    /** The address of a group, empty if the group does not exist or has not started yet. */
    Optional<Origin> origin(Upstream upstream);

    /** Whether the group exists, started or not. */
    default boolean has(Upstream upstream) {
        return origin(upstream).isPresent();
    }

    /** The sessions of a gateway in this process. */
    default Optional<SessionSource> sessions() {
        return Optional.empty();
    }

    /** A text that all users of the page must see, such as the time of a restored exchange. */
    default Optional<String> notice() {
        return Optional.empty();
    }

    /** The current startup step, while the market of this process is being set up. */
    default Optional<StartStep> starting() {
        return Optional.empty();
    }

    /** The simulation, if the analysed market is a simulated one. */
    default Optional<Simulation> simulation() {
        return Optional.empty();
    }

    /** Present if the market is that of a sandbox. */
    default Optional<SandboxRun> sandbox() {
        return Optional.empty();
    }

    /** These groups, but with the given addresses for some of them. */
    default Upstreams except(Map<Upstream, Origin> named) {
        Upstreams others = this;
        return new Upstreams() {
            @Override
            public Optional<Origin> origin(Upstream upstream) {
                return Optional.ofNullable(named.get(upstream)).or(() -> others.origin(upstream));
            }

            @Override
            public boolean has(Upstream upstream) {
                return named.containsKey(upstream) || others.has(upstream);
            }

            @Override
            public Optional<SessionSource> sessions() {
                return named.containsKey(Upstream.GATEWAY) ? Optional.empty() : others.sessions();
            }

            @Override
            public Optional<String> notice() {
                return others.notice();
            }

            @Override
            public Optional<StartStep> starting() {
                return others.starting();
            }

            @Override
            public Optional<Simulation> simulation() {
                return others.simulation();
            }

            @Override
            public Optional<SandboxRun> sandbox() {
                return others.sandbox();
            }
        };
    }
}
