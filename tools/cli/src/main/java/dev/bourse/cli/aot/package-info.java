/**
 * Creates the JDK's ahead-of-time (AOT) cache, which lets later commands start with their classes already loaded and
 * linked. The {@code bourse} script names the cache file, and passes it to the JVM once it exists. {@link AotCache}
 * starts a {@link Trainer} process, which records a {@link TrainingRun} and writes that file.
 */
@NullMarked
package dev.bourse.cli.aot;

import org.jspecify.annotations.NullMarked;
