package dev.bourse.exchange.risk;

import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedEncoder;
import org.jspecify.annotations.Nullable;

/**
 * The {@link OrderRule} that the current command has broken, on its way from the check to the output. Reusable object,
 * so that a rejection allocates nothing.
 */
public final class Violation {
    private @Nullable OrderRule rule;
    private OrderField field = OrderField.SIDE;
    private long value;
    private long bound;

    /** Notes a rule whose sentence has no numbers, and returns the reason. */
    public RejectReason of(RejectReason reason, OrderRule broken, OrderField at) {
        return of(reason, broken, at, 0, 0);
    }

    /** Notes a rule with the value of its field and its bound, and returns the reason. */
    public RejectReason of(RejectReason reason, OrderRule broken, OrderField at, long given, long allowed) {
        rule = broken;
        field = at;
        value = given;
        bound = allowed;
        return reason;
    }

    /** Writes the rule, or zeros if none was noted, and forgets it. */
    public void moveTo(RejectedEncoder output) {
        if (rule == null) {
            output.rule((short) 0).field("").value(0).bound(0);
        } else {
            output.rule(rule.code()).field(field.wireName()).value(value).bound(bound);
        }
        rule = null;
    }
}
