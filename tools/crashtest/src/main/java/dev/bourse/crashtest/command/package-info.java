/**
 * {@code bourse crashtest}, which reads the options of a crash test, prints its progress and writes its reports. The
 * program of the sandbox's archive is here too.
 */
@NullMarked
package dev.bourse.crashtest.command;

import org.jspecify.annotations.NullMarked;
