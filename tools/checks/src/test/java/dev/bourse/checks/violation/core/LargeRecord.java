package dev.bourse.checks.violation.core;

/** Is constructed from nine values in a row. */
record LargeRecord(int a, int b, int c, int d, int e, int f, int g, int h, int i) {
    static LargeRecord counting() {
        return new LargeRecord(1, 2, 3, 4, 5, 6, 7, 8, 9);
    }
}
