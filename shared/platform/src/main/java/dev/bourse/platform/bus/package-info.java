/**
 * Delivers batches between groups over the clustered event bus, by the rules of the {@code flow} package. Senders
 * publish batches with a sequence. Receivers and observers get each batch once and in order.
 */
@NullMarked
package dev.bourse.platform.bus;

import org.jspecify.annotations.NullMarked;
