/**
 * Request handling for every protocol. An authenticated request flows in, passes authorization, quotas, validation and
 * the audit log, and reaches the handler that a feature has registered.
 */
@NullMarked
package dev.bourse.admin.call;

import org.jspecify.annotations.NullMarked;
