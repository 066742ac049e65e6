/** What a simulated market tells the page about itself: its companies, and their invented past. */
@NullMarked
package dev.bourse.market.simulation;

import org.jspecify.annotations.NullMarked;
