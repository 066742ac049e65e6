/**
 * Lets the threads around a media driver sleep until there is work. Aeron's shared memory has no notification of new
 * messages, so a writer wakes its reader, or does the reader's work itself.
 */
@NullMarked
package dev.bourse.exchange.wake;

import org.jspecify.annotations.NullMarked;
