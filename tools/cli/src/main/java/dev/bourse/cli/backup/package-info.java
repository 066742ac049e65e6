/**
 * The {@code backup}, {@code verify} and {@code restore} commands. They copy a running market's stores to a directory
 * with a manifest, and restore them on a new timeline. Each store's module handles its format, while this package
 * handles ordering and consistency between stores.
 */
@NullMarked
package dev.bourse.cli.backup;

import org.jspecify.annotations.NullMarked;
