/**
 * What all calls of the gateway share, whichever protocol brings them: the table of calls, access to accounts, the
 * audit and the way to the exchange. A request with its principal flows in. An answer or a problem flows out.
 */
@NullMarked
package dev.bourse.gateway.call;

import org.jspecify.annotations.NullMarked;
