/**
 * Starts local Redis and PostgreSQL servers unless external ones are configured, and passes their addresses to the
 * other groups.
 */
@NullMarked
package dev.bourse.standalone.servers;

import org.jspecify.annotations.NullMarked;
