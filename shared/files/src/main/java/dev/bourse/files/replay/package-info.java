/**
 * Reads recordings of order books. Files by order or by level flow in through {@link ReplayFiles}, and a reader for
 * each format applies them to a shadow of the venue's book. Its changes flow out as events of one form.
 */
@NullMarked
package dev.bourse.files.replay;

import org.jspecify.annotations.NullMarked;
