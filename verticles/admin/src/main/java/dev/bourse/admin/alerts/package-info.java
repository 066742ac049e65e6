/**
 * Price and signal alerts. Users define conditions through the API, and the gateway polls the signal pipeline to
 * evaluate them. Triggered alerts are delivered to the web UI and the user's webhook.
 */
@NullMarked
package dev.bourse.admin.alerts;

import org.jspecify.annotations.NullMarked;
