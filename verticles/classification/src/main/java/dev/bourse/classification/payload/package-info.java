/** Loads engines from payloads of any size and verifies their checksums. */
@NullMarked
package dev.bourse.classification.payload;

import org.jspecify.annotations.NullMarked;
