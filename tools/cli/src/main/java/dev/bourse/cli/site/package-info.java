/**
 * Locates a market's stores. The start commands record the locations, and backup and restore resolve them from that
 * record and the settings.
 */
@NullMarked
package dev.bourse.cli.site;

import org.jspecify.annotations.NullMarked;
