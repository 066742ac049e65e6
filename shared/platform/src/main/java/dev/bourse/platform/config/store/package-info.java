/**
 * Stores the shared configuration and its history in Redis. Running processes validate each change before it is saved,
 * and then receive the updated settings.
 */
@NullMarked
package dev.bourse.platform.config.store;

import org.jspecify.annotations.NullMarked;
