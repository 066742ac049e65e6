/** Launches the web UI benchmark, a script in webroot that drives Chromium in the same way as the browser tests. */
@NullMarked
package dev.bourse.bench.page;

import org.jspecify.annotations.NullMarked;
