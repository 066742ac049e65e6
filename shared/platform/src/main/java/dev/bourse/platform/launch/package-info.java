/**
 * Starts and stops a process. Command line arguments flow in. A running process flows out, or one line for each fault.
 */
@NullMarked
package dev.bourse.platform.launch;

import org.jspecify.annotations.NullMarked;
