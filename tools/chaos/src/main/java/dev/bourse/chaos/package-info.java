/**
 * The failure suite, which kills, freezes, disconnects and replaces real processes under load. Scenarios flow in. The
 * results, compared with the expected ones, flow out.
 */
@NullMarked
package dev.bourse.chaos;

import org.jspecify.annotations.NullMarked;
