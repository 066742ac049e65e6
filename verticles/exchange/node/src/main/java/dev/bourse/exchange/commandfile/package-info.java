/**
 * Runs a command file with the columns {@code seq,command,orderId,uid,side,type,price,size,reserveBidPrice} through an
 * order book. It writes the trades, the final book and checkpoints with a book digest as text.
 */
@NullMarked
package dev.bourse.exchange.commandfile;

import org.jspecify.annotations.NullMarked;
