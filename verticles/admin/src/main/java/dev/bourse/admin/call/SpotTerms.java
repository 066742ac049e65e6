package dev.bourse.admin.call;

import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.SpotFlags;
import dev.bourse.platform.request.Fields;

/**
 * What the API of another spot market adds to a call.
 *
 * @param options those of a new order that no client of Bourse's own APIs can send, by {@link OrderField#wireName}
 * @param lenient whether a new order is {@link SpotFlags#lenient lenient}
 * @param borrows whether an order of a margin account may borrow
 */
public record SpotTerms(Fields options, boolean lenient, boolean borrows) {
    /** Only forbids borrowing. */
    public static final SpotTerms PLAIN = new SpotTerms(Fields.ABSENT, false, false);
}
