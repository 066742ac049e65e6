/**
 * Runs the other traders of a simulated market by the wall clock: the crowd, or a recording. It lists their instruments
 * and pays for their accounts. The outputs of the exchange flow in, and commands and news flow out.
 */
@NullMarked
package dev.bourse.standalone.participants;

import org.jspecify.annotations.NullMarked;
