/**
 * Serves market data, security lists and trading status over FIX. It handles a session's requests from the public
 * market model, and sends messages only as fast as the client reads them.
 */
@NullMarked
package dev.bourse.fix.market;

import org.jspecify.annotations.NullMarked;
