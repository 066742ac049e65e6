/**
 * The error codes shared by all APIs. A handler rejects a request by throwing a problem with a code and a detail
 * message, which {@code platform.http} renders as an RFC 9457 response.
 */
@NullMarked
package dev.bourse.platform.http.problem;

import org.jspecify.annotations.NullMarked;
