/**
 * Makes sure that the gateway's stores and the exchange belong together. What each store says about itself flows in.
 * Out flows a refusal to start, or the work that makes users and accounts agree again after a restore.
 */
@NullMarked
package dev.bourse.gateway.restore;

import org.jspecify.annotations.NullMarked;
