/**
 * Decodes each command and passes it to the layer that it belongs to. The package itself executes the commands that set
 * up accounts, instruments and calendars, or that span several layers. It is the highest layer of the core.
 */
@NullMarked
package dev.bourse.exchange.core.command;

import org.jspecify.annotations.NullMarked;
