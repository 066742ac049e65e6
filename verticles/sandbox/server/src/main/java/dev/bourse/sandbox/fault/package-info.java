/**
 * Fault definitions, scripts and transcripts. A script is parsed or generated from a seed, and its schedule decides
 * which faults each event triggers. The transcript records the traffic between the client and the venue.
 */
@NullMarked
package dev.bourse.sandbox.fault;

import org.jspecify.annotations.NullMarked;
