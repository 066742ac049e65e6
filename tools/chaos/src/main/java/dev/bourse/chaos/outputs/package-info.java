/**
 * The seeded simulation of the groups that follow the exchange's outputs. The nodes' service, gateways, market data,
 * reporting and history are the production classes. Aeron and PostgreSQL are models of what they promise.
 */
@NullMarked
package dev.bourse.chaos.outputs;

import org.jspecify.annotations.NullMarked;
