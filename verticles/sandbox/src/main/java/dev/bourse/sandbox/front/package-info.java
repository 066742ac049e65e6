/**
 * The addresses of a sandbox, which stay while the groups behind them are replaced. All that a trader sends and gets
 * passes its {@code FaultInjector}, in which each fault is written once. A relay for each transport moves the messages,
 * and a dialect for each API recognises them and writes its errors, so the APIs themselves contain no code for faults.
 */
@NullMarked
package dev.bourse.sandbox.front;

import org.jspecify.annotations.NullMarked;
