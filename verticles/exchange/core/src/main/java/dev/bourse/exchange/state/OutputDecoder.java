package dev.bourse.exchange.state;

import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OutputDispatcher;
import dev.bourse.exchange.protocol.OutputListener;
import dev.bourse.exchange.schema.CoreSchema;
import dev.bourse.exchange.schema.Widening;
import dev.bourse.market.snapshot.DataVersion;
import org.agrona.DirectBuffer;

/** Decodes the outputs of the core for a listener, without allocation. Not thread-safe. */
public final class OutputDecoder {
    /** Offsets of the number and the time, which every output has. */
    private static final int NUMBER = MessageHeaderDecoder.ENCODED_LENGTH;

    private static final int TIME = NUMBER + 2 * Long.BYTES;

    private final OutputListener listener;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OutputDispatcher dispatcher = new OutputDispatcher();
    private final Widening widening = new Widening(CoreSchema.CORE, false);

    /** Creates a decoder for this listener. */
    public OutputDecoder(OutputListener listener) {
        this.listener = listener;
    }

    /**
     * Decodes the next output and passes it to the listener.
     *
     * @throws IllegalStateException if an output before it is missing, or if it was decoded before
     * @throws dev.bourse.market.snapshot.VersionException if the exchange has switched to a version that this build
     *     does not know. To skip what it adds would give wrong balances
     */
    public void decode(DirectBuffer buffer, int offset) {
        listener.onHeader(checkHeader(buffer, offset), buffer.getLong(offset + TIME, MessageHeaderDecoder.BYTE_ORDER));
        if (widening.widen(buffer, offset)) {
            dispatcher.dispatch(widening.message(), 0, listener);
        } else {
            dispatcher.dispatch(buffer, offset, listener);
        }
    }

    /** Returns the number of the next output, for a reader that skips its content. Throws as {@link #decode} does. */
    public long checkHeader(DirectBuffer buffer, int offset) {
        long number = buffer.getLong(offset + NUMBER, MessageHeaderDecoder.BYTE_ORDER);
        if (number != listener.number() + 1) {
            throw new IllegalStateException("output " + number + " came after output " + listener.number());
        }
        if (header.wrap(buffer, offset).version() > DataVersion.NEWEST) {
            DataVersion.require("output " + number + " of the exchange", header.version());
        }
        return number;
    }
}
