/** Measures how long a vendor has been silent while the market was open. */
@NullMarked
package dev.bourse.data.silence;

import org.jspecify.annotations.NullMarked;
