/**
 * Finds the programs of other makers that Bourse and its tests need, and installs missing ones into the user's cache
 * without root. The description of a program flows into the {@link dev.bourse.programs.Installer}, and the path of an
 * executable flows out. Packages come from Debian or conda-forge, through their own clients.
 */
@NullMarked
package dev.bourse.programs;

import org.jspecify.annotations.NullMarked;
