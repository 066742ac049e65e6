package dev.bourse.market.bar;

/** An entry of a tick batch that has more than a price and a size. Since data version 5. */
public sealed interface TickPayload permits BarRecord, WarmUp {}
