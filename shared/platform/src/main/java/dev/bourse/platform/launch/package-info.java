/** Process startup and shutdown. Turns command line arguments into a running process, or prints one line per error. */
@NullMarked
package dev.bourse.platform.launch;

import org.jspecify.annotations.NullMarked;
