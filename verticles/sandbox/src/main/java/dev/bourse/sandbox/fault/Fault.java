package dev.bourse.sandbox.fault;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One item of a script. It is due from the nth event of its trigger on, and fires once, at the first such event on
 * which it can have an effect. A number that its kind does not take is 0.
 *
 * @param duration how long it lasts on the wall clock
 * @param percent how much of the open quantity trades, how far the price jumps, or which part of it a dividend is
 * @param pieces the number of trades
 * @param symbol the instrument in which the account has a past, or empty
 * @param quantity how much of it the account has bought, bids for, or can pay for
 */
public record Fault(
        FaultKind kind,
        FaultTrigger on,
        int nth,
        Duration duration,
        int percent,
        int pieces,
        Ending ending,
        String symbol,
        BigDecimal quantity) {
    private static final int MAX_NTH = 1_000_000;
    private static final int MAX_PIECES = 100;
    private static final int MAX_JUMP_PERCENT = 50;

    /** How a timeout ends for the client. */
    public enum Ending {
        /** The venue says that it does not know the outcome. */
        ERROR,
        /** The connection breaks. */
        CLOSE,
        /** No answer ever comes. */
        SILENCE
    }

    static Fault read(ScriptItem given) {
        FaultKind kind = given.choice("fault", List.of(FaultKind.values()));
        Map<String, Object> defaults = new HashMap<>(kind.defaults());
        defaults.putAll(Map.of(
                "fault", kind.wireName(), "on", kind.triggers().getFirst().wireName(), "nth", 1));
        ScriptItem item = given.completedBy(defaults);
        Ending ending = item.has("ending") ? item.choice("ending", List.of(Ending.values())) : Ending.ERROR;
        if (ending == Ending.SILENCE && given.has("duration")) {
            throw given.invalid("duration", "absent, because the ending silence lasts for ever");
        }
        return new Fault(
                kind,
                item.choice("on", kind.triggers()),
                item.whole("nth", 1, kind.triggers().contains(FaultTrigger.START) ? 1 : MAX_NTH),
                item.has("duration") && ending != Ending.SILENCE ? item.duration("duration") : Duration.ZERO,
                item.has("percent") ? percent(item, kind) : 0,
                item.has("pieces") ? item.whole("pieces", 2, MAX_PIECES) : 0,
                ending,
                item.has("symbol") ? item.text("symbol", "[\\w.-]{1,32}", "a symbol, such as ETHUSDT") : "",
                item.has("quantity") ? item.quantity("quantity") : BigDecimal.ZERO);
    }

    /** The same fault at another event. */
    public Fault withNth(int other) {
        return new Fault(kind, on, other, duration, percent, pieces, ending, symbol, quantity);
    }

    private static int percent(ScriptItem item, FaultKind kind) {
        return switch (kind) {
            case PRICE_JUMP, OUTAGE, OPENING_GAP -> item.whole("percent", -MAX_JUMP_PERCENT, MAX_JUMP_PERCENT);
            case DIVIDEND -> item.whole("percent", 1, MAX_JUMP_PERCENT);
            case KILL, RESTART -> item.whole("percent", 0, 100);
            default -> item.whole("percent", 1, 100);
        };
    }

    /** The item of a script that reproduces this fault. */
    public Map<String, Object> write() {
        Map<String, Object> item = new LinkedHashMap<>();
        item.put("fault", kind.wireName());
        item.put("on", on.wireName());
        item.put("nth", nth);
        Map<String, Object> further =
                new TreeMap<>(Map.of("percent", percent, "pieces", pieces, "ending", ScriptItem.wireName(ending)));
        further.putAll(Map.of("symbol", symbol, "quantity", quantity.toPlainString()));
        if (ending != Ending.SILENCE) {
            further.put("duration", duration.toMillis() + "ms");
        }
        further.keySet().retainAll(kind.defaults().keySet());
        item.putAll(further);
        return item;
    }

    /** What has happened when it fired, as a part of a sentence to the program's author. */
    public String phrase() {
        String subject = subject();
        String stream = stream();
        return switch (kind) {
            case LOST_ANSWER -> subject + " timed out but was executed";
            case LOST_REQUEST -> subject + " timed out and was not executed";
            case REFUSAL -> subject + " was refused with an error that invites a retry";
            case FILL_BEFORE_ANSWER -> "a fill arrived before the answer to your order";
            case FILL_CROSSES_CANCEL, FILL_CROSSES_REPLACE ->
                subject + " crossed a " + (percent < 100 ? "partial fill" : "fill");
            case FILL_IN_PIECES -> "a fill came in small pieces";
            case LATE_REPORT -> subject + " came late";
            case DOUBLED_REPORT -> subject + " came twice";
            case MISSING_REPORT -> subject + " was lost";
            case STREAM_GAP -> stream + " had a gap";
            case STREAM_SILENCE -> stream + " fell silent";
            case STREAM_CLOSE -> stream + " closed";
            case STALE_ANSWER -> subject + " got a stale answer";
            case RATE_LIMIT -> subject + " hit a rate limit";
            case WRONG_CLOCK -> "the venue's clock fell behind yours";
            case MAINTENANCE -> "the venue went into maintenance";
            case HALT -> "trading was halted";
            case PRICE_JUMP -> "the price " + (percent < 0 ? "fell" : "rose") + " by " + Math.abs(percent) + " %";
            case FAILOVER -> "the venue failed over after it had executed " + subject;
            case UNKNOWN_ORDER -> "the venue did not find an order that it had just accepted";
            case LATE_EXECUTION -> "your order timed out and was executed later";
            case OLD_POSITION -> "the account had bought " + quantity.toPlainString() + " " + symbol + " before";
            case DUST -> "the account began with dust of " + symbol;
            case FOREIGN_ORDERS -> "the account began with open orders that were not yours";
            case LITTLE_MONEY -> "the account could pay for only " + quantity.toPlainString() + " " + symbol;
            case MANUAL_TRADE -> "a person closed the account's position";
            case MANUAL_CANCEL -> "a person cancelled your order";
            case VENUE_CANCEL -> "the venue cancelled your order";
            case STOP_FIRES -> "your stop fired";
            case DELISTING -> "the instrument was delisted";
            case SPLIT -> "the instrument was split";
            case KILL -> "your program was killed before the answer to " + subject + " and started again";
            case RESTART -> "your program was stopped after " + subject + " and started again";
            case OUTAGE -> "the venue was out of reach for minutes";
            case MIDNIGHT -> "midnight passed";
            case CLOSE -> "the market closed until the next day";
            case WEEKEND -> "a weekend passed";
            case EARLY_CLOSE -> "the market closed early";
            case OPENING_GAP ->
                "the market closed, and opened " + Math.abs(percent) + " % " + (percent < 0 ? "lower" : "higher");
            case OVERNIGHT_SPLIT -> "the instrument was split overnight";
            case DIVIDEND -> "a dividend was due overnight";
        };
    }

    private String stream() {
        return on == FaultTrigger.UPDATE || on == FaultTrigger.BOOK ? "the market stream" : "your order stream";
    }

    private String subject() {
        return switch (on) {
            case ORDER, CANCEL, REPLACE, QUERY, REQUEST -> "your " + on.wireName();
            case MARKET_QUERY -> "your query of the market";
            case REPORT -> "a report of your order";
            case FILL -> "the report of a fill";
            case UPDATE, BOOK -> "an update of the market";
            case START -> "your start";
        };
    }
}
