package dev.bourse.gateway.port;

import dev.bourse.gateway.model.ReadModel;
import org.agrona.DirectBuffer;

/** The outputs of the exchange by number, each once and without gaps. */
public interface Outputs extends AutoCloseable {
    /** Starts a model, and puts it and all later outputs into the queue of its owner, until this is closed. */
    void follow(Owner owner, OutputQueue queue);

    @Override
    void close();

    /** Keeps the read model on a context. */
    interface Owner extends Consumer {
        /** Creates an empty model, which the reader's thread fills. Thread-safe. */
        ReadModel newModel();

        /** Replaces the model before the first output, and again after outputs were lost permanently. */
        void adopt(ReadModel fresh);
    }

    /** Receives outputs on a context. An {@link OutputQueue} delivers them. */
    interface Consumer {
        /**
         * Applies the next output.
         *
         * @param number one above the number of the previous output
         * @param buffer has an SBE message with its header, only during the call
         */
        void onOutput(long number, DirectBuffer buffer, int offset, int length);

        /** No more outputs will follow, for example because they belong to another exchange. */
        void onEnd(RuntimeException reason);
    }
}
