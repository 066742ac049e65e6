/** The signal service's REST API. It responds with JSON or RFC 9457 problem details. */
@NullMarked
package dev.bourse.web.rest;

import org.jspecify.annotations.NullMarked;
