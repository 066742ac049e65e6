/**
 * The extension API for engines. An engine is created from a payload and provides one rule per instrument, which
 * evaluates that instrument's states.
 */
@NullMarked
package dev.bourse.classification.engine;

import org.jspecify.annotations.NullMarked;
