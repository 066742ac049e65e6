package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.CapacitiesSetDecoder;
import dev.bourse.exchange.risk.Capacities;

/** The {@link Capacities} of the exchange at one time. */
public record Maxima(
        int orders,
        int ordersPerSide,
        int ordersPerAccount,
        int accounts,
        int holdings,
        int idsPerSecond,
        int idSeconds) {
    /** What a model has that was loaded from a snapshot before version 3. */
    static final Maxima UNKNOWN = new Maxima(0, 0, 0, 0, 0, 0, 0);

    static Maxima of(Capacities capacities) {
        return new Maxima(
                capacities.orders(),
                capacities.ordersPerSide(),
                capacities.ordersPerAccount(),
                capacities.accounts(),
                capacities.holdings(),
                capacities.idsPerSecond(),
                capacities.idSeconds());
    }

    /** The capacities in an output. */
    public static Maxima of(CapacitiesSetDecoder set) {
        return new Maxima(
                set.orders(),
                set.ordersPerSide(),
                set.ordersPerAccount(),
                set.accounts(),
                set.holdings(),
                set.idsPerSecond(),
                set.idSeconds());
    }
}
