/**
 * The commands that need the source tree: to build, test, format and release Bourse. Arguments flow in, and calls of
 * Maven and npm flow out. They are part of the one command line, and the script also starts them alone, before the rest
 * is built.
 */
@NullMarked
package dev.bourse.cli.develop;

import org.jspecify.annotations.NullMarked;
