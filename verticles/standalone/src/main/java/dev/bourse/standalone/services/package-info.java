/**
 * A simulated bank and a simulated identity service for {@code ./bourse run}. The gateway's webhooks flow in, and
 * answers flow out by REST after a moment. Settings make each service slow, failing or absent.
 */
@NullMarked
package dev.bourse.standalone.services;

import org.jspecify.annotations.NullMarked;
