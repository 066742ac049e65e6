/**
 * Builds the operator's view of the running system in plain Java. It turns process reports into the system map,
 * latencies, queues and kill drill results served under {@code /v1/system}.
 */
@NullMarked
package dev.bourse.admin.console.system;

import org.jspecify.annotations.NullMarked;
