/**
 * The configuration that all processes share in Redis, with its history. Changes flow in, and are checked by the
 * running processes before they are stored. The settings of each process flow out.
 */
@NullMarked
package dev.bourse.platform.config.store;

import org.jspecify.annotations.NullMarked;
