/**
 * The market data REST API, defined in {@code marketdata/openapi.yaml}. It responds with JSON or RFC 9457 problem
 * details.
 */
@NullMarked
package dev.bourse.marketdata.rest;

import org.jspecify.annotations.NullMarked;
