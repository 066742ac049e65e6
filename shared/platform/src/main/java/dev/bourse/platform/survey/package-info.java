/** What a gateway asks all processes for the operator's console, and what they answer. The records are sent as JSON. */
@NullMarked
package dev.bourse.platform.survey;

import org.jspecify.annotations.NullMarked;
