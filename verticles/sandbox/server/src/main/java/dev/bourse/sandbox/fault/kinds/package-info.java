/**
 * One class per fault, with its triggers, defaults, effect and remedy. Each is registered in
 * {@code META-INF/services/dev.bourse.sandbox.fault.FaultKind}.
 */
@NullMarked
package dev.bourse.sandbox.fault.kinds;

import org.jspecify.annotations.NullMarked;
