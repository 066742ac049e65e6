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
        return read(given.choice("fault", FaultKind.all(), FaultKind::wireName), given);
    }

    static Fault read(FaultKind kind, ScriptItem given) {
        Map<String, Object> defaults = new HashMap<>(kind.spec().defaults);
        defaults.putAll(Map.of(
                "fault", kind.wireName(), "on", kind.triggers().getFirst().wireName(), "nth", 1));
        ScriptItem item = given.completedBy(defaults);
        Ending ending = item.has("ending") ? item.choice("ending", List.of(Ending.values())) : Ending.ERROR;
        if (ending == Ending.SILENCE && given.has("duration")) {
            throw given.invalid("duration", "omitted when ending is silence, which never times out");
        }
        return new Fault(
                kind,
                item.choice("on", kind.triggers()),
                item.whole("nth", 1, kind.triggers().contains(FaultTrigger.START) ? 1 : MAX_NTH),
                item.has("duration") && ending != Ending.SILENCE ? item.duration("duration") : Duration.ZERO,
                item.has("percent") ? item.whole("percent", kind.spec().minPercent, kind.spec().maxPercent) : 0,
                item.has("pieces") ? item.whole("pieces", 2, MAX_PIECES) : 0,
                ending,
                item.has("symbol") ? item.text("symbol", "[\\w.-]{1,32}", "a symbol, such as ETHUSDT") : "",
                item.has("quantity") ? item.quantity("quantity") : BigDecimal.ZERO);
    }

    /** The same fault at another event. */
    public Fault withNth(int other) {
        return new Fault(kind, on, other, duration, percent, pieces, ending, symbol, quantity);
    }

    /** The same fault with another percentage. */
    public Fault withPercent(int other) {
        return new Fault(kind, on, nth, duration, other, pieces, ending, symbol, quantity);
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
        further.keySet().retainAll(kind.spec().defaults.keySet());
        item.putAll(further);
        return item;
    }

    /** What has happened when it fired, as a part of a sentence to the program's author. */
    public String phrase() {
        return kind.spec().phrase.orElseThrow().apply(this);
    }

    /** What a correct program does about it, in a sentence or two. */
    public String remedy() {
        return kind.spec().remedy.orElseThrow().apply(this);
    }

    /** The affected stream, for a phrase. */
    public String stream() {
        return on == FaultTrigger.UPDATE || on == FaultTrigger.BOOK ? "the market stream" : "your order stream";
    }

    /** The affected request or message, for a phrase. */
    public String subject() {
        return switch (on) {
            case ORDER, CANCEL, REPLACE, QUERY, REQUEST -> "your " + on.wireName();
            case MARKET_QUERY -> "your market data query";
            case REPORT -> "an order report";
            case FILL -> "a fill report";
            case UPDATE, BOOK -> "a market data update";
            case START -> "your bot's startup";
        };
    }
}
