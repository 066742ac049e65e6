/**
 * The commands that build, test, format and release Bourse by invoking Maven and npm in the source tree. They are part
 * of the main CLI, but the script can also run them before the other modules are built.
 */
@NullMarked
package dev.bourse.cli.develop;

import org.jspecify.annotations.NullMarked;
