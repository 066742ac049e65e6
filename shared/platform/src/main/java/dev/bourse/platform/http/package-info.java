/**
 * The HTTP layer of all services: contracts and the router that enforces them, problem details, TLS and sessions. A
 * contract, handlers and options flow in. A listening server flows out.
 */
@NullMarked
package dev.bourse.platform.http;

import org.jspecify.annotations.NullMarked;
