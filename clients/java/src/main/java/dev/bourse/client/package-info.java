/**
 * The Java client for the binary gateway. It sends requests over TCP, and delivers responses and order events to a
 * listener.
 */
@NullMarked
package dev.bourse.client;

import org.jspecify.annotations.NullMarked;
