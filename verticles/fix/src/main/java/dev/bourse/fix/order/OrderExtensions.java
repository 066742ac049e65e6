package dev.bourse.fix.order;

import dev.bourse.exchange.order.OptionFields;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Step;
import java.math.BigDecimal;
import quickfix.field.CashOrderQty;
import quickfix.field.PegOffsetType;
import quickfix.field.PegOffsetValue;
import quickfix.field.StopPx;

/**
 * Reads the fields of contingent orders, amounts, dry runs and the dead man's switch. Most of them are user-defined.
 */
record OrderExtensions(OrderFields fields) {
    private static final int ONE_CANCELS_OTHER = 8020;
    private static final int STOP_LIMIT_PX = 8021;
    private static final int TAKE_PROFIT_PX = 8022;
    private static final int STOP_LOSS_PX = 8023;
    private static final int STOP_LOSS_LIMIT_PX = 8024;
    private static final int DRY_RUN = 8025;
    private static final int CANCEL_AFTER = 8026;
    private static final int MAX_SECONDS = 86_400;

    /** Whether StopPx belongs to the stop leg of a limit order. */
    boolean isOco() {
        return flag("OneCancelsOther", ONE_CANCELS_OTHER);
    }

    boolean isDryRun() {
        return flag("DryRun", DRY_RUN);
    }

    /** A client that asks for a dry run must never get the real thing. */
    void refuseDryRun() {
        if (isDryRun()) {
            throw fields.invalid("DryRun", DRY_RUN, "only dry runs of single orders, also in a list");
        }
    }

    boolean setsTimer() {
        return fields.has(CANCEL_AFTER);
    }

    /** The seconds of the dead man's switch. 0 turns it off. */
    long timerSeconds() {
        if (!fields.text(CANCEL_AFTER).matches("\\d{1,5}") || fields.number(CANCEL_AFTER) > MAX_SECONDS) {
            throw fields.invalid("CancelAfter", CANCEL_AFTER, "0 to " + MAX_SECONDS + " seconds");
        }
        return fields.number(CANCEL_AFTER);
    }

    /** The options of a new order. The exchange checks whether they fit together. */
    OptionFields options(ListedInstrument instrument) {
        Step tick = instrument.tick();
        OptionFields options = OrderOptions.builder()
                .amount(optional(
                        "CashOrderQty", CashOrderQty.FIELD, instrument.quote().step()))
                .ocoStopPrice(isOco() ? required("StopPx", StopPx.FIELD, tick) : 0)
                .ocoLimitPrice(optional("StopLimitPx", STOP_LIMIT_PX, tick))
                .takeProfitPrice(optional("TakeProfitPx", TAKE_PROFIT_PX, tick))
                .stopLossPrice(optional("StopLossPx", STOP_LOSS_PX, tick))
                .stopLossLimitPrice(optional("StopLossLimitPx", STOP_LOSS_LIMIT_PX, tick));
        if (!fields.has(PegOffsetValue.FIELD) && !fields.isMarkedTrailing()) {
            return options;
        }
        return switch ((int) fields.number(PegOffsetType.FIELD)) {
            case PegOffsetType.PRICE -> options.trailingDistance(offset(tick));
            case PegOffsetType.BASIS_POINTS -> options.trailingBps(offset(new Step(BigDecimal.ONE)));
            default -> throw fields.invalid("PegOffsetType", PegOffsetType.FIELD, "0 and 1");
        };
    }

    private long offset(Step step) {
        return required("PegOffsetValue", PegOffsetValue.FIELD, step);
    }

    private long optional(String name, int tag, Step step) {
        return fields.has(tag) ? required(name, tag, step) : 0;
    }

    /** The exchange would take 0 for an option that is not used. */
    private long required(String name, int tag, Step step) {
        long count = fields.steps(name, tag, step);
        if (count <= 0) {
            throw fields.invalid(name, tag, "multiples of " + step + " above 0");
        }
        return count;
    }

    private boolean flag(String name, int tag) {
        if (fields.has(tag) && !fields.is(tag, 'Y') && !fields.is(tag, 'N')) {
            throw fields.invalid(name, tag, "Y and N");
        }
        return fields.is(tag, 'Y');
    }
}
