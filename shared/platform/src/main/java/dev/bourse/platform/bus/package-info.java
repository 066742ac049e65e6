/**
 * Delivers sequenced batches between verticle groups over the clustered event bus, using the {@code flow} package for
 * flow control. Receivers and observers see each batch once and in order.
 */
@NullMarked
package dev.bourse.platform.bus;

import org.jspecify.annotations.NullMarked;
