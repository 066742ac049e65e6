/**
 * The FIX gateway as a group. It adds a port to a gateway, whose users, rights, limits and connection to the exchange
 * it uses. Orders and requests flow in, execution reports and market data flow out.
 */
@NullMarked
package dev.bourse.fix;

import org.jspecify.annotations.NullMarked;
