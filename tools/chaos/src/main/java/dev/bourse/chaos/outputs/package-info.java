/**
 * Deterministic simulation of the verticle groups that consume the exchange's outputs. The node service, gateways,
 * market data, reporting and history run production code. Aeron and PostgreSQL are replaced by models of their
 * guarantees.
 */
@NullMarked
package dev.bourse.chaos.outputs;

import org.jspecify.annotations.NullMarked;
