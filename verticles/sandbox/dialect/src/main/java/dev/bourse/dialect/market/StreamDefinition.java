package dev.bourse.dialect.market;

/**
 * A parsed name of a market stream.
 *
 * @param periodMillis the least time between two polls, on the wall clock
 */
public record StreamDefinition(long periodMillis, StreamSource source) {}
