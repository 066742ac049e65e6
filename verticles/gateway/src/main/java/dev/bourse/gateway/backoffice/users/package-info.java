/**
 * The calls that manage users: registration, login, keys and preferences. Requests flow in, and changes of the stored
 * users flow out.
 */
@NullMarked
package dev.bourse.gateway.backoffice.users;

import org.jspecify.annotations.NullMarked;
