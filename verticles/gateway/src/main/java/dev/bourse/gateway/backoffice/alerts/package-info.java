/**
 * Alerts on prices and signals. The users' conditions flow in by the API, and the analysis is asked again and again
 * whether they were met. Firings flow out to the page and to each user's webhook.
 */
@NullMarked
package dev.bourse.gateway.backoffice.alerts;

import org.jspecify.annotations.NullMarked;
