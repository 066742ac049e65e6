/**
 * Market data, security lists and trading status in FIX. The requests of a session and the public model of the market
 * flow in. Messages flow out as fast as the client reads them.
 */
@NullMarked
package dev.bourse.fix.market;

import org.jspecify.annotations.NullMarked;
