/**
 * The gateway's read model of accounts, orders, executions and instruments. It is built deterministically from the
 * exchange's outputs and supplies the data for API responses.
 */
@NullMarked
package dev.bourse.gateway.model;

import org.jspecify.annotations.NullMarked;
