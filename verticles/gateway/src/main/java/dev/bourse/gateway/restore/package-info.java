/**
 * Makes sure that the stores and the exchange belong together. The identity and progress of each store flow in. A
 * refusal to start, or the request to adopt a restored exchange, flows out.
 */
@NullMarked
package dev.bourse.gateway.restore;

import org.jspecify.annotations.NullMarked;
