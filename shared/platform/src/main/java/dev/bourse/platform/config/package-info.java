/**
 * Reads and checks the settings of a process. Text from a file, the environment and the command line flows in. Typed
 * options and a list of all faults flow out.
 */
@NullMarked
package dev.bourse.platform.config;

import org.jspecify.annotations.NullMarked;
