package dev.bourse.backtest;

/** A bar at its end, in the units of its instrument. The volume can be {@link FileMarket#NO_VOLUME}. */
public record ClosedBar(long open, long high, long low, long close, long volume) {}
