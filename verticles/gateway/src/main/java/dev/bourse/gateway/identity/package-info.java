/**
 * Users, passwords, sessions and API keys. Credentials, times and random bytes flow in. An authenticated caller or an
 * error flows out.
 */
@NullMarked
package dev.bourse.gateway.identity;

import org.jspecify.annotations.NullMarked;
