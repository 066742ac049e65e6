/**
 * What the messages between a program and a venue mean, in any protocol. The sandbox uses these types to choose its
 * faults, and the crash test to judge a program.
 */
@NullMarked
package dev.bourse.dialect.wire;

import org.jspecify.annotations.NullMarked;
