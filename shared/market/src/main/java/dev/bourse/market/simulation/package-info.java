/** Describes a simulated market's companies and their synthetic history to the web UI. */
@NullMarked
package dev.bourse.market.simulation;

import org.jspecify.annotations.NullMarked;
