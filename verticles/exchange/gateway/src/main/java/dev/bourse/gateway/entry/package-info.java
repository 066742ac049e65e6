/**
 * Loads member state for order entry. Binary and FIX sessions lease their members, whose state is fetched from a local
 * or remote query model. After that, the sessions depend only on the exchange's outputs.
 */
@NullMarked
package dev.bourse.gateway.entry;

import org.jspecify.annotations.NullMarked;
