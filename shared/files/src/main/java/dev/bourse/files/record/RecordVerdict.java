package dev.bourse.files.record;

import dev.bourse.market.message.PriceRules;
import java.math.BigDecimal;
import java.util.List;

/**
 * The result of a line or message that a feed has read. Each record has exactly one verdict, so the counts add up to
 * the number of records.
 */
public enum RecordVerdict {
    /** The record became one or more ticks. */
    ACCEPTED(Kind.ACCEPTED, "accepted"),
    /** Tells a vendor that the history has the record, but it is too late for the live state. Counted as accepted. */
    LATE(Kind.ACCEPTED, "late"),

    /** The record changes earlier data, so its instrument is recomputed. */
    CORRECTED(Kind.ACCEPTED, "corrected"),
    /** A correction that is so old that only the history can tell whether it is a resend. */
    UNVERIFIED(Kind.ACCEPTED, "unverified"),
    /** The first line of a file, with the names of its columns. */
    HEADER(Kind.NOT_A_TICK, "header"),
    /** An empty line. */
    BLANK(Kind.NOT_A_TICK, "blank"),
    /** A change or snapshot of an order book. */
    BOOK(Kind.NOT_A_TICK, "book"),
    /** A message about the venue or an instrument, such as a trading status. */
    REFERENCE(Kind.NOT_A_TICK, "reference"),
    /** An execution that the venue marks as not printable, since it is reported elsewhere. */
    NOT_PRINTABLE(Kind.NOT_A_TICK, "not_printable"),
    /** A cross without a trade. */
    EMPTY_CROSS(Kind.NOT_A_TICK, "empty_cross"),
    /** A trade that the venue has cancelled, or the message that cancels it. */
    BROKEN_TRADE(Kind.NOT_A_TICK, "broken_trade"),
    /** A sequence, bar or split that was already received. */
    REPEATED(Kind.NOT_A_TICK, "repeated"),
    /** A row of a file with zeros or nothing in place of prices, as some vendors write a holiday. */
    NO_PRICE(Kind.NOT_A_TICK, "no_price"),

    /** A line with too few columns or fields, or an end of file in the middle of a record. */
    TRUNCATED(Kind.REJECTED, "truncated"),
    /** A line above the length limit. It is skipped without being buffered. */
    TOO_LONG(Kind.REJECTED, "too_long"),
    /** A line that does not have the form of its format, such as valid JSON. */
    MALFORMED(Kind.REJECTED, "malformed"),
    /** A message with an unknown type, length or stream. */
    UNKNOWN_MESSAGE(Kind.REJECTED, "unknown_message"),
    /** The time is invalid. */
    TIME(Kind.REJECTED, "time"),
    /** The time is not from 1970 to 2200, or too far in the future for a live feed. */
    TIME_RANGE(Kind.REJECTED, "time_range"),
    /** The symbol has invalid characters or an invalid length, or feeds may not use it. */
    SYMBOL(Kind.REJECTED, "symbol"),
    /** No instrument has this symbol, and the feed may not add it. */
    UNKNOWN_SYMBOL(Kind.REJECTED, "unknown_symbol"),
    /** The price is not a plain decimal number. */
    PRICE(Kind.REJECTED, "price"),
    /** The price has more decimals than its instrument. */
    PRICE_SCALE(Kind.REJECTED, "price_scale"),
    /** The price is zero, negative or above the maximum. */
    PRICE_RANGE(Kind.REJECTED, "price_range"),
    /** The size is not a plain decimal number. */
    SIZE(Kind.REJECTED, "size"),
    /** The size has more decimals than its instrument. */
    SIZE_SCALE(Kind.REJECTED, "size_scale"),
    /** The size is negative or above the maximum, or zero although the format always has a size. */
    SIZE_RANGE(Kind.REJECTED, "size_range"),
    /** An earlier row of a file has the same key: the symbol in a universe, the symbol, time and id in ticks. */
    DUPLICATE(Kind.REJECTED, "duplicate"),
    /** A time or number has two readings, and nothing in its file decides. */
    AMBIGUOUS(Kind.REJECTED, "ambiguous"),
    /** A cancel names no known trade. */
    UNKNOWN_TRADE(Kind.REJECTED, "unknown_trade"),
    /** The analysis of a file could not apply the tick. */
    NOT_APPLIED(Kind.REJECTED, "not_applied"),
    /** The vendor marks the trade as suspicious. */
    SUSPICIOUS(Kind.REJECTED, "suspicious"),
    /** A message about an order that was never added or is already removed. */
    UNKNOWN_ORDER(Kind.REJECTED, "unknown_order"),
    /** An execution or cancellation of more than the remaining size of the order. */
    OVERFILLED(Kind.REJECTED, "overfilled"),
    /** The table of open orders is full, so the order cannot be tracked. */
    ORDERS_FULL(Kind.REJECTED, "orders_full"),
    /** The side is neither buy nor sell. */
    SIDE(Kind.REJECTED, "side"),
    /** The shares of a split are not whole numbers in the allowed range. */
    RATIO(Kind.REJECTED, "ratio"),
    /** The sequence of a vendor is not a number, or earlier ones are missing. */
    SEQUENCE(Kind.REJECTED, "sequence"),
    /** The vendor has used the sequence before, but the record is newer than all that it has sent. */
    SEQUENCE_REUSED(Kind.REJECTED, "sequence_reused"),
    /** The record has a field that its kind does not have, or has a field twice. */
    UNKNOWN_FIELD(Kind.REJECTED, "unknown_field"),
    /** The period of a bar is not a whole number of seconds up to a day. */
    PERIOD(Kind.REJECTED, "period"),
    /** The timestamp of a bar is not the start of its period. */
    MISALIGNED(Kind.REJECTED, "misaligned"),
    /** The bar has not ended yet. */
    UNFINISHED(Kind.REJECTED, "unfinished"),
    /** Before data version 5: the bar was already received with other values. */
    BAR_CHANGED(Kind.REJECTED, "bar_changed"),
    /** A bar covers the time of other bars or trades, or a trade falls into a bar, so volume would count twice. */
    OVERLAP(Kind.REJECTED, "overlap"),
    /** Before data version 5: a bar or split arrives after later prices of its instrument. */
    OUT_OF_ORDER(Kind.REJECTED, "out_of_order"),
    /** Before data version 5: the bar is too old to be compared with the original. */
    TOO_OLD(Kind.REJECTED, "too_old"),
    /** The instrument belongs to another feed. */
    OTHER_FEED(Kind.REJECTED, "other_feed"),
    /** There was no room, and the overflow policy has dropped the tick. */
    SHED(Kind.REJECTED, "shed"),
    /** A member of the cluster runs a release that does not support the record. */
    UPGRADE_INCOMPLETE(Kind.REJECTED, "upgrade_incomplete");

    /** The three kinds of verdicts. */
    public enum Kind {
        ACCEPTED,
        NOT_A_TICK,
        REJECTED
    }

    private final Kind kind;
    private final String label;

    RecordVerdict(Kind kind, String label) {
        this.kind = kind;
        this.label = label;
    }

    public Kind kind() {
        return kind;
    }

    /** Name in reports, metrics and answers to vendors. */
    public String label() {
        return label;
    }

    public boolean rejected() {
        return kind == Kind.REJECTED;
    }

    /** Applies the {@link PriceRules} to a live bar. */
    public static RecordVerdict ofBar(BigDecimal open, BigDecimal high, BigDecimal low, BigDecimal close) {
        List<BigDecimal> prices = List.of(open, high, low, close);
        long zeros = prices.stream().filter(price -> price.signum() == 0).count();
        if (PriceRules.lacksPrice(zeros, prices.size(), low.signum() < 0)) {
            return NO_PRICE;
        }
        return PriceRules.isConsistent(open, high, low, close) ? ACCEPTED : PRICE_RANGE;
    }
}
