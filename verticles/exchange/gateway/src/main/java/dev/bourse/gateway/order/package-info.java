/** Converts request fields into SBE commands, and a command's committed outputs into the result for the client. */
@NullMarked
package dev.bourse.gateway.order;

import org.jspecify.annotations.NullMarked;
