/**
 * Serves the web UI's static files and applies security checks to every request. Files are loaded from the class path
 * at startup and served from memory.
 */
@NullMarked
package dev.bourse.web.site;

import org.jspecify.annotations.NullMarked;
