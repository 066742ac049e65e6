/**
 * Access tokens and sessions. The gateway signs tokens and the list of ended sessions. Other services verify both with
 * the gateway's public key to establish the caller's identity and role.
 */
@NullMarked
package dev.bourse.platform.access;

import org.jspecify.annotations.NullMarked;
