/** The JSON queries and responses that a gateway exchanges with all processes to populate the operator console. */
@NullMarked
package dev.bourse.platform.survey;

import org.jspecify.annotations.NullMarked;
