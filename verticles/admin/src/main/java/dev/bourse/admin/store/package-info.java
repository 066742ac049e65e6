/** Storage interfaces for users, sessions, alerts and the audit log, and the local directory with the secret. */
@NullMarked
package dev.bourse.admin.store;

import org.jspecify.annotations.NullMarked;
