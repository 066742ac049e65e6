/**
 * Makes sure that stores and the exchange belong together. What each store says about itself flows in. Out flows a
 * refusal to start, or the request to adopt a restored exchange.
 */
@NullMarked
package dev.bourse.gateway.restore;

import org.jspecify.annotations.NullMarked;
