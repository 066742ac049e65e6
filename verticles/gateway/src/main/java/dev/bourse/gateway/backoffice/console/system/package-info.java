/**
 * The running system as an operator sees it, in plain Java. The reports of all processes flow in. The map, the
 * latencies, the queues and the outcome of a kill flow out, as the documents of the calls below {@code /v1/system}.
 */
@NullMarked
package dev.bourse.gateway.backoffice.console.system;

import org.jspecify.annotations.NullMarked;
