package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.CapacitiesSetDecoder;
import dev.bourse.exchange.risk.Capacities;

/** The {@link Capacities} of the exchange at one time. */
public record CapacityLimits(
        int orders,
        int ordersPerSide,
        int ordersPerAccount,
        int accounts,
        int holdings,
        int idsPerSecond,
        int idSeconds) {
    /** Snapshots of release 0.3.0 have this value if the model was upgraded from 0.2.0. */
    static final CapacityLimits UNKNOWN = new CapacityLimits(0, 0, 0, 0, 0, 0, 0);

    static CapacityLimits of(Capacities capacities) {
        return new CapacityLimits(
                capacities.orders(),
                capacities.ordersPerSide(),
                capacities.ordersPerAccount(),
                capacities.accounts(),
                capacities.holdings(),
                capacities.idsPerSecond(),
                capacities.idSeconds());
    }

    /** The capacities in an output. */
    public static CapacityLimits of(CapacitiesSetDecoder set) {
        return new CapacityLimits(
                set.orders(),
                set.ordersPerSide(),
                set.ordersPerAccount(),
                set.accounts(),
                set.holdings(),
                set.idsPerSecond(),
                set.idSeconds());
    }
}
