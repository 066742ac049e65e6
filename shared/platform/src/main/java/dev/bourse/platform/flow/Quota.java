package dev.bourse.platform.flow;

/**
 * The state of a rate limit, which tells a client to slow down before it is refused.
 *
 * @param limit calls that a full bucket allows at once
 * @param remaining calls that are still allowed at once
 * @param resetSeconds seconds without a call until the bucket is full, rounded up
 */
public record Quota(long limit, long remaining, long resetSeconds) {}
