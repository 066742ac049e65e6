/**
 * Handles browser sockets using the event bus bridge protocol. It accepts only the messages that the web UI needs, and
 * sends replies and frames.
 */
@NullMarked
package dev.bourse.web.bridge;

import org.jspecify.annotations.NullMarked;
