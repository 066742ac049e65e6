package dev.bourse.admin.call;

import dev.bourse.platform.request.Fields;

/**
 * What the API of another spot market adds to a call.
 *
 * @param options those of a new order that no client of Bourse's own APIs can send, by their wire names
 * @param lenient whether a new order is lenient, as defined by {@code SpotFlags}
 * @param borrows whether an order of a margin account may borrow
 */
public record SpotTerms(Fields options, boolean lenient, boolean borrows) {
    /** Only forbids borrowing. */
    public static final SpotTerms PLAIN = new SpotTerms(Fields.ABSENT, false, false);
}
