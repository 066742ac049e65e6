/**
 * Lets the JUnit tests of a trading program run against a sandbox. The sandbox is a process of its own, so that the
 * program keeps its version of Java and of each library. {@link dev.bourse.junit.SandboxExtension} is the entry point.
 */
@NullMarked
package dev.bourse.junit;

import org.jspecify.annotations.NullMarked;
