/**
 * The {@code config} command, which shows and changes the shared configuration. It saves a valid change, or prints one
 * line per validation error.
 */
@NullMarked
package dev.bourse.cli.configure;

import org.jspecify.annotations.NullMarked;
