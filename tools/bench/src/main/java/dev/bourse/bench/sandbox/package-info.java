/** What a sandbox costs the tests that use it, beside a whole Bourse. */
@NullMarked
package dev.bourse.bench.sandbox;

import org.jspecify.annotations.NullMarked;
