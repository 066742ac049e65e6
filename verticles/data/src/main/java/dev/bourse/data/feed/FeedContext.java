package dev.bourse.data.feed;

import dev.bourse.files.record.RejectionListener;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Context;

/**
 * The services of its process that a feed uses.
 *
 * @param node the process
 * @param context context of the data verticle, on which the feed runs except for its own threads
 * @param intake accepts the ticks
 * @param instruments finds instruments by symbol
 * @param rejections receives each rejected record, safe for all threads
 */
public record FeedContext(
        Node node, Context context, TickIntake intake, RegistryInstruments instruments, RejectionListener rejections) {}
