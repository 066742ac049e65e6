package dev.bourse.dialect.wire;

/**
 * A request with those parts that faults need, and that do not belong into a transcript.
 *
 * @param key its API key, or empty
 * @param signedMillis the client's time in it, or 0
 * @param question the same for all queries that ask the same, and empty if an earlier answer cannot be given again
 */
public record ParsedRequest(ClientRequest request, String key, long signedMillis, String question) {}
