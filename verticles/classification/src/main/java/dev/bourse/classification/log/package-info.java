/** The classification log. It receives signals from the event loops and writes them to a rotating file. */
@NullMarked
package dev.bourse.classification.log;

import org.jspecify.annotations.NullMarked;
