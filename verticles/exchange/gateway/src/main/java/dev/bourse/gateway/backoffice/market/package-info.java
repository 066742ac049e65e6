/**
 * Market administration endpoints for instruments, trading rules, phases and the calendar. They turn operator requests
 * into exchange commands.
 */
@NullMarked
package dev.bourse.gateway.backoffice.market;

import org.jspecify.annotations.NullMarked;
