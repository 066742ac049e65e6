/**
 * Lets the threads that use a media driver sleep while idle. Aeron's shared memory does not signal new messages, so a
 * writer either wakes its reader or does the reader's work itself.
 */
@NullMarked
package dev.bourse.exchange.wake;

import org.jspecify.annotations.NullMarked;
