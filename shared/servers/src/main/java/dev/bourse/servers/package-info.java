/**
 * Real Redis and PostgreSQL servers as child processes, for {@code ./bourse run} and the tests. A folder for their data
 * flows in, the address of a running server flows out. In production, the settings name other servers.
 */
@NullMarked
package dev.bourse.servers;

import org.jspecify.annotations.NullMarked;
