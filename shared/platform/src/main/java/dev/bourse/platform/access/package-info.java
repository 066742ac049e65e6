/**
 * Access tokens and sessions. The gateway signs tokens and its list of ended sessions. Other services check both with
 * its public key and get the user and the role of a caller.
 */
@NullMarked
package dev.bourse.platform.access;

import org.jspecify.annotations.NullMarked;
