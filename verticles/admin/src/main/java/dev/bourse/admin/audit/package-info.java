/**
 * Turns requests into audit log entries with the caller, time, address, operation and result. Entries never contain
 * secrets.
 */
@NullMarked
package dev.bourse.admin.audit;

import org.jspecify.annotations.NullMarked;
