/**
 * The faults that a client can ask for, as plain values. A seed or a document becomes a script, and a schedule says
 * which of its faults an event makes due. What then passed between the client and the venue is its transcript.
 */
@NullMarked
package dev.bourse.sandbox.fault;

import org.jspecify.annotations.NullMarked;
