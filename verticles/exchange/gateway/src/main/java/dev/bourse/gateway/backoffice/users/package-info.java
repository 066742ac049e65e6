/**
 * User management endpoints for registration, login, API keys and preferences. They validate requests and update the
 * stored users.
 */
@NullMarked
package dev.bourse.gateway.backoffice.users;

import org.jspecify.annotations.NullMarked;
