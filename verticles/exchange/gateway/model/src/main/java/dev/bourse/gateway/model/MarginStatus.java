package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.MarginState;

/**
 * The figures of a margin account at one moment, in smallest units of its currency. The equity and both margins are
 * those at the last prices, and the state is what the exchange has last reported.
 */
public record MarginStatus(
        Asset asset,
        long creditLimit,
        long borrowed,
        long equity,
        long initialMargin,
        long maintenanceMargin,
        long buyingPower,
        MarginState state) {}
