/**
 * News about instruments. Items of vendors flow into the cluster, and from there into every web process, which lists
 * them by instrument.
 */
@NullMarked
package dev.bourse.web.news;

import org.jspecify.annotations.NullMarked;
