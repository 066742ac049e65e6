/**
 * The {@code bourse crashtest} command, which parses options, prints progress and writes reports. This package also
 * contains the main class of the sandbox archive.
 */
@NullMarked
package dev.bourse.crashtest.command;

import org.jspecify.annotations.NullMarked;
