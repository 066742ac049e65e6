/**
 * Authorizes requests by role and scope. Anything that {@link dev.bourse.platform.request.Call} does not explicitly
 * allow is denied.
 */
@NullMarked
package dev.bourse.admin.access;

import org.jspecify.annotations.NullMarked;
