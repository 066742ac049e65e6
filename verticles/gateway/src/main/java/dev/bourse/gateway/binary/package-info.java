/**
 * The binary gateway: the trading calls of REST as SBE messages over TCP. Requests flow in and become commands. Answers
 * and the events of orders flow out.
 */
@NullMarked
package dev.bourse.gateway.binary;

import org.jspecify.annotations.NullMarked;
