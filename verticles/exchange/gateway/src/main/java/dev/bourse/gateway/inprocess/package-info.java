/**
 * Runs an exchange core inside the gateway process for tests and experiments. It takes commands and returns responses
 * and outputs. There is no journal or replication, so all data is lost on exit.
 */
@NullMarked
package dev.bourse.gateway.inprocess;

import org.jspecify.annotations.NullMarked;
