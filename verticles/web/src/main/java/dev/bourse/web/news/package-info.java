/** Distributes vendors' news items through the cluster to every web process, which indexes them by instrument. */
@NullMarked
package dev.bourse.web.news;

import org.jspecify.annotations.NullMarked;
