/** A whole exchange in memory, against which trading programs are tested. */
@NullMarked
package dev.bourse.sandbox;

import org.jspecify.annotations.NullMarked;
