/**
 * The core's top layer, which decodes each command and dispatches it to the responsible layer. It directly executes
 * commands that set up accounts, instruments and calendars, or that span several layers.
 */
@NullMarked
package dev.bourse.exchange.core.command;

import org.jspecify.annotations.NullMarked;
