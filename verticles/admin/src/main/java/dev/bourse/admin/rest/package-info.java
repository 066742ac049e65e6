/**
 * The REST API. It rate-limits and authenticates HTTP requests, validates them against the contract, and returns
 * responses or problem details.
 */
@NullMarked
package dev.bourse.admin.rest;

import org.jspecify.annotations.NullMarked;
