/**
 * The interfaces of trading to the exchange and to the audit log. Commands and entries flow out. Committed answers and
 * numbered outputs flow in.
 */
@NullMarked
package dev.bourse.gateway.port;

import org.jspecify.annotations.NullMarked;
