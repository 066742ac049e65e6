package dev.bourse.gateway.order;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedField;
import dev.bourse.exchange.risk.BrokenRule;
import dev.bourse.exchange.state.IndexState;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.OrderSteps;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.time.Instant;

/** Converts the exchange's reasons for a rejection to errors. */
public final class Rejections {
    private Rejections() {}

    /** The error for a reason. */
    public static Problem problem(RejectReason reason) {
        return problem(reason, "");
    }

    /** The error for an order that has broken a rule. */
    public static Problem problem(BrokenRule broken, OrderSteps steps) {
        String text = broken.text((field, number) -> steps.step(field).text(number));
        return Problem.of(code(broken.reason()), text).field(broken.field().wireName());
    }

    /**
     * If the failure has the given code, replaces its message by the rule that was broken. Other failures are
     * unchanged.
     */
    public static Throwable explain(Throwable failure, ErrorCode code, String field, String rule) {
        return failure instanceof Problem problem && problem.code() == code
                ? Problem.of(code, rule).field(field)
                : failure;
    }

    /** The error for an order of an account that is valued in a currency, with what it lacks or may borrow. */
    public static Problem problem(
            RejectReason reason, long allowed, ListedInstrument instrument, boolean buy, Asset currency) {
        return switch (reason) {
            case CREDIT_LIMIT -> problem(reason, ". The limit is " + amount(allowed, currency));
            case NOTHING_TO_BORROW ->
                problem(reason, ". It can lend " + amount(allowed, buy ? instrument.quote() : instrument.base()));
            case INSUFFICIENT_MARGIN ->
                problem(reason, allowed > 0 ? ". The initial margin shortfall is " + amount(allowed, currency) : "");
            default -> problem(reason, allowed, instrument, buy);
        };
    }

    private static String amount(long units, Asset asset) {
        return asset.text(units) + " " + asset.symbol();
    }

    /** The error for a reason, with what the limit allows. */
    public static Problem problem(RejectReason reason, long allowed, ListedInstrument instrument, boolean buy) {
        String limit = allowed <= 0
                ? ""
                : switch (reason) {
                    case PRICE_COLLAR, KEY_PRICE_COLLAR ->
                        (buy ? "at most " : "at least ") + instrument.tick().text(allowed);
                    case MAX_ORDER_QUANTITY,
                            MAX_POSITION,
                            MAX_DAY_VOLUME,
                            FIRM_MAX_ORDER_QUANTITY,
                            FIRM_MAX_POSITION,
                            FIRM_MAX_DAY_VOLUME,
                            EXCEEDS_POSITION,
                            EXCEEDS_UNALLOCATED -> "at most " + instrument.lot().text(allowed);
                    case MAX_ORDER_VALUE, FIRM_MAX_ORDER_VALUE, KEY_MAX_ORDER_VALUE, KEY_MAX_DAY_VALUE ->
                        "at most " + instrument.quote().text(allowed);
                    case OFF_TICK ->
                        "a multiple of "
                                + instrument
                                        .tick()
                                        .times(allowed)
                                        .stripTrailingZeros()
                                        .toPlainString();
                    case STOP_WOULD_TRIGGER ->
                        (buy ? "above " : "below ") + instrument.tick().text(allowed);
                    case MIN_ORDER_VALUE -> "at least " + instrument.quote().text(allowed);
                    case MIN_DISPLAY_QUANTITY -> "at least " + instrument.lot().text(allowed);
                    case MAX_TRAILING_STOPS, MAX_TRADES -> "at most " + allowed;
                    case MAX_INSTRUMENT_ORDERS, MAX_STOP_ORDERS, MAX_OCO_ORDERS, MAX_ICEBERG_ORDERS ->
                        "at most " + allowed;
                    case MAX_OPEN_ORDERS, ORDER_RATE, FIRM_MAX_OPEN_ORDERS, FIRM_ORDER_RATE -> "at most " + allowed;
                    default -> "";
                };
        if (reason == RejectReason.PHASE_REFUSES_ORDERS) {
            return phase(instrument);
        }
        if (reason == RejectReason.EXCEEDS_POSITION && allowed == 0) {
            String position = buy ? "short position for a reduce-only buy" : "long position for a reduce-only sell";
            return Problem.of(code(reason), "The account has no " + position).field("quantity");
        }
        return problem(reason, limit.isEmpty() ? "" : ", expected " + limit);
    }

    /** The model can lag a moment behind the exchange, and still show a phase that accepts orders. */
    private static Problem phase(ListedInstrument instrument) {
        String halt = instrument.haltingIndex().map(Rejections::halt).orElse("");
        Phase phase = instrument.phase();
        if (phase == Phase.HALTED && instrument.bounds().queueOrders() != 0) {
            return Problem.of(
                            ErrorCode.PHASE_REFUSES_ORDERS,
                            "Market orders are not accepted while the instrument is halted" + halt)
                    .field("type");
        }
        return phase == Phase.HALTED || phase == Phase.CLOSED
                ? Problem.of(
                                ErrorCode.PHASE_REFUSES_ORDERS,
                                "The instrument is " + (phase == Phase.HALTED ? "halted" : "closed") + halt)
                        .field("symbol")
                : problem(RejectReason.PHASE_REFUSES_ORDERS, halt);
    }

    private static String halt(IndexState index) {
        String end = index.resumeTime() == 0
                ? "the end of the day"
                : Instant.ofEpochSecond(index.resumeTime() / 1_000_000).toString();
        return ". The circuit breaker has halted the market at level " + index.level() + " until " + end;
    }

    private static Problem problem(RejectReason reason, String limit) {
        ErrorCode code = code(reason);
        Problem problem = Problem.of(code, code.meaning() + limit)
                .retryAfter(
                        switch (reason) {
                            case ORDER_RATE, FIRM_ORDER_RATE, CLIENT_ID_RATE -> 1;
                            case REFERENCE_RATE -> 60;
                            default -> 0;
                        });
        return RejectedField.of(reason).map(problem::field).orElse(problem);
    }

    /**
     * Codes have the same names as reasons, with three exceptions. Another account's order looks like an unknown one, a
     * malformed command is an internal error, and an unknown one is too new for the version in force.
     */
    private static ErrorCode code(RejectReason reason) {
        return switch (reason) {
            case NOT_THE_OWNER -> ErrorCode.UNKNOWN_ORDER;
            case MALFORMED, OTHER_KIND_OF_MARKET, INVALID_TIMELINE, OTHER_STORE, STORE_BEHIND, NULL_VAL ->
                ErrorCode.INTERNAL;
            case UNKNOWN_TEMPLATE, UNKNOWN_VERSION -> ErrorCode.UPGRADE_INCOMPLETE;
            default -> ErrorCode.valueOf(reason.name());
        };
    }
}
