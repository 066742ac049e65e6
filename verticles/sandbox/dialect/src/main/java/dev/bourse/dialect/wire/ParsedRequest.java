package dev.bourse.dialect.wire;

/**
 * A request, plus the details that injected faults need but a transcript must not contain.
 *
 * @param key its API key, or empty
 * @param signedMillis the client's time in it, or 0
 * @param queryKey equal for equivalent queries, and empty if an earlier answer cannot be reused
 */
public record ParsedRequest(ClientRequest request, String key, long signedMillis, String queryKey) {}
