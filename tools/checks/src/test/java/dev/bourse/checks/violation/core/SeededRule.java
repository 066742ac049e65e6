package dev.bourse.checks.violation.core;

import java.io.IOException;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Violates no rule: the random numbers have a given seed, and the time unit and the exception are values. */
record SeededRule(long seed) {
    int roll() {
        return new Random(seed).nextInt(6);
    }

    long nanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    RuntimeException fault(IOException cause) {
        return new IllegalStateException(cause);
    }
}
