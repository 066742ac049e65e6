/**
 * Where the stores of a market are. The commands that start Bourse note it, and those that back it up and restore it
 * read it from that note and from the same settings.
 */
@NullMarked
package dev.bourse.cli.site;

import org.jspecify.annotations.NullMarked;
