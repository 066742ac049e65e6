/**
 * Confines the process that runs user SQL, using unprivileged Linux features.
 * {@link dev.bourse.history.confine.LauncherApplication} restricts it to reading its own code and the tables.
 * {@link dev.bourse.history.confine.Confinement} then removes its ability to modify anything, and verifies that the
 * restrictions work.
 */
@NullMarked
package dev.bourse.history.confine;

import org.jspecify.annotations.NullMarked;
