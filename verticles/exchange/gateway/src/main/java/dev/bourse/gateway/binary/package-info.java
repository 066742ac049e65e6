/**
 * The binary gateway, which offers the REST trading operations as SBE messages over TCP. It turns requests into
 * commands, and sends back responses and order events.
 */
@NullMarked
package dev.bourse.gateway.binary;

import org.jspecify.annotations.NullMarked;
