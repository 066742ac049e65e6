/**
 * The errors of all APIs, in one table of codes. Refused requests flow in as a code and a detail. Problems flow out as
 * exceptions, which {@code platform.http} writes as RFC 9457 documents.
 */
@NullMarked
package dev.bourse.platform.http.problem;

import org.jspecify.annotations.NullMarked;
