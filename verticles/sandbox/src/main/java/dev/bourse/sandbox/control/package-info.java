/**
 * The HTTP calls that drive a sandbox. Requests with the token flow in, and the state after each call flows out. A real
 * market has neither this code nor its contract.
 */
@NullMarked
package dev.bourse.sandbox.control;

import org.jspecify.annotations.NullMarked;
