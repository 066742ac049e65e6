/**
 * Users, passwords, sessions and API keys. It verifies credentials and returns an authenticated caller or an error. The
 * time and random bytes are passed in.
 */
@NullMarked
package dev.bourse.admin.identity;

import org.jspecify.annotations.NullMarked;
