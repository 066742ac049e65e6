/**
 * Locates the third-party programs that Bourse and its tests need. Given a program description,
 * {@link dev.bourse.programs.Installer} returns the path to its executable. Missing programs are installed from Debian
 * or conda-forge into the user's cache, without root.
 */
@NullMarked
package dev.bourse.programs;

import org.jspecify.annotations.NullMarked;
