package dev.bourse.adapter.data.trade;

/**
 * A tick from a match on the exchange. See {@link dev.bourse.files.record.TickSink} for the units.
 *
 * @param output number of the output with the match
 */
public record ExchangeTick(long output, int instrument, long time, long price, long size, int flags) {}
