/** {@code bourse crashtest}: reads the options of a crash test, prints its progress, and writes its reports. */
@NullMarked
package dev.bourse.cli.crashtest;

import org.jspecify.annotations.NullMarked;
