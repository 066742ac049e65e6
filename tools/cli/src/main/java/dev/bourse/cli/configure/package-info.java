/**
 * {@code ./bourse config}: shows and changes the configuration that all processes share. The words of the command flow
 * in. A stored change flows out, or one line for each fault.
 */
@NullMarked
package dev.bourse.cli.configure;

import org.jspecify.annotations.NullMarked;
