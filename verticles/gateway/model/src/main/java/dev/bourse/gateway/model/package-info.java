/**
 * The read model of the gateway: accounts, orders, executions and instruments. The exchange's numbered outputs flow in,
 * data for answers flows out. The same outputs always give the same model.
 */
@NullMarked
package dev.bourse.gateway.model;

import org.jspecify.annotations.NullMarked;
