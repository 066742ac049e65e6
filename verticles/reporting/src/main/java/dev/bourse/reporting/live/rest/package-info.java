/** The REST API for operators and auditors. Requests flow in, JSON documents flow out. */
@NullMarked
package dev.bourse.reporting.live.rest;

import org.jspecify.annotations.NullMarked;
