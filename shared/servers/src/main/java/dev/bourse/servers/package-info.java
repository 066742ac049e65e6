/**
 * Runs real Redis and PostgreSQL servers as child processes for {@code ./bourse run} and the tests. Takes a data
 * directory and returns the server's address. Production deployments configure external servers instead.
 */
@NullMarked
package dev.bourse.servers;

import org.jspecify.annotations.NullMarked;
