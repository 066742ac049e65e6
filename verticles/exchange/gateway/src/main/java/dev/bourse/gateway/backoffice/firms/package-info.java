/** Broker endpoints for firms, their members and allocations. They turn requests into exchange commands. */
@NullMarked
package dev.bourse.gateway.backoffice.firms;

import org.jspecify.annotations.NullMarked;
