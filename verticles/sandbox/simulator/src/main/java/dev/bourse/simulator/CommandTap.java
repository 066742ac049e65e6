package dev.bourse.simulator;

import org.agrona.DirectBuffer;

/** Sees each command of a simulated exchange before the core applies it. */
@FunctionalInterface
public interface CommandTap {
    /** Receives a command at the start of a reused buffer, with its time in microseconds since 1970. */
    void accept(DirectBuffer command, int length, long time);
}
