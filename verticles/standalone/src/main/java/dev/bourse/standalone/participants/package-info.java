/**
 * Runs the simulated traders or a recording in real time, after listing their instruments and funding their accounts.
 * It reads the exchange's outputs, and sends commands and news.
 */
@NullMarked
package dev.bourse.standalone.participants;

import org.jspecify.annotations.NullMarked;
