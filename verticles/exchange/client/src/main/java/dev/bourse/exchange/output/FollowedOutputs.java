package dev.bourse.exchange.output;

import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.Timelines;
import java.util.Optional;

/**
 * A subscription to the exchange's outputs, starting at any number. Each output is delivered once and in order,
 * regardless of the node from which it is read. Not thread-safe.
 */
public interface FollowedOutputs extends AutoCloseable {
    /**
     * Passes new outputs to the consumer. May block for some seconds if a node does not respond. An exception of the
     * consumer is not necessarily thrown by this method.
     *
     * @return how many outputs were passed
     * @throws OutputsPurgedException if all nodes have purged the next output
     * @throws ExchangeReplacedException if the exchange was replaced by another one
     */
    int poll(NumberedOutputConsumer consumer);

    /** Returns the log's time of the last outputs, in microseconds, or 0 before the first. */
    long time();

    /**
     * Returns the number after the last output received over the current connection, including outputs that were not
     * wanted. It is 0 before the first. If it stays below the wanted number, the exchange lacks even the output before
     * that.
     */
    default long end() {
        return 0;
    }

    /**
     * Asks for {@link Source#timelines} over this subscription's connection. Empty if it has none that can do so.
     * Blocks.
     */
    default Optional<Timelines> askTimelines() {
        return Optional.empty();
    }

    /**
     * Returns whether a new connection would continue without comparing the output before, as at the start and after
     * the archive. Only the timelines then show a restore.
     */
    default boolean skipsComparison() {
        return false;
    }

    /**
     * Returns whether the reader has switched to a node that lacked the last output, and so may be on another timeline.
     * Returns true only once, starting before the first output of that node is delivered.
     */
    default boolean takeMissedComparison() {
        return false;
    }

    /**
     * Returns whether the last poll has reached the newest output. Only a source in the same process as the core can
     * know that.
     */
    default boolean hasAll() {
        return false;
    }

    /** Returns whether this subscription has ended, so that the next output needs a new one. */
    default boolean hasEnded() {
        return false;
    }

    /** Returns the connected node or the reason for a lost connection, as a text for people. */
    String state();

    @Override
    void close();

    /** Opens subscriptions. */
    @FunctionalInterface
    interface Source {
        /**
         * Subscribes to the outputs from this number. May block for some seconds.
         *
         * @throws RuntimeException if the exchange cannot be reached
         */
        FollowedOutputs open(long from);

        /** Returns the clock and the threads for the readers of this source. */
        default ClientRuntime runtime() {
            return ClientRuntime.SYSTEM;
        }

        /** Subscribes to the outputs from this number, and reconnects after failures. */
        default FollowedOutputs lasting(long from) {
            return new ReconnectingOutputs(this, from);
        }

        /**
         * Subscribes like {@link #lasting}, and takes outputs from the archive while the nodes do not retain them. This
         * is for readers that keep records.
         */
        default FollowedOutputs complete(long from) {
            return new ReconnectingOutputs(this, from, true);
        }

        /**
         * Subscribes to archived outputs from this number, until they have {@linkplain #hasEnded ended}.
         *
         * @throws OutputsPurgedException here or in a poll, if no archive has the first one
         */
        default FollowedOutputs archived(long from) {
            throw new OutputsPurgedException("output " + from + " was purged, and there is no archive");
        }

        /**
         * Returns the timelines that the exchange has now. Blocks.
         *
         * @throws RuntimeException if no node serves the exchange
         */
        default Timelines timelines() {
            return Timelines.NONE;
        }

        /**
         * Copies the newest state in the nodes and the archive that includes no output after this one. Blocks.
         *
         * @throws OutputsPurgedException if there is none
         */
        default ExchangeState stateBefore(long output) {
            throw new OutputsPurgedException("there is no state from before output " + (output + 1));
        }

        /** Copies the oldest state in the nodes and the archive that includes this output. Blocks. */
        default ExchangeState stateAfter(long output) {
            return exchangeState();
        }

        /**
         * Copies the newest state of the exchange after which outputs are still available. Blocks until the copy is
         * complete. Only the calling thread may use the result.
         *
         * @throws RuntimeException if no state is available
         */
        default ExchangeState exchangeState() {
            throw new IllegalStateException("this source cannot provide the exchange's state");
        }
    }
}
