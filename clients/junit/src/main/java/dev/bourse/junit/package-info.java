/**
 * Runs a bot's JUnit tests against a sandbox. The sandbox is a separate process, so it does not constrain the bot's
 * Java or library versions. {@link dev.bourse.junit.SandboxExtension} is the entry point.
 */
@NullMarked
package dev.bourse.junit;

import org.jspecify.annotations.NullMarked;
