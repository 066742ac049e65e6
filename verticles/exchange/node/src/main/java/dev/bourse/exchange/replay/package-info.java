/**
 * The command {@code replay}. A journal flows in, from an archive or from the directory of a node. Its outputs and the
 * state of the exchange after any command flow out, as text.
 */
@NullMarked
package dev.bourse.exchange.replay;

import org.jspecify.annotations.NullMarked;
