/**
 * The web group, in which each process serves many browsers. It receives states and signals from all partitions,
 * streams frames to browsers over SockJS, and serves REST requests.
 */
@NullMarked
package dev.bourse.web;

import org.jspecify.annotations.NullMarked;
