/**
 * Writes the outputs of the core. Records of the tables flow in, and numbered SBE messages flow out. Nothing here
 * decides anything.
 */
@NullMarked
package dev.bourse.exchange.core.output;

import org.jspecify.annotations.NullMarked;
