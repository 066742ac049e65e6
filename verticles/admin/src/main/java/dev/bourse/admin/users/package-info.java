/**
 * Endpoints for registration, invitations, login, 2FA, API keys and preferences. Requests flow in, and changed users
 * flow out to the store.
 */
@NullMarked
package dev.bourse.admin.users;

import org.jspecify.annotations.NullMarked;
