package dev.bourse.web.bridge;

/** Carries the texts of the bridge to one browser. Used on the clients' context. */
interface Transport {
    /** The number of bytes that were written but not sent yet. */
    long pending();

    /** Writes a text. */
    void write(String text);

    /** Writes one text of ASCII: the start of an envelope, the first bytes of a body, and the closing brace. */
    void write(byte[] envelope, byte[] body, int length);

    /** Closes the connection. */
    void close();
}
