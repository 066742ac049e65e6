/**
 * A simulated bank and identity service for {@code ./bourse run}. They receive the gateway's webhooks and respond over
 * REST after a short delay. Each service can be configured to be slow, failing or absent.
 */
@NullMarked
package dev.bourse.standalone.services;

import org.jspecify.annotations.NullMarked;
