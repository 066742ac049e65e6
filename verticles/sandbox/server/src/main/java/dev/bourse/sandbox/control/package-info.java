/**
 * The sandbox's HTTP control API. It accepts requests that carry the sandbox token and responds with the resulting
 * state. A real market does not serve these endpoints.
 */
@NullMarked
package dev.bourse.sandbox.control;

import org.jspecify.annotations.NullMarked;
