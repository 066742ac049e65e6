/**
 * The command line of Bourse. Arguments flow in, and each command hands its work to a group or a tool. Text and an exit
 * code flow out.
 */
@NullMarked
package dev.bourse.cli;

import org.jspecify.annotations.NullMarked;
