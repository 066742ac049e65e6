/**
 * A complete in-memory exchange for testing trading bots. {@link dev.bourse.sandbox.Sandbox} takes options and a
 * scenario, and serves the trading APIs, the control API and the web UI.
 */
@NullMarked
package dev.bourse.sandbox;

import org.jspecify.annotations.NullMarked;
