/**
 * The HTTP layer shared by all services, including request validation, problem details, TLS and sessions. Builds a
 * listening server from an API contract, handlers and options.
 */
@NullMarked
package dev.bourse.platform.http;

import org.jspecify.annotations.NullMarked;
