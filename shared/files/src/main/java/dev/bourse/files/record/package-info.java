/**
 * Results of the records that feeds read. Records and symbols come in. Verdicts, counts, the newest rejections and
 * instruments go out.
 */
@NullMarked
package dev.bourse.files.record;

import org.jspecify.annotations.NullMarked;
