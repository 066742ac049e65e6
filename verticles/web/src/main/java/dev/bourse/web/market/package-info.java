/**
 * The newest state of every instrument and the newest signals. Batches flow in from the cluster's thread through a
 * {@code ConflatingBuffer}. Rows, sorted rows and signals flow out to the clients' views.
 */
@NullMarked
package dev.bourse.web.market;

import org.jspecify.annotations.NullMarked;
