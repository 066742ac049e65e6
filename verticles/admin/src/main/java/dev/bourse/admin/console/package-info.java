/**
 * Endpoints of the operator's console: configuration, engine deployment, processes and latency. They reach other
 * processes through Redis.
 */
@NullMarked
package dev.bourse.admin.console;

import org.jspecify.annotations.NullMarked;
