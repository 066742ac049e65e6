/**
 * A client of the binary gateway, for the programs of members. Requests flow out over TCP. Answers and the events of
 * orders flow in.
 */
@NullMarked
package dev.bourse.client;

import org.jspecify.annotations.NullMarked;
