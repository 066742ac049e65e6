/**
 * What the messages between a program and a venue mean, in any protocol. The sandbox chooses its faults by them, and
 * the crash test judges by them.
 */
@NullMarked
package dev.bourse.dialect.wire;

import org.jspecify.annotations.NullMarked;
