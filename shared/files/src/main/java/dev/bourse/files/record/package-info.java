/**
 * Tracks the outcome of each record that a feed reads. Resolves symbols to instruments, counts accepted and rejected
 * records, and keeps the latest rejections.
 */
@NullMarked
package dev.bourse.files.record;

import org.jspecify.annotations.NullMarked;
