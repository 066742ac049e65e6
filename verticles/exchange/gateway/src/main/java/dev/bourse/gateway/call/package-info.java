/**
 * Request handling shared by all gateway protocols: dispatch, account access checks, auditing and command submission.
 * It takes a request with its principal, and returns a response or problem details.
 */
@NullMarked
package dev.bourse.gateway.call;

import org.jspecify.annotations.NullMarked;
