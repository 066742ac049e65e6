package dev.bourse.state.bar;

/** A trade in the units of its instrument's state, with its {@link dev.bourse.market.message.TickFlags}. */
public record ScaledTrade(long time, long price, long size, int flags) {}
