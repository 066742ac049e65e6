/**
 * Lets Linux confine the process that runs the SQL of users. {@link dev.bourse.history.confine.LauncherApplication}
 * starts it so that it can read only its own code and the tables. {@link dev.bourse.history.confine.Confinement} then
 * takes away all means to change anything, and tests that this has worked. Neither needs a privilege.
 */
@NullMarked
package dev.bourse.history.confine;

import org.jspecify.annotations.NullMarked;
