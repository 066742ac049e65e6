package dev.bourse.exchange.core.order;

import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Expiries;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.order.MutableOptions;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.ReplaceOrderWithKeyDecoder;
import dev.bourse.exchange.risk.FieldChecks;
import dev.bourse.exchange.risk.OrderRule;
import dev.bourse.exchange.risk.Violation;

/**
 * The new peak, expiry, trail and bracket of the current replace command. A replace can change these terms if the order
 * has them, but cannot add one. The new values are checked first, and apply when the book reports the replace, because
 * the book can still reject it. All values are 0 between two commands. Not thread-safe.
 */
public final class TermChanges {
    private final OutputNumbering numbering;
    private final OrderRecords orders;
    private final Expiries expiries;
    private final ContingentOrders contingent;
    private final Violation violation;

    /** The trail and the bracket of the command. The check clears the values that do not change. */
    private final MutableOptions changed = new MutableOptions();
    /** All options of the order after the change. */
    private final MutableOptions after = new MutableOptions();

    private long peak;
    private long expireTime;
    private boolean triggerAtOnce;
    /** Whether the command has a value for any term, even if it equals the order's current value. */
    private boolean named;
    /** The number of the order that waits for {@link #replaced}, or -1. */
    private int pending = -1;

    private boolean restartsTrail;

    public TermChanges(CoreTables tables) {
        this.violation = tables.violation;
        this.numbering = tables.numbering;
        this.orders = tables.orders;
        this.expiries = tables.expiries;
        this.contingent = tables.contingent;
    }

    /** Reads a command. Returns false if its flag has an unknown code. */
    public boolean read(ReplaceOrderWithKeyDecoder command) {
        peak = command.displayQuantity();
        expireTime = command.expireTime();
        changed.set(OrderField.TRAILING_DISTANCE, command.trailingDistance());
        changed.set(OrderField.TRAILING_BPS, command.trailingBps());
        changed.set(OrderField.TAKE_PROFIT_PRICE, command.takeProfitPrice());
        changed.set(OrderField.STOP_LOSS_PRICE, command.stopLossPrice());
        changed.set(OrderField.STOP_LOSS_LIMIT_PRICE, command.stopLossLimitPrice());
        triggerAtOnce = command.triggerAtOnceRaw() != 0;
        named = changesAny();
        return command.triggerAtOnceRaw() <= Flag.YES.value();
    }

    /** Forgets the command. */
    public void clear() {
        if (named) {
            peak = 0;
            expireTime = 0;
            changed.clear();
        }
        named = false;
        triggerAtOnce = false;
        restartsTrail = false;
        pending = -1;
    }

    public boolean isNamed() {
        return named;
    }

    public boolean triggersAtOnce() {
        return triggerAtOnce;
    }

    /** Returns the new peak, or 0 if it stays. */
    public long peak() {
        return peak;
    }

    public boolean changesTrail() {
        return named && changed.isTrailing();
    }

    public boolean changesBracket() {
        return named && changed.isBracket();
    }

    public boolean changesAny() {
        return (peak | expireTime) != 0 || changed.isTrailing() || changed.isBracket();
    }

    /** Returns the options that an order with options has after the checked change. */
    public OrderOptions optionsAfter(int order) {
        return named ? after : contingent.get(order).options;
    }

    /** Lets a trailing stop follow the trades from the last price on, as a new one does. */
    public void restartTrail(int order) {
        pending = order;
        restartsTrail = true;
    }

    /** Returns why the order cannot get the values of the command, or NULL_VAL. */
    public RejectReason check(int order, OrderTerms terms) {
        if (triggerAtOnce && (terms.type == OrderType.LIMIT || terms.stopPrice == 0)) {
            return RejectReason.INVALID_TRIGGER_AT_ONCE;
        }
        return named ? checkNamed(order, terms) : RejectReason.NULL_VAL;
    }

    private RejectReason checkNamed(int order, OrderTerms terms) {
        if (peak < 0 || (peak != 0 && terms.displayQuantity == 0)) {
            OrderRule rule = peak < 0 ? OrderRule.NOT_POSITIVE : OrderRule.NEW_ICEBERG;
            return violation.of(RejectReason.INVALID_DISPLAY_QUANTITY, rule, OrderField.DISPLAY_QUANTITY, peak, 0);
        }
        peak = peak == terms.displayQuantity ? 0 : peak;
        if (expireTime != 0) {
            boolean expires = orders.hasFlag(order, OrderRecords.EXPIRES);
            if (!expires || expireTime <= numbering.timestamp) {
                OrderRule rule = expires ? OrderRule.EXPIRY_PASSED : OrderRule.NEW_EXPIRY;
                return violation.of(RejectReason.INVALID_EXPIRE_TIME, rule, OrderField.EXPIRE_TIME, expireTime, 0);
            }
            expireTime = expireTime == expiries.timeOf(order) ? 0 : expireTime;
        }
        if (orders.hasOptions(order)) {
            after.set(contingent.get(order).options);
        } else {
            after.clear();
        }
        if (changed.isTrailing()) {
            RejectReason reason = after.isTrailing()
                    ? FieldChecks.checkTrail(changed, violation)
                    : violation.of(RejectReason.INVALID_TRAIL, OrderRule.NEW_TRAIL, FieldChecks.trailField(changed));
            if (reason != RejectReason.NULL_VAL) {
                return reason;
            }
        }
        if (changed.isBracket() && !after.isBracket()) {
            return violation.of(RejectReason.INVALID_BRACKET, OrderRule.NEW_BRACKET, FieldChecks.bracketField(changed));
        }
        merge();
        pending = order;
        boolean hasExit = changed.isBracket() && orders.find(contingent.get(order).exitId) >= 0;
        return hasExit ? RejectReason.BRACKET_HAS_EXIT : RejectReason.NULL_VAL;
    }

    private void merge() {
        if (changed.isTrailing()) {
            after.set(changed.trailingBps() == 0 ? OrderField.TRAILING_BPS : OrderField.TRAILING_DISTANCE, 0);
        }
        merge(OrderField.TRAILING_DISTANCE);
        merge(OrderField.TRAILING_BPS);
        merge(OrderField.TAKE_PROFIT_PRICE);
        merge(OrderField.STOP_LOSS_PRICE);
        merge(OrderField.STOP_LOSS_LIMIT_PRICE);
    }

    private void merge(OrderField option) {
        if (changed.get(option) == after.get(option)) {
            changed.set(option, 0);
        } else if (changed.get(option) != 0) {
            after.set(option, changed.get(option));
        }
    }

    /** Applies the checked change if it is that of this order. */
    void replaced(CoreInstrument instrument, int order) {
        if (order == pending) {
            pending = -1;
            apply(instrument, order);
        }
    }

    private void apply(CoreInstrument instrument, int order) {
        if (expireTime != 0) {
            expiries.move(expireTime, orders.orderId(order));
        }
        if (changed.isTrailing() || changed.isBracket()) {
            contingent.get(order).options.set(after);
        }
        if (restartsTrail) {
            contingent.get(order).beginTrail(instrument, instrument.book.lastPrice());
        }
        if (changesAny()) {
            numbering.send(numbering
                    .begin()
                    .orderTermsChanged()
                    .orderId(orders.orderId(order))
                    .displayQuantity(peak)
                    .expireTime(expireTime)
                    .trailingDistance(changed.trailingDistance())
                    .trailingBps(changed.trailingBps())
                    .takeProfitPrice(changed.takeProfitPrice())
                    .stopLossPrice(changed.stopLossPrice())
                    .stopLossLimitPrice(changed.stopLossLimitPrice()));
        }
    }
}
