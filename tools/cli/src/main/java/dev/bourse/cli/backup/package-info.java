/**
 * The commands {@code backup}, {@code verify} and {@code restore}. The stores of a running market flow into a folder
 * with a manifest, and from there into empty stores on a new timeline. Each store's own module knows its format, and
 * this package knows their order and whether they belong together.
 */
@NullMarked
package dev.bourse.cli.backup;

import org.jspecify.annotations.NullMarked;
