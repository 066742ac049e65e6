/**
 * Creates files and folders that only their owner can read, such as journals, secrets, shared memory and logs. Explains
 * the failures of files.
 */
@NullMarked
package dev.bourse.platform.file;

import org.jspecify.annotations.NullMarked;
