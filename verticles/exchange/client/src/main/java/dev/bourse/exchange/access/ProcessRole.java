package dev.bourse.exchange.access;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * The role of a process that connects to the nodes of the exchange. Each role has its own secret. The role with the
 * most rights comes first.
 */
public enum ProcessRole {
    /** A node. It takes part in consensus and replication, and has full access to the archives. */
    NODE,
    /** A gateway. It sends commands of all kinds, and lists and replays recordings. */
    GATEWAY,
    /** Any other reader, for example market data or reporting. It lists and replays recordings. */
    READER;

    /** Returns the name of the file that holds the secret. */
    public String file() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name in the cluster's log. */
    byte[] encoded() {
        return file().getBytes(StandardCharsets.US_ASCII);
    }
}
