package dev.bourse.exchange.core.table;

/** Optional limits in commands. The smallest number means that there is no value, and keeps the current limit. */
public final class OptionalLimits {
    private static final long MIN = -1;

    private OptionalLimits() {}

    public static boolean isValid(int given) {
        return given == Integer.MIN_VALUE || given >= MIN;
    }

    public static boolean isValid(long given) {
        return given == Long.MIN_VALUE || given >= MIN;
    }

    public static int after(int given, int before) {
        return given == Integer.MIN_VALUE ? before : given;
    }

    public static long after(long given, long before) {
        return given == Long.MIN_VALUE ? before : given;
    }

    /** For a field that older commands lack. There, 0 keeps the limit, and -1 removes it. */
    public static int afterChange(int given, int before) {
        return given == 0 ? before : given == MIN ? 0 : given;
    }
}
