/**
 * Creates owner-only files and directories for journals, secrets, shared memory and logs. Also turns I/O exceptions
 * into readable messages.
 */
@NullMarked
package dev.bourse.platform.file;

import org.jspecify.annotations.NullMarked;
