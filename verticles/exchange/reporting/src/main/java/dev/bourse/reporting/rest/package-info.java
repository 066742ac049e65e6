/** The reporting REST API, which returns tables as JSON or CSV. */
@NullMarked
package dev.bourse.reporting.rest;

import org.jspecify.annotations.NullMarked;
