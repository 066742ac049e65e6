/**
 * Makes the property tests of all modules reproducible. The root pom puts this module on every test class path, so
 * {@code ./bourse test}, Maven and an IDE use the same seeds. It is not part of a release.
 */
@NullMarked
package dev.bourse.testing;

import org.jspecify.annotations.NullMarked;
