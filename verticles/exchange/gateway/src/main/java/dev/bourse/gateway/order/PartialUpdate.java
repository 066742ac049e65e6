package dev.bourse.gateway.order;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.gateway.model.Step;
import dev.bourse.platform.request.Field;

/**
 * Reads fields that are all optional. A field that is absent keeps its value, {@code null} removes the limit, and 0 is
 * a limit that allows nothing. Returns the values for the exchange's commands.
 */
public final class PartialUpdate {
    private static final long NO_LIMIT = 0;
    private static final long NOTHING = -1;

    private PartialUpdate() {}

    /** A limit as a number of steps. */
    public static long limit(Field field, Step step) {
        if (!field.isSent()) {
            return CommandWriter.KEEP;
        }
        if (!field.isPresent()) {
            return NO_LIMIT;
        }
        return field.decimal().signum() == 0 ? NOTHING : step.positiveCount(field, 0);
    }

    /** A limit that is a whole number. */
    public static long limit(Field field, long max) {
        if (!field.isSent()) {
            return CommandWriter.KEEP;
        }
        long number = field.isPresent() ? field.whole(0, max) : NO_LIMIT;
        return field.isPresent() && number == 0 ? NOTHING : number;
    }

    /** A distance in basis points, at least 1. {@code null} removes it. */
    public static int distance(Field field, int max) {
        if (!field.isSent()) {
            return CommandWriter.KEEP_INT;
        }
        return field.isPresent() ? (int) field.whole(1, max) : (int) NO_LIMIT;
    }

    /** A whole number that cannot be removed. */
    public static int whole(Field field, int min, int max) {
        return field.isSent() ? (int) field.whole(min, max) : CommandWriter.KEEP_INT;
    }

    static int toInt(long limit) {
        return limit == CommandWriter.KEEP ? CommandWriter.KEEP_INT : (int) limit;
    }
}
