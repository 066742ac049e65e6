/**
 * The proxy that keeps a sandbox's addresses stable across resets and injects faults. A relay for each transport passes
 * a trader's traffic through a {@code FaultInjector}, and a wire format for each API classifies messages and encodes
 * errors. The APIs themselves contain no fault injection code.
 */
@NullMarked
package dev.bourse.sandbox.front;

import org.jspecify.annotations.NullMarked;
